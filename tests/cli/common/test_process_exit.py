"""What happens when the `pactsim` process ends."""

from __future__ import annotations

from pathlib import Path

import pytest
from long_run import start_pactsim

PLUGIN = """
import os
import sim

class Log:
    def __del__(self, write=os.write):
        write(2, b"log closed")

def get_effort(countries):
    return countries["effort"]

log = Log()
outcome = sim.Outcome("cost.mean", "Cost", "% of GDP", "countries", "effort", "mean", "mean", formula=get_effort)
"""


@pytest.mark.end_to_end
def test_objects_of_a_plugin_are_finalised(tmp_path: Path) -> None:
    (tmp_path / "cost.py").write_text(PLUGIN, encoding="utf-8")
    process = start_pactsim("check", "status_quo", "--levers", "cost.py", cwd=tmp_path)
    _, errors = process.communicate(timeout=100)
    assert process.returncode == 0, errors
    assert errors.endswith(b"log closed")
