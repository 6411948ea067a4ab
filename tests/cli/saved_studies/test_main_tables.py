"""`export --table main` writes the screen's numbers for a spreadsheet, and `-o` is a folder."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path

import openpyxl
import pandas as pd
import pytest
from archives import extract_archive

import sim
from sim.common.schema.columns import define_integer_column, define_table
from sim.pipeline.question import REGISTERED_QUESTIONS, Answer, AnswerBasis, QuestionSession, question

RELEASED = Path(__file__).parents[2] / "released"
ARCHIVES = sorted([*RELEASED.glob("*/studies.tar.xz"), *RELEASED.glob("format_*.tar.xz")])
SMALL = ("--runs", "4", "--until", "2029", "--workers", "1", "--no-figures")
EFFECT = ["Effect", "90% interval, low", "90% interval, high"]
STORED_EFFECT = ["difference", "ci_low", "ci_high"]
NUMBER = r"(?<![\w.])[+-]?\d{1,3}(?:\.\d+)?(?!\d)"  # not a year
HEADING_WORDS = ("baseline", "likeliest", "posture", "scenario")
SCALE = "(China \N{MINUS SIGN}1, the US +1)"


def export_csv(run_cli, study: Path | str = "latest") -> dict[str, pd.DataFrame]:
    result = run_cli("export", str(study), "--table", "main", "-o", "out")
    assert result.code == 0, result.err
    return {Path(path).stem.rpartition("-")[2]: pd.read_csv(path, index_col=0) for path in result.out.splitlines()}


def export_workbook(run_cli, study: Path | str = "latest") -> openpyxl.Workbook:
    result = run_cli("export", str(study), "--table", "main", "--format", "excel", "-o", "out")
    assert result.code == 0, result.err
    return openpyxl.load_workbook(result.out.strip())


@pytest.mark.slow
def test_comparison_has_the_stored_effects_in_the_units_of_its_headings(run_cli, compared) -> None:
    sheets = export_csv(run_cli, compared.folder)
    stored = sim.open_study(compared.folder).table("comparison").set_index(["outcome", "scope"]).sort_index()
    headings = ["Baseline: Status quo", "Scenario: Asian NATO", *EFFECT]
    numbers = stored[["level_a", "level_b", *STORED_EFFECT]]
    korea = sheets["countries"].loc["South Korea", [f"Alignment in 2036 {SCALE}, {name}" for name in headings]]
    assert list(korea) == pytest.approx(list(numbers.loc["alignment.end", "KOR"]))
    clashes = sheets["region"].loc["Defenders win a clash, %"]
    assert list(clashes[headings]) == pytest.approx(list(100 * numbers.loc["flashpoint_deterrence.mean", "all"]))
    assert clashes["Years"] == "mean of 2026-2036"
    chance = sheets["chances"].query("Event == 'Pact forms by 2035'").loc["Asian NATO", "% of runs"]
    assert chance == pytest.approx(100 * numbers.loc[("pact_in_force.ten_years", "all"), "level_b"])
    about = sheets["about"].to_csv()
    for words in ("offers Australia, Japan and the Philippines a pact", "6 paired runs", "not a forecast"):
        assert words in about


def list_exported_numbers(workbook: openpyxl.Workbook, word: str) -> list[float]:
    """List the numbers whose row or column has a word in its labels."""
    numbers = []
    for sheet in workbook:
        rows = list(sheet.iter_rows(min_row=2, values_only=True))
        for line in (*rows, *(column for column in zip(*rows, strict=True) if word in str(column[:3]).lower())):
            if word in str(line).lower():
                numbers += [cell for cell in line if isinstance(cell, int | float)]
    return numbers


def list_missing_numbers(screen: str, workbook: openpyxl.Workbook) -> list[str]:
    """List the numbers in a screen's tables that a workbook does not have under the first word of their label."""
    body = screen.partition("\nSaved:")[0].replace("\N{MINUS SIGN}", "-").replace("Article 9", "").lower()
    rows = re.findall(r"^ *([a-z]{2,})(?:\S| (?! ))*  +(.*\d.*)", body, re.MULTILINE)
    rows = [(word, cells) for word, cells in rows if word not in HEADING_WORDS and "baseline" not in cells]
    assert len(rows) > 5
    missing = []
    for word, cells in rows:
        exported = list_exported_numbers(workbook, word)
        for text in re.findall(NUMBER, cells):
            rounding = 0.51 * 10 ** -len(text.partition(".")[2])
            if not any(abs(number - float(text)) < rounding for number in exported):
                missing.append(f"{word}: {text}")
    return missing


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    "command",
    [
        "run asian_nato",
        "compare us_retreat",
        "compare asian_nato",
        "compare asian_nato --set pact.quorum=2",
        "compare asian_nato --set JPN.trust_in_us=0.1",
        "compare status_quo --set KOR.working_age_change=-35 --set THA.trade_dependence=40%",
        "compare asian_nato us_retreat taiwan_blockaded",
        "sweep asian_nato --vary tariff=0,50",
        "sweep asian_nato --vary KOR.trust_in_us=0.1,0.9",
        "sweep status_quo --vary KOR.working_age_change=-35,0 --vary THA.trade_dependence=10%,40%",
    ],
)
def test_export_has_every_number_in_the_tables_of_the_screen(run_cli, command: str) -> None:
    result = run_cli(*command.split(), "--runs", "21", "--until", "2029", "--workers", "1", "--no-figures")
    assert result.code == 0, result.err
    assert list_missing_numbers(result.out, export_workbook(run_cli)) == []


@pytest.mark.slow
def test_workbook_has_real_numbers_and_marks_those_that_may_be_noise(run_cli, compared) -> None:
    marks = set()
    for *_, effect, low, high in export_workbook(run_cli, compared.folder)["Region"].iter_rows(min_row=4):
        if abs(effect.value) > 0.05:
            is_marked = '"?"' in effect.number_format
            assert is_marked == (low.value <= 0 <= high.value)
            marks.add(is_marked)
    assert True in marks


@pytest.mark.slow
def test_run_has_the_range_of_its_runs_and_no_effect(run_cli, simulated) -> None:
    crises = export_csv(run_cli, simulated.folder)["region"].loc["Crises"]
    stored = sim.open_study(simulated.folder).table("levels").query("outcome == 'crises.sum' and scope == 'all'")
    assert list(crises.index) == ["Years", "Mean", "5th percentile of runs", "95th percentile of runs"]
    assert list(crises)[1:] == pytest.approx(list(stored[["mean", "low", "high"]].iloc[0]))


@pytest.mark.slow
def test_ranking_lists_every_policy_and_keeps_titles_as_text(run_cli) -> None:
    title = "=1+1"
    tariffs = [
        {"type": "tariff", "start": 2027, "countries": [code], "rate": 40} for code in ("JPN", "KOR", "IND", "THA")
    ]
    Path("own.yaml").write_text(json.dumps({"extends": "status_quo", "title": title, "policies": tariffs}), "utf-8")
    assert run_cli("compare", "asian_nato", "us_retreat", "own.yaml", "--rank", "crises", *SMALL).code == 0
    cells = [cell for sheet in export_workbook(run_cli) for row in sheet for cell in row]
    assert {cell.data_type for cell in cells if title in str(cell.value)} == {"s"}

    sheets = export_csv(run_cli)
    stored = sim.open_study("latest").table("comparison").query("b == 'own' and outcome == 'alignment.end'")
    expected = list(stored.set_index("scope").loc["JPN", STORED_EFFECT])
    japan = f"Alignment in 2029 {SCALE}, Japan"
    assert sheets["effects"].loc[f"'{title}", japan] == pytest.approx(expected[0])
    assert list(sheets["intervals"].loc[f"'{title}"].set_index("Outcome").loc[japan]) == pytest.approx(expected)
    assert sum(line.startswith(f"'{title}, 2027") for line in sheets["about"].index) == len(tariffs)


@pytest.mark.slow
def test_sweep_has_the_numbers_of_runs_at_its_points(run_cli) -> None:
    assert run_cli("sweep", "status_quo", "--vary", "tariff=0,20,50", *SMALL).code == 0
    sheets = export_csv(run_cli)
    expected = []
    for rate in (0, 50):
        runs = sim.run("status_quo", sets=[f"tariff={rate}"], replicates=4, until=2029).table("countries")
        expected.append(runs.query("country == 'JPN' and year == 2029")["alignment"].mean())
    japan = f"Alignment in 2029 {SCALE}, Japan"
    assert sheets["means"].index.name.endswith("%")
    assert list(sheets["means"].loc[[0, 50], japan]) == pytest.approx(expected)
    effect = sheets["effects"].loc["50% instead of 0%"].set_index("Outcome").loc[japan, "Effect"]
    assert effect == pytest.approx(expected[1] - expected[0], abs=1e-6)


@pytest.mark.slow
@pytest.mark.sample(7)
@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda path: path.relative_to(RELEASED).parts[0])
def test_studies_of_earlier_releases_have_main_tables(run_cli, tmp_path: Path, archive: Path) -> None:
    extract_archive(archive, tmp_path)
    folders = [path.parent for path in tmp_path.rglob("manifest.json")]
    studies = [folder for folder in folders if folder.name.startswith(("run", "compare", "ranking", "sweep"))]
    assert studies
    for study in studies:
        first_table = export_workbook(run_cli, study).worksheets[1]
        assert any(isinstance(value, float) for row in first_table.values for value in row)


def test_stored_table_named_main_comes_first(run_cli) -> None:
    @question("own", "pactsim own", tables=[define_table("main", "a row", "n", define_integer_column("n", "a count"))])
    def count(session: QuestionSession) -> Answer:
        """Count."""
        basis = AnswerBasis(*session.load_scenarios("status_quo"), session.evidence)
        return Answer(heading="Own", basis=basis, tables={"main": [{"n": 7}]}, sentences=["Seven."], data={})

    try:
        assert run_cli("own", "--no-figures").code == 0
        assert run_cli("export", "--table", "main", "-o", "out").code == 0
    finally:
        del REGISTERED_QUESTIONS["own"]
    assert Path("out/main.csv").read_text(encoding="utf-8") == "n\n7\n"


@pytest.mark.slow
def test_latest_passes_over_an_explanation(run_cli, compared, explained) -> None:
    for study in (compared, explained):
        shutil.copytree(study.folder, Path("results", study.folder.name), copy_function=shutil.copyfile)
    assert "countries" in export_csv(run_cli)


@pytest.mark.slow
def test_refusals_write_nothing(run_cli, compared, explained) -> None:
    for words, message in {
        (str(explained.folder),): "needs a finished run, comparison, ranking or sweep",
        (str(compared.folder), "--format", "stata"): "choose excel or csv",
        (str(compared.folder), "--table", "mian"): "did you mean 'main'",
    }.items():
        result = run_cli("export", *words, "--table", "main", "-o", "out")
        assert (result.code, Path("out").exists()) == (2, False)
        assert message in " ".join(result.err.split())


@pytest.mark.slow
def test_full_export_names_the_main_tables_first(run_cli, simulated) -> None:
    result = run_cli("export", str(simulated.folder), "--format", "parquet")
    assert "--table main" in " ".join(result.err.split("note:")[1].split())
    assert "main-" not in result.out


@pytest.mark.parametrize(
    "command",
    [
        "export --table levels -o levels.tsv",
        "export --format csv -o memo.xlsx",
        "export --table main --table levels -o memo.xlsx",
        "plot -o fig.png",
        "story -o fig.jpg",
    ],
)
def test_name_of_a_file_never_becomes_a_folder(run_cli, compared, tmp_path, command) -> None:
    result = run_cli(*command.split(), str(compared.folder))
    assert result.code == 2
    assert "give a folder" in " ".join(result.err.split())
    assert not list(tmp_path.iterdir())


@pytest.mark.slow
@pytest.mark.parametrize(("table", "sheet"), [("levels", "levels"), ("main", "Countries")])
def test_export_writes_the_workbook_that_is_named(run_cli, compared, tmp_path, table, sheet) -> None:
    assert run_cli("export", str(compared.folder), "--table", table, "-o", "Memo.XLSX").out == "Memo.XLSX\n"
    assert sim.open_study(compared.folder).export("own.xlsx", tables=table) == [tmp_path / "own.xlsx"]
    assert {path.name for path in tmp_path.iterdir()} == {"Memo.XLSX", "own.xlsx", "PACTSIM_NOTICE.txt"}
    for name in ("Memo.XLSX", "own.xlsx"):
        assert len(pd.read_excel(name, sheet, engine="calamine")) > 5


def test_folder_may_have_a_dot(run_cli, compared) -> None:
    assert run_cli("export", str(compared.folder), "--table", "levels", "-o", "trust_0.3").code == 0
    assert Path("trust_0.3/levels.csv").is_file()
