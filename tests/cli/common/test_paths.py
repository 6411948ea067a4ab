"""A path means the same to every command and function, and screens show it as briefly as it was typed."""

from __future__ import annotations

from pathlib import Path

import pytest
from cli_results import RunCli

import sim
from sim.errors import InputError

pytestmark = pytest.mark.slow

QUICK = "--runs 2 --until 2027 --no-figures --workers 1"


@pytest.fixture
def user_home(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A home folder with a scenario and a table. The working folder is another, which is empty."""
    folder = tmp_path_factory.mktemp("home")
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(folder))
    monkeypatch.chdir(tmp_path)
    (folder / "mine.yaml").write_text("extends: us_retreat\ncountries_file: ~/table.csv\n", "utf-8")
    (folder / "table.csv").write_text("country,trust_in_us\nJapan,0.3\n", "utf-8")
    return folder


@pytest.mark.release
def test_tilde_is_the_home_folder_in_commands(run_cli: RunCli, user_home: Path, tmp_path: Path) -> None:
    commands = [
        "check ~/mine.yaml",
        "new ~/new.yaml",
        f"sweep ~/mine.yaml --vary tariff=10,20 --results=~/studies {QUICK}",
        f"run ~/mine.yaml --countries=~/table.csv --results=~/studies {QUICK}",
        *(
            f"export --results=~/studies --table levels --format {name} -o~/out"
            for name in ("parquet", "stata", "excel")
        ),
    ]
    for command in commands:
        result = run_cli(*command.split())
        assert result.code == 0, result.err
    assert {".parquet", ".dta", ".xlsx"} <= {path.suffix for path in (user_home / "out").iterdir()}
    assert (user_home / "new.yaml").is_file()
    assert not list(tmp_path.iterdir())


def test_tilde_is_the_home_folder_in_python(user_home: Path, tmp_path: Path) -> None:
    study = sim.compare("status_quo", Path("~/mine.yaml"), countries="~/table.csv", runs=2, until=2027, workers=1)
    folder = study.to_folder("~/studies", figures=False)
    assert folder.parent == user_home / "studies"
    assert sim.open_study(f"~/studies/{folder.name}").export("~/a.xlsx", tables="levels") == [user_home / "a.xlsx"]
    assert not list(tmp_path.iterdir())


def test_study_stays_readable_in_another_working_folder(user_home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    study = sim.run("status_quo", runs=2, until=2027, workers=1, results="here")
    monkeypatch.chdir(user_home)
    assert len(study.table("theatre")) == 4


@pytest.mark.skipif("sys.platform == 'win32'", reason="Windows allows no colon in a name")
def test_colon_is_part_of_a_name(run_cli: RunCli, tmp_path: Path) -> None:
    for command in ("sweep us_retreat --vary tariff=10,20", "run status_quo"):
        result = run_cli(*f"{command} --results jan5-12:00 {QUICK}".split())
        assert result.code == 0, result.err
        assert " jan5-12:00/" in result.out
        assert str(tmp_path) not in result.out + result.err
    result = run_cli(
        *["export", "--results", "jan5-12:00", "--table", "levels", "--format", "parquet", "-o", "trial:1"]
    )
    assert result.out.startswith("trial:1/levels.parquet\n")


@pytest.mark.parametrize("folder", ["file/studies", "new/" + "x" * 300], ids=["below a file", "long name"])
def test_unusable_results_folder_is_refused_at_once(run_cli: RunCli, tmp_path: Path, folder: str) -> None:
    (tmp_path / "file").touch()
    result = run_cli("run", "status_quo", "--results", folder, *QUICK.split())
    assert (result.code, result.out) == (2, "")
    with pytest.raises(InputError, match="cannot save results"):
        sim.run("status_quo", results=folder, runs=2)
    assert [path.name for path in tmp_path.iterdir()] == ["file"]
