"""The overview of a run or comparison fits on one screen and agrees with the study's tables."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

import pytest
from rich.cells import cell_len
from sampling import slow_except_every

import sim
from sim.common.utils.formatting import format_percent, format_percent_without_symbol
from sim.common.utils.text_table import TextTable
from sim.output.text.compact_layout import SCREEN_WIDTH, format_compact_table, wrap_lines
from sim.output.text.overview.page import FOOTER_LINES, SCREEN_LINES, format_overview_answer, format_overview_outcomes
from sim.output.text.overview.sections import OverviewSection, SectionPriority, fit_sections
from sim.studies.analysis.results import StudyResults

SHORT = "horizon.end=2030"
SMALL: dict[str, Any] = {"replicates": 30, "workers": 1}


def list_lines(results: StudyResults) -> list[str]:
    """Return the lines of a study's overview, after checking that they leave room for the footer."""
    lines = [*format_overview_answer(results), *format_overview_outcomes(results)]
    assert len(lines) <= SCREEN_LINES - FOOTER_LINES
    assert max(map(cell_len, lines)) <= SCREEN_WIDTH
    assert not re.search(r"\b(nan|None)\b", " ".join(lines))
    return lines


def find_cells(lines: list[str], label: str) -> list[str]:
    """Return the words after the label in the first table row that has it."""
    row = next(line for line in lines if line.startswith(f"{label}  "))
    return row.removeprefix(label).replace("\N{MINUS SIGN}", "-").split()


def set_signing_shares(results: StudyResults, scenario: str, **shares: float) -> StudyResults:
    votes = [
        {**vote, "signs": shares.get(vote["country"], vote["signs"])} if vote["scenario"] == scenario else vote
        for vote in results.rows("pact_votes")
    ]
    return replace(results, tables={**results.tables, "pact_votes": votes})


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", sets=[SHORT], **SMALL)


@pytest.fixture(scope="module")
def tweak() -> StudyResults:
    return sim.compare("asian_nato", "asian_nato", sets=["B:pact.quorum=2", SHORT], **SMALL).material


def test_printing_a_study_gives_its_overview(pact: sim.Comparison) -> None:
    lines = list_lines(pact.material)
    assert str(pact).splitlines() == lines
    assert lines[0] == "Asian NATO vs. Status quo: 12 countries, 2026-2030, 30 paired runs"
    assert lines[-1] == "Intervals show Monte Carlo error, not model error. This is not a forecast."


def test_pact_members_count_as_allies(pact: sim.Comparison) -> None:
    countries = pact.table("countries").query("year == 2030 and country == 'AUS' and scenario == 'asian_nato'")
    member = (countries["posture"] == "pact").mean()
    assert member > 0
    *_, ally_or_member, printed_member = find_cells(list_lines(pact.material), "Australia")
    assert ally_or_member == format_percent(countries["posture"].isin(["ally", "pact"]).mean())
    assert printed_member == format_percent(member)


def test_outcomes_and_other_terms_equal_the_tables(pact: sim.Comparison) -> None:
    lines = list_lines(pact.material)
    selection = "outcome == 'flashpoint_deterrence.mean' and scope == 'all'"
    row = pact.table("comparison").query(selection).iloc[0]
    imposed = pact.table("pact_effects").query(selection).iloc[0]["difference"]
    formed = pact.table("reversals").query(f"{selection} and basis == 'formed'").iloc[0]["difference"]
    expected = [*row[["level_a", "difference", "ci_low", "ci_high"]], formed, imposed]
    printed = [float(cell.strip("(,)?")) for cell in find_cells(lines, "Defenders prevail, %")]
    assert printed == pytest.approx([100 * value for value in expected], abs=0.0501)

    other = pact.table("pact_changes").query("change == 'if two are enough' and country == 'all'").iloc[0]
    assert f"{format_percent(other['joins'])}  two ratifications suffice" in "\n".join(lines)


def test_before_and_after_starts_with_the_change_and_gives_both_values(tweak: StudyResults) -> None:
    lines = list_lines(tweak)
    assert lines[1].startswith("Changed: pact quorum: 3 -> 2")
    row = tweak.comparison_rows("pact_in_force.ten_years", tweak.scenarios[1])["all"]
    before, after = format_percent(row["level_a"]), format_percent(row["level_b"])
    assert re.search(rf"forms by 2030 in {after} of runs \(90% CI \d+-\d+%\), up from {before}\.", " ".join(lines))


def test_even_chance_of_signing_is_a_number_and_not_a_verdict(tweak: StudyResults) -> None:
    before, after = tweak.scenarios
    results = set_signing_shares(set_signing_shares(tweak, before, AUS=0.27), after, AUS=0.5, JPN=0.49, PHL=0.998)
    lines = list_lines(results)
    assert find_cells(lines, "Australia")[:3] == ["50%", "(was", "27%)"]
    assert find_cells(lines, "Philippines")[0] == ">99%"
    assert not re.search("would be willing|(?<!US )refuses", " ".join(lines), flags=re.IGNORECASE)


def test_run_shows_every_country_and_its_shares_add_up() -> None:
    study = sim.run({"extends": ["whole_theatre", "taiwan_attacked"], "name": "war"}, sets=[SHORT], **SMALL)
    lines = list_lines(study.material)
    final = study.table("countries").query("year == 2030")
    for code, rows in final.groupby("country", observed=True):
        *shares, alignment, trust = find_cells(lines, study.manifest.country(str(code)))
        assert sum(map(float, shares)) == pytest.approx(100, abs=2)
        assert (float(alignment), float(trust)) == pytest.approx(
            (rows["alignment"].mean(), rows["trust"].mean()), abs=0.0051
        )
    conquered = final.query("country == 'TWN'")["fallen"].mean()
    assert find_cells(lines, "Taiwan")[0] == format_percent_without_symbol(conquered) != "0"


def test_many_changes_are_capped_and_a_shared_change_is_flagged() -> None:
    names = ("JPN.trust_in_us", "KOR.trade_dependence", "AUS.dispute", "PHL.nonalignment", "VNM.regime", "IND.dispute")
    sets = [SHORT, *(f"{name}*=0.9" for name in names)]
    lines = list_lines(sim.compare("status_quo", "hub_exit", sets=sets, **SMALL).material)
    assert [line.startswith("Changed: ") for line in lines[1:6]].count(True) == 2
    assert "4 more changes: see --details or summary.md." in lines
    assert "This comparison does not show the effect of a change made in both scenarios." in lines


@pytest.mark.parametrize("count", slow_except_every(2, [5, 8]))
def test_several_scenarios_get_a_column_each(count: int) -> None:
    names = ("status_quo", "us_retreat", "hub_exit", "taiwan_attacked", "china_presses", "tariffs_rise", "china_slows",
             "korea_turns")[:count]  # fmt: skip
    results = sim.compare(*names, sets=[SHORT], replicates=4, workers=1).material
    lines = list_lines(results)
    means = [results.level_rows(name, "flashpoint_deterrence.mean")["all"]["mean"] for name in names[:6]]
    printed = [float(cell.rstrip("*")) for cell in find_cells(lines, "Defenders prevail, %")]
    assert printed == pytest.approx([100 * mean for mean in means], abs=0.0501)
    assert ("For the other 2, see --details or summary.md." in lines) == (count == 8)


def test_custom_posture_and_wide_title_fit_with_one_run() -> None:
    posture = {"after": "hedge", "meaning": "quiet work", "side": 0.2, "promise": 0.2, "effort_ask": 0.5}
    scenario = {
        "extends": "status_quo",
        "name": "quiet",
        "title": "静かな協力" * 12,
        "postures": {"quiet_cooperation": posture},
        "countries": {"VNM": {"posture": "quiet_cooperation"}},
    }
    lines = list_lines(sim.run(scenario, replicates=1, sets=[SHORT], workers=1).material)
    assert any("cooperation" in line and "Hedging" in line and "partner" in line for line in lines)
    assert lines[-2].startswith("Only 1 run: too few")


def test_sections_are_shortened_by_priority() -> None:
    sections = [
        OverviewSection([["a1", "a2", "a3"], ["a1"]], SectionPriority.LOW),
        OverviewSection([["b1", "b2"], ["b1"]], SectionPriority.ESSENTIAL),
    ]
    assert fit_sections(sections, 7) == ["a1", "a2", "a3", "", "b1", "b2", ""]
    assert fit_sections(sections, 6) == ["a1", "", "b1", "b2", ""]
    assert fit_sections(sections, 4) == ["b1", "b2", ""]
    assert fit_sections(sections, 4, reserved_lines=4) == ["b1", ""]


def test_wide_table_loses_optional_columns_and_keeps_its_numbers() -> None:
    table = TextTable(("Name", "Needed", "Optional"), [("n" * 70, "12345.6", "7")])
    assert format_compact_table(table, ["Optional"])[1].split() == ["n" * 70, "12345.6"]
    assert format_compact_table(table)[1].split() == ["n" * 62 + "\N{HORIZONTAL ELLIPSIS}", "12345.6", "7"]


def test_control_codes_in_a_title_do_not_reach_the_terminal() -> None:
    assert wrap_lines("red\x1b[31m\nline") == ["red [31m line"]
