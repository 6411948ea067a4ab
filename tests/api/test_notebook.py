"""The example notebook runs in a Jupyter kernel and displays its tables and figures."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

NOTEBOOK = Path(__file__).parents[2] / "scenarios" / "example.ipynb"


@pytest.mark.release
@pytest.mark.end_to_end
def test_example_notebook_displays_tables_and_figures(tmp_path):
    notebook = tmp_path / NOTEBOOK.name
    notebook.write_bytes(NOTEBOOK.read_bytes().replace(b"RUNS = 200", b"RUNS = 40"))
    # Keep the user's own kernels and IPython profile out of the test.
    environment = {**os.environ, "JUPYTER_DATA_DIR": str(tmp_path / "jupyter"), "IPYTHONDIR": str(tmp_path / "ipython")}
    command = [sys.executable, "-c", "from nbclient.cli import main; main()", "--inplace", notebook.name]
    process = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert process.returncode == 0, process.stderr

    cells = json.loads(notebook.read_text(encoding="utf-8"))["cells"]
    outputs = [output for cell in cells for output in cell.get("outputs", ())]
    displayed = [output["data"] for output in outputs if output["output_type"] == "execute_result"]
    printed = "".join("".join(output["text"]) for output in outputs if output.get("name") == "stdout")
    assert sum("image/png" in data for data in displayed) == 3
    assert sum("<table" in "".join(data.get("text/html", "")) for data in displayed) == 3
    assert "mostly through lost trust" in str(displayed)
    extras = "".join(str(output["data"]) for output in outputs if output["output_type"] == "display_data")
    assert "paired runs" not in extras  # printing a study must not display it a second time
    assert "Warning" not in extras
    assert "Changed: Japan, trust in the US: 0.48 → 0.30" in printed
    assert "sets its tariffs on the region at 25%" in printed
    assert "A pact of four" in printed
    assert (tmp_path / "response.pdf").read_bytes().startswith(b"%PDF")
