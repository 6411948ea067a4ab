"""A study names its key assumptions in every output, and shows a loss of alignment."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from figure_values import read_words

import sim
from sim.common.storage.studies import open_study
from sim.extras.reports.brief import build_brief
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.details.assumptions import describe_key_assumptions
from sim.output.compare.details.country_tables import tabulate_final_country_alignment, tabulate_final_country_postures
from sim.output.compare.details.result_tables import tabulate_headline_differences
from sim.output.details import build_details_page
from sim.output.plotting.figures.comparisons.assumptions import plot_key_assumptions
from sim.output.summary_file import format_study_summary_markdown
from sim.output.terminal import study_to_dict
from sim.pipeline.stages.save import redraw_study_figures
from sim.studies.analysis.results import StudyResults

pytestmark = pytest.mark.slow  # the tests share a study that takes seconds

RUNS = 600


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", replicates=RUNS, sets=["horizon.end=2035"], workers=1)


@pytest.fixture(scope="module")
def withdrawal() -> sim.Comparison:
    return sim.compare("status_quo", "us_retreat", "hub_exit", replicates=30, workers=1)


def keep_significant(results: StudyResults, count: int, lead: float = 0.2) -> StudyResults:
    """Return results in which exactly the first `count` assumptions are significant, and stronger by `lead`."""
    is_significant = results.frame("assumptions")["rank"] <= count
    table = results.frame("assumptions").assign(significant=is_significant, correlation=0.15 + lead * is_significant)
    return replace(results, tables={**results.tables, "assumptions": table})


def test_ends_match_the_stored_draws_and_runs(pact: sim.Comparison) -> None:
    row = pact.table("assumptions").set_index("parameter").loc["parameters.readiness"]
    draws = pact.table("draws")
    readiness = draws[draws["parameter"] == "law.readiness"].set_index("replicate")["value"].sort_values()
    theatre = pact.table("theatre")
    formed = theatre[theatre["scenario"] == "asian_nato"].groupby("replicate")["pact_in_force"].any()
    assert row["significant"]
    assert row["candidates"] == draws["parameter"].nunique()
    assert row["result"] == pytest.approx(formed.mean())
    for end, values in (("low", readiness.head(RUNS // 5)), ("high", readiness.tail(RUNS // 5))):
        assert (row[f"{end}_from"], row[f"{end}_to"]) == (values.min(), values.max())
        assert row[f"{end}_result"] == pytest.approx(formed[values.index].mean())


def test_assumptions_appear_in_every_output(pact: sim.Comparison) -> None:
    results = pact.material
    found = re.search(
        r"\(readiness\): .{18} is (\d+)% if that is low, and (\d+)% if it is high",
        build_brief(StudyAnswer(results)).markdown(),
    )
    assert int(found[1]) > int(found[2])  # allies who fight well together anyway need no pact
    assert "readiness" not in str(pact)
    assert found[0] in str(build_details_page(StudyAnswer(results)))
    for text in (format_study_summary_markdown(StudyAnswer(results)), str(study_to_dict(StudyAnswer(results)))):
        assert "parameters.readiness" in text


def test_plot_redraws_the_chart(pact: sim.Comparison, tmp_path: Path) -> None:
    files = redraw_study_figures(open_study(pact.to_folder(tmp_path, figures=False)), names=["assumptions"])
    assert {path.name for path in files["assumptions"]} == {"assumptions.png", "assumptions.svg"}


@pytest.mark.parametrize(("count", "phrase"), [(0, "none of"), (1, "no other is significant"), (3, "these 3")])
def test_only_significant_assumptions_are_named(pact: sim.Comparison, count: int, phrase: str) -> None:
    results = keep_significant(pact.material, count)
    finding, *details = describe_key_assumptions(results, "asian_nato")
    assert phrase in finding
    assert len(details) == count
    assert bool(plot_key_assumptions(results)) == bool(count)


@pytest.mark.parametrize(("lead", "stands_out"), [(0.2, True), (0.02, False)])
def test_range_is_a_finding_only_if_it_stands_out(pact: sim.Comparison, lead: float, stands_out: bool) -> None:
    """In 600 runs, two correlations differ by chance by up to 1.65 * sqrt(2 / 599) = 0.095."""
    results = keep_significant(pact.material, 1, lead)
    first = pact.table("assumptions").query("rank == 1").iloc[0]
    low, high = (f"{share:.0%}" for share in sorted(first[["low_result", "high_result"]]))
    figure = plot_key_assumptions(results)["assumptions"]
    labels = {text.get_text() for text in figure.axes[0].texts}
    assert ({low, high} <= labels) == stands_out
    assert ({f"{low}?", f"{high}?"} <= labels) != stands_out
    for text in (read_words(figure), describe_key_assumptions(results, "asian_nato")[0]):
        assert ("cannot tell which" in text) != stands_out


def test_study_without_the_table_has_no_section_or_chart(pact: sim.Comparison) -> None:
    tables = {name: table for name, table in pact.material.tables.items() if name != "assumptions"}
    results = replace(pact.material, tables=tables)
    assert "Key assumptions" not in format_study_summary_markdown(StudyAnswer(results))
    assert not plot_key_assumptions(results)
    assert build_brief(StudyAnswer(results)).answer


@pytest.mark.release
def test_run_uses_the_runs_that_are_not_kept() -> None:
    full, partial = (
        sim.run("asian_nato", replicates=40, keep=keep, sets=["horizon.end=2032"], workers=1).table("assumptions")
        for keep in (40, 5)
    )
    assert partial["worlds"].tolist() == [40] * 3
    assert partial["parameter"].tolist() == full["parameter"].tolist()
    np.testing.assert_allclose(partial["high_result"], full["high_result"])


def test_result_without_a_pact_is_the_paired_difference(withdrawal: sim.Comparison) -> None:
    results = withdrawal.material
    assert {row["scenario"] for row in results.rows("assumptions")} == {"us_retreat", "hub_exit"}
    for row in results.rows("assumptions"):
        kind = "all" if row["scope"] == "all" else "country"
        compared = results.comparison_rows(row["outcome"], row["scenario"], kind)[row["scope"]]
        assert row["result"] == pytest.approx(compared["difference"])


def test_retreat_shows_the_loss_of_alignment(withdrawal: sim.Comparison) -> None:
    results = withdrawal.material
    assert "Alignment, end" in [row[0] for row in tabulate_headline_differences(results, "us_retreat").rows]
    japan = tabulate_final_country_alignment(results, "us_retreat", "JPN")
    assert japan.rows[0][japan.headers.index("Difference [90% CI]")].startswith("\N{MINUS SIGN}0.")


def test_former_allies_do_not_work_with_the_us_after_its_exit(withdrawal: sim.Comparison) -> None:
    results = withdrawal.material
    table = tabulate_final_country_postures(results, "hub_exit")
    rows = {country: cells for country, *cells in table.rows}
    for cells in (rows["Japan"], rows["South Korea"]):
        shares = [float(cell.split()[-1].lstrip("<>")) for cell in cells]
        assert table.headers[1 + shares.index(max(shares))] == "Hedging"
