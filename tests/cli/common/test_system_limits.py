"""Commands stay within the length of a path on Windows, and explain a lack of memory."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
WINDOWS_MAX_PATH = 259
WORKING_FOLDER_LENGTH = 120

RECORD_PATHS = """
import os, sys
from sim.cli import main

paths = []
sys.addaudithook(lambda event, args: event in ("open", "os.mkdir", "os.rename") and paths.extend(args[:2]))
code = main(sys.argv[1:])
paths = [os.path.relpath(path) for path in paths if isinstance(path, str | os.PathLike) and "results" in str(path)]
print(max((path for path in paths if path.startswith("results")), key=len))
sys.exit(code)
"""

LIMIT_MEMORY = """
import resource, sys
from pathlib import Path
from sim.cli import main

main("run status_quo --runs 2 --until 2027 --no-figures".split())  # loads the libraries
in_use = int(Path("/proc/self/statm").read_text().split()[0]) * resource.getpagesize()
resource.setrlimit(resource.RLIMIT_AS, (in_use + 200_000_000, resource.getrlimit(resource.RLIMIT_AS)[1]))
sys.exit(main(sys.argv[1:]))
"""

pytestmark = pytest.mark.end_to_end


def run_script(script: str, command: str, folder: Path) -> subprocess.CompletedProcess[str]:
    arguments = [sys.executable, "-c", script, *command.split(), "--workers", "1"]
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    return subprocess.run(arguments, cwd=folder, env=environment, capture_output=True, encoding="utf-8", check=False)


@pytest.mark.release
def test_a_long_list_of_scenarios_leaves_room_for_the_working_folder(tmp_path: Path) -> None:
    result = run_script(RECORD_PATHS, "compare status_quo pact_* --rank crises --runs 2 --until 2028", tmp_path)
    assert result.returncode == 0, result.stderr
    longest_path = result.stdout.splitlines()[-1]
    assert WORKING_FOLDER_LENGTH + len(os.sep + longest_path) <= WINDOWS_MAX_PATH, longest_path


@pytest.mark.release
@pytest.mark.skipif(sys.platform != "linux", reason="limits the address space")
def test_lack_of_memory_names_the_option_that_saves_it(tmp_path: Path) -> None:
    result = run_script(LIMIT_MEMORY, "run us_retreat --runs 20000 --keep 20000 --no-figures", tmp_path)
    assert result.returncode == 1
    assert "Traceback" not in result.stderr
    assert "--keep" in result.stderr.splitlines()[-1]
    assert len(list((tmp_path / "results").iterdir())) == 1
