"""The brief is short, states its limits, and agrees with the tables."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

import sim
from sim.extras.reports.brief import ComparisonBrief, build_brief
from sim.extras.reports.countries import tabulate_country
from sim.output.compare.answer.study import StudyAnswer
from sim.output.shared.limitations import describe_model_limitations, load_validation_scores
from sim.output.summary_file import format_study_summary_markdown
from sim.studies.analysis.results import StudyResults

pytestmark = pytest.mark.slow  # the tests share a study that takes seconds

SCENARIOS = ("status_quo", "asian_nato", "hub_exit", "dialogue_first", "korea_turns")


@pytest.fixture(scope="module")
def comparison() -> sim.Comparison:
    return sim.compare(*SCENARIOS, replicates=40)


@pytest.fixture(scope="module")
def before_after() -> sim.Comparison:
    return sim.compare("asian_nato", replicates=20, sets=["Japan.trust_in_us=0.3"])


@pytest.fixture(scope="module")
def brief(comparison: sim.Comparison) -> ComparisonBrief:
    return sim.brief(comparison)


def count_words(text: str) -> int:
    return len(re.findall(r"\S*\w\S*", text))


def test_printed_brief_is_its_text(brief: ComparisonBrief) -> None:
    assert str(brief).startswith("# ")
    assert "ComparisonBrief(" not in str(brief)


def test_brief_shows_the_summary_in_order(before_after: sim.Comparison) -> None:
    brief = build_brief(StudyAnswer(before_after.material))
    assert brief.question == "Asian NATO: what is the effect of this change?"
    opening = [
        "2027 the United States offers",
        "Japan, trust in the US: 0.48 →",
        "The pact forms by 2035",
        "Willing at",
    ]
    for text, chart in ((brief.html(), "<figure>"), (brief.markdown("a.png"), "(<a.png>)")):
        positions = [text.index(part) for part in (*opening, chart, "Expected wars by 2045", "Limitations")]
        assert positions == sorted(positions)
        assert text.index("normally drawn from a range") > text.index(chart)
        assert "Assumed" not in text
    assert brief.markdown().count("The pact forms by") == 1
    assert brief.shown == "overview"


def test_brief_describes_a_policy_that_an_override_adds() -> None:
    study = sim.compare("status_quo", sets=["tariff=25"], replicates=3, until=2029)
    (changes,) = build_brief(StudyAnswer(study.material)).happens
    assert changes == "In 2027 the United States sets its tariffs on the region at 25% (5.5\N{EN DASH}15.3% in 2026)."


def test_brief_says_what_reverses_a_conclusion(before_after: sim.Comparison) -> None:
    results = before_after.material
    reversal = {"verdict": "reverses", "parameter": "parameters.provocation", "side": "below", "turning_point": 0.5}
    reversal |= {"sign": 1, "difference": 1, "ci_low": 0.9, "reversed_share": 0.3, "reversed_difference": -0.2}
    table = results.frame("reversals").query("outcome == 'crises.sum'").assign(**reversal)
    brief = build_brief(StudyAnswer(StudyResults(results.manifest, {**results.tables, "reversals": table})))
    assert "fewer crises if it is below about 0.5" in brief.parts["What would change the answer"][0]


@pytest.mark.release
def test_brief_of_several_scenarios_is_short_and_describes_each(brief: ComparisonBrief) -> None:
    assert len(brief.happens) == len(SCENARIOS)
    assert brief.words <= 510
    assert brief.shown == "ranking"
    assert len(brief.answer) == len(SCENARIOS)  # the leaders, and a line per non-baseline scenario


def test_brief_gives_the_year_of_its_data(brief: ComparisonBrief) -> None:
    assert brief.markdown().rstrip().endswith("Data as of 2026.")
    assert "Data as of 2026." in brief.html()


@pytest.mark.release
@pytest.mark.parametrize(
    ("scenarios", "overrides"),
    [
        (("asian_nato",), ()),
        (("pact_of_seven",), ()),
        (("taiwan_attacked_asian_nato",), ()),
        (("asian_nato_with_tariffs",), ("countries.JPN.hub_trust=0.4", "B:policies.tariffs.change=25")),
        (("asian_nato", "asian_nato_with_tariffs", "deepen_the_network", "us_retreat", "taiwan_attacked"), ()),
    ],
)
def test_brief_has_about_500_words_at_most_with_its_validation_record(
    scenarios: tuple[str, ...], overrides: tuple[str, ...]
) -> None:
    brief = sim.brief(sim.compare("status_quo", *scenarios, replicates=200, sets=overrides, workers=1))
    assert count_words(brief.markdown()) == brief.words <= 540
    assert describe_model_limitations() in brief.parts["Limitations"][0]
    assert (
        f"unclear in {load_validation_scores()['doubtful']} and worse in {load_validation_scores()['lost']}"
        in describe_model_limitations()
    )


def test_brief_states_its_limits(brief: ComparisonBrief) -> None:
    for text in (brief.markdown(), brief.html()):
        assert "not a forecast" in text
        assert "not reviewed by a subject expert" in text
        assert "Two rules were revised after this backtest was run" in text
        assert "The built-in estimate is 0.48; a 2025 poll found 0.15" in text


@pytest.mark.release
@pytest.mark.parametrize(
    ("baseline", "scenario", "until"),
    [("status_quo", "hub_exit", 2030), ("history_1951", "history_1951_pacific_pact", None)],
)
def test_japans_trust_is_mentioned_only_for_a_present_day_pact(baseline: str, scenario: str, until: int | None) -> None:
    assert "built-in estimate" not in sim.brief(sim.compare(baseline, scenario, replicates=5, until=until)).markdown()


def test_numbers_match_the_tables(before_after: sim.Comparison) -> None:
    before, after = before_after.levels("crises.sum")["mean"][list(before_after.scenarios)]
    text = build_brief(StudyAnswer(before_after.material)).markdown().replace("\N{MINUS SIGN}", "-")
    (numbers,) = re.findall(r"Crises by 2045 \| ([\d.]+) \| ([\d.]+) \| ([-+\d.]+)", text)
    assert [*map(float, numbers)] == pytest.approx([before, after, after - before], abs=0.051)


def test_outcomes_of_the_region_do_not_stand_under_the_heading_of_alignment(before_after: sim.Comparison) -> None:
    brief = build_brief(StudyAnswer(before_after.material))
    assert "Alignment" not in " ".join(brief.opening.outcomes.headers)
    assert "Crises by 2045" in [row[0] for row in brief.opening.outcomes.rows]
    assert len(brief.opening.countries.rows) == len(before_after.material.countries)


def test_documents_give_one_measure_of_conquest(before_after: sim.Comparison) -> None:
    results = before_after.material
    for text in (build_brief(StudyAnswer(results)).markdown(), format_study_summary_markdown(StudyAnswer(results))):
        assert "| Expected conquest of Taiwan by 2045" in text
        assert "Taiwan conquered" not in text
    rows = [row for row in tabulate_country(results, "TWN").rows if "conque" in row[0].lower()]
    (row,) = [row for row in build_brief(StudyAnswer(results)).opening.outcomes.rows if "Taiwan" in row[0]]
    assert rows == [["Expected conquest by 2045, %", *row[1:4]]]


@pytest.mark.release
def test_brief_outlines_a_long_scenario_and_the_report_describes_it(tmp_path: Path) -> None:
    tariffs = "".join(f"- {{type: tariff, start: {year}, rate: {year - 2007}}}\n" for year in range(2027, 2041))
    (tmp_path / "long.yaml").write_text(f"extends: status_quo\npolicies:\n{tariffs}", encoding="utf-8")
    brief = sim.brief(sim.compare("status_quo", tmp_path / "long.yaml", replicates=2, workers=1))
    for text in (brief.markdown(), brief.html()):
        assert "on the region at 22%. The full report describes 11 more changes." in text
    assert "33%" not in " ".join(brief.proposal)
    assert "33%" in " ".join(brief.opening.proposal)


def test_brief_states_its_change_once(before_after: sim.Comparison) -> None:
    text = re.sub(r"<[^>]*>", " ", build_brief(StudyAnswer(before_after.material)).html())
    assert text.count("Japan, trust in the US: 0.48 →") == 1
    assert text.count("Changed:") == 1


def test_user_text_is_escaped(tmp_path: Path) -> None:
    (tmp_path / "own.yaml").write_text(
        'extends: hub_exit\ntitle: "</title><b>*x*"\nquestion: "Is <i>this</i> *so*?"\n', encoding="utf-8"
    )
    study = sim.compare("status_quo", tmp_path / "own.yaml", replicates=5, until=2030)
    brief = sim.brief(study, tmp_path / "own.md")
    assert r"Is &lt;i>this&lt;/i> \*so\*?" in (tmp_path / "own.md").read_text(encoding="utf-8")
    assert (tmp_path / "own.png").read_bytes().startswith(b"\x89PNG")
    page = brief.html()
    assert "<i>this" not in page
    assert "&lt;i&gt;this" in page
    assert "<b>*x*" not in page


def test_study_that_is_not_a_comparison_is_rejected() -> None:
    with pytest.raises(sim.InputError, match=r"'run'.*compar"):
        sim.brief(sim.run("status_quo", replicates=3, until=2027))


def test_older_comparison_without_a_ranking_shows_postures(comparison: sim.Comparison) -> None:
    results = comparison.material
    tables = {name: table for name, table in results.tables.items() if name != "ranking"}
    brief = build_brief(StudyAnswer(StudyResults(results.manifest, tables)))
    assert brief.shown == "sides"
    assert "<svg" in brief.chart()
