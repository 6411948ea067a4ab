"""`explore --download-runtime` writes the files of the page's runtime, and only those with the right checksum."""

import hashlib
import json
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

WHEEL = b"the content of a wheel"


@pytest.fixture
def served(tmp_path, monkeypatch):
    """Serve a folder, and make its subfolders `first` and `mirror` the only sources of a runtime with one file."""
    folder = tmp_path / "served"
    for source in ("first", "mirror"):
        (folder / source / "ab").mkdir(parents=True)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=folder)) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        address = f"http://127.0.0.1:{server.server_port}"
        sources = {"pypi": [f"{address}/first/", f"{address}/mirror/"]}
        files = [{"source": "pypi", "path": "ab/some.whl", "sha256": hashlib.sha256(WHEEL).hexdigest()}]
        script = tmp_path / "runtime-files.js"
        script.write_text(
            f"export const RUNTIME_SOURCES = {json.dumps(sources)};\nexport const RUNTIME_FILES = {json.dumps(files)};",
            encoding="utf-8",
        )
        monkeypatch.setattr("sim.extras.web.explorer.runtime._RUNTIME_SCRIPT", script)
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        yield folder
        server.shutdown()


@pytest.mark.parametrize("source", ["first", "mirror"])
def test_runtime_is_downloaded_without_a_study(served, run_cli, tmp_path, source):
    (served / source / "ab" / "some.whl").write_bytes(WHEEL)
    result = run_cli("explore", "--download-runtime", str(tmp_path / "new" / "runtime"))
    assert result.code == 0
    assert (tmp_path / "new" / "runtime" / "some.whl").read_bytes() == WHEEL
    assert "some.whl" in result.out


def test_file_with_another_checksum_is_not_written(served, run_cli, tmp_path):
    (served / "first" / "ab" / "some.whl").write_bytes(b"truncated")
    result = run_cli("explore", "--download-runtime", str(tmp_path / "runtime"))
    message = " ".join(result.err.split())
    assert result.code != 0
    assert "the checksum is wrong" in message
    assert "HTTP Error 404" in message
    assert not (tmp_path / "runtime" / "some.whl").exists()
