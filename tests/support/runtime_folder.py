"""Make the folder from which the pages of the tests load Python: `python tests/support/runtime_folder.py FOLDER`.

It has the files of `pactsim explore --download-runtime`, but takes them from `npm` and `pip`, because CI may reach only
package registries.
"""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterable
from pathlib import Path

from sim.common.storage.output_files import write_output_file
from sim.extras.web.explorer.runtime import read_runtime_constant

_PIP_OPTIONS = (
    "--quiet",
    "--disable-pip-version-check",
    "--no-deps",
    "--only-binary=:all:",
    "--platform=pyemscripten_2026_0_wasm32",
    "--python-version=3.14",
    "--implementation=cp",
)


def download_pyodide_and_wheels(folder: Path) -> None:
    """Download Pyodide and the wheels into a folder.

    Raises:
        ValueError: If a file does not have the expected checksum.
    """
    checksums = {file["path"].rpartition("/")[2]: file["sha256"] for file in read_runtime_constant("RUNTIME_FILES")}
    pyodide_url = read_runtime_constant("RUNTIME_SOURCES")["pyodide"][0]
    pyodide_version = re.findall(r"/pyodide/v([\d.]+)/", pyodide_url)[0]

    with tempfile.TemporaryDirectory() as temporary:
        downloads = _download_pyodide(pyodide_version, Path(temporary))
        _download_wheels([name for name in checksums if name.endswith(".whl")], downloads)

        folder.mkdir(parents=True, exist_ok=True)
        for name, sha256 in checksums.items():
            content = (downloads / name).read_bytes()
            if hashlib.sha256(content).hexdigest() != sha256:
                raise ValueError(f"{name} does not match its expected checksum")
            write_output_file(folder / name, content)


def _download_pyodide(version: str, folder: Path) -> Path:
    """Download and extract Pyodide's npm package, and return the folder that holds its files."""
    npm = shutil.which("npm") or "npm"  # On Windows, it is npm.cmd.
    _run_command_quietly(npm, "pack", "--silent", "--pack-destination", str(folder), f"pyodide@{version}")
    with tarfile.open(next(folder.glob("*.tgz"))) as package:
        package.extractall(folder)
    return folder / "package"


def _download_wheels(file_names: Iterable[str], folder: Path) -> None:
    """Download the WebAssembly builds of some wheels."""
    requirements = []
    for file_name in file_names:
        package, version, *_ = file_name.split("-")
        requirements.append(f"{package}=={version}")
    _run_command_quietly(sys.executable, "-m", "pip", "download", *_PIP_OPTIONS, "--dest", str(folder), *requirements)


def _run_command_quietly(*command: str) -> None:
    """Run a command without its standard output, and raise an error if it fails."""
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    try:
        download_pyodide_and_wheels(Path(sys.argv[1]))
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        sys.exit(f"Could not download the runtime: {error}")
