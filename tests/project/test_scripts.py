"""The contributor scripts that the manual names can start outside pytest, which adds folders to the import path."""

from __future__ import annotations

import os
import re
import subprocess
import sys

import pytest
from manual import PAGES, ROOT

MANUAL = "\n".join((ROOT / page).read_text(encoding="utf-8") for page in PAGES)
SCRIPTS = sorted(set(re.findall(r"python (tests/\S+\.py)", MANUAL)))


def test_scripts_are_found_in_the_manual() -> None:
    assert {"tests/cli/reference.py", "tests/benchmarks/bench.py"} <= set(SCRIPTS)


@pytest.mark.release
@pytest.mark.end_to_end
@pytest.mark.parametrize("script", SCRIPTS)
def test_script_finds_its_imports(script: str) -> None:
    path = ROOT / script
    command = [sys.executable, "-c", f"import {path.stem}"]
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    process = subprocess.run(command, cwd=path.parent, env=environment, capture_output=True, text=True, check=False)
    assert process.returncode == 0, process.stderr
