"""A file name with the right extension works wherever one file is written."""

from __future__ import annotations

from pathlib import Path

import pandas as pd
import pytest
from cli_results import CommandStudy, RunCli

import sim

pytestmark = pytest.mark.slow


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("words", "name", "content"),
    [
        (("plot", "--outcome", "trust"), "trust.svg", b"<svg"),
        (("plot", "--figure", "pact"), "Pact.PNG", b"\x89PNG"),
        (("story",), "run.pdf", b"%PDF"),
        (("export", "--table", "main"), "t.csv", b"\nJapan,"),
        (("export", "--table", "levels"), "t.parquet", b"PAR1"),
        (("export", "--table", "levels", "--format", "stata"), "t.dta", b"<stata_dta>"),
    ],
)
def test_only_the_named_file_is_written(
    run_cli: RunCli, compared: CommandStudy, tmp_path: Path, words: tuple[str, ...], name: str, content: bytes
) -> None:
    result = run_cli(*words, str(compared.folder), "-o", name)
    assert result.code == 0, result.err
    assert content in (tmp_path / name).read_bytes()
    assert {path.name for path in tmp_path.iterdir()} <= {name, "PACTSIM_NOTICE.txt"}


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("plot", "-o", "all.svg"), "choose its figure"),
        (("plot", "--figure", "pact,votes", "-o", "two.svg"), "is one file"),
        (("plot", "--figure", "pact", "--format", "png", "-o", "pact.svg"), "has the format svg"),
        (("story", "-o", "run.jpg"), "has the wrong extension"),
        (("export", "-o", "all.csv"), "takes one table"),
        (("export", "--table", "levels", "--format", "stata", "-o", "t.csv"), "has the format csv"),
    ],
)
def test_file_that_cannot_hold_the_output_is_refused(
    run_cli: RunCli, compared: CommandStudy, tmp_path: Path, words: tuple[str, ...], message: str
) -> None:
    result = run_cli(*words, str(compared.folder))
    assert result.code == 2
    assert message in result.err
    assert not list(tmp_path.iterdir())


def test_python_exports_a_table_to_a_file(tmp_path: Path) -> None:
    study = sim.run("status_quo", replicates=2, until=2028)
    assert study.export(tmp_path / "mine.csv", tables="levels") == [tmp_path / "mine.csv"]
    assert len(pd.read_csv(tmp_path / "mine.csv")) == len(study.table("levels"))
