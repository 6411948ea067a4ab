"""An output file may be a pipe, as `/dev/stdout` is before `| less`."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest

from sim.common.storage.output_files import check_output_file, write_output_file


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no /dev/fd")
def test_pipe_needs_no_writable_folder() -> None:
    reader, writer = os.pipe()
    with os.fdopen(reader, "rb") as received:
        with os.fdopen(writer, "wb"):
            write_output_file(check_output_file(Path(f"/dev/fd/{writer}"), "the table", "table.csv"), b"a,b\n")
        assert received.read() == b"a,b\n"
