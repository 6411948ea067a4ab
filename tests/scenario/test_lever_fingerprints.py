"""Test that a study's fingerprint covers the files and modules that its custom policies read."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

LEVER = '''
from pathlib import Path
from typing import ClassVar, Literal

import lever_settings
from sim.policy import Policy

AT_IMPORT = float((Path(__file__).parent / ("first" + ".txt")).read_text())


class Pushing(Policy):
    """Raises tariffs by amounts from files."""

    example: ClassVar[str] = "{type: pushing, start: 2027}"
    type: Literal["pushing"]

    def apply(self, levers, grid):
        levers.tariff += AT_IMPORT + float(Path(f"{self.type}.txt").read_text()) + lever_settings.EXTRA
'''

PROGRAM = """
from pathlib import Path
import lever_settings, sim
from sim.studies.simulation.provenance import list_changed_plugin_warnings

def run():
    scenario = {"extends": "status_quo", "horizon": {"end": 2027}, "policies": [{"type": "pushing", "start": 2027}]}
    study = sim.run(scenario, levers=["lever.py"], replicates=1)
    print(study.name, study.table("countries").tariff_loss.sum())
    return study

run()
first = run()
assert list_changed_plugin_warnings(first.manifest, Path()) == []
Path("first.txt").write_text("5")
(warning,) = list_changed_plugin_warnings(first.manifest, Path())
assert "first.txt" in warning
run()
Path("pushing.txt").write_text("5")
run()
lever_settings.EXTRA = 5
run()
"""


@pytest.mark.release
@pytest.mark.end_to_end
def test_data_files_and_helper_modules_change_the_study_name(tmp_path: Path) -> None:
    files = {"lever.py": LEVER, "lever_settings.py": "EXTRA = 1", "first.txt": "1", "pushing.txt": "1"}
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    done = subprocess.run([sys.executable, "-c", PROGRAM], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    names, losses = zip(*(line.split() for line in done.stdout.splitlines()), strict=True)
    assert names[0] == names[1]
    assert len(set(names)) == len(set(losses)) == 4
