"""Every output says what would reverse its conclusions."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

import sim
from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED, WHERE_FORMED
from sim.extras.web.first_screen import serialize_results
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.findings import build_findings
from sim.output.compare.answer.reversal_phrases import Conclusion, find_effect_rows
from sim.output.compare.answer.reversals import build_reversals
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.title import choose_country
from sim.output.compare.details.reversal_tables import tabulate_conclusions
from sim.output.compare.screen.screen import lay_out_findings
from sim.output.summary_file import format_study_summary_markdown
from sim.output.terminal import study_to_dict
from sim.studies.analysis.results import StudyResults

pytestmark = pytest.mark.slow

SHORT = "horizon.end=2032"
CRISES = ("crises.sum", "all")
PROVOCATION = "How easily China is provoked (provocation)"
REVERSAL = {
    "scenario": "asian_nato", "basis": IF_IMPOSED, "outcome": "crises.sum", "scope": "all", "difference": 1.0,
    "ci_low": 0.9, "ci_high": 1.1, "sign": 1, "verdict": "reverses", "parameter": "parameters.provocation",
    "unit": "ratio", "meaning": "",
    "side": "below", "turning_point": 0.5, "reversed_share": 0.3, "reversed_difference": -0.2,
    "other_parameters": "", "candidates": 300, "worlds": 1000,
}  # fmt: skip


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", sets=[SHORT], replicates=100, workers=1)


@pytest.fixture(scope="module")
def targeted() -> StudyResults:
    names = ("status_quo", "tariffs_rise", "grand_bargain", "korea_drawdown")
    return sim.compare(*names, sets=[SHORT], replicates=30, workers=1).material


@pytest.mark.parametrize(
    ("changes", "phrase"),
    [
        ({}, f"more crises ({PROVOCATION}: if below 0.5, fewer crises)"),
        ({"sign": -1, "side": "above"}, f"fewer crises ({PROVOCATION}: if above 0.5, more crises)"),
        ({"ci_low": -0.1}, f"{PROVOCATION}: if below 0.5, fewer crises; otherwise more crises"),
        (
            {"parameter": "countries.JPN.hub_trust"},
            "more crises (Japan, trust in the US (JPN.trust_in_us): if below 0.5, fewer crises)",
        ),
        ({"verdict": "holds"}, "more crises (holds across the sampled assumptions)"),
        ({"verdict": "undecided"}, f"more crises ({PROVOCATION}: if low, the sign is unclear)"),
        ({"verdict": "undecided", "parameter": ""}, "more crises (too few runs to tell if it holds)"),
        ({"verdict": "undecided", "candidates": 0}, "more crises (no assumption is sampled)"),
        (
            {"outcome": "posture.hedge.end", "scope": "VNM"},
            f"Vietnam hedges more often ({PROVOCATION}: if below 0.5, Vietnam hedges less often)",
        ),
    ],
)
def test_phrases(pact: sim.Comparison, changes: dict[str, Any], phrase: str) -> None:
    assert Conclusion(pact.material, {**REVERSAL, **changes}).phrase == phrase


@pytest.mark.parametrize(
    ("side", "point", "threshold"),
    [("below", 0.49, 0.4), ("above", 0.41, 0.5), ("below", 0.7, 0.7), ("below", 0.078, 0.07), ("above", 1.932, 1.94)],
)
def test_threshold_names_only_values_beyond_the_turning_point(
    pact: sim.Comparison, side: str, point: float, threshold: float
) -> None:
    """Provocation runs from 0 to 2, and no value is below 0 or above 2."""
    assert Conclusion(pact.material, {**REVERSAL, "side": side, "turning_point": point}).threshold == threshold


def test_table_of_conclusions_gives_every_assumption_in_words(pact: sim.Comparison) -> None:
    rows = [{**REVERSAL, "other_parameters": "parameters.home"}]
    results = replace(pact.material, tables={**pact.material.tables, "pact_reversals": rows})
    assert tabulate_conclusions(results, "asian_nato").rows[-1][-1] == (
        f"{PROVOCATION}: if below 0.5, fewer crises. Also decisive: Weight of domestic politics (home)"
    )


def test_differences_equal_those_of_the_runs_on_each_basis(pact: sim.Comparison) -> None:
    results = pact.material
    rows = {basis: find_effect_rows(results, "asian_nato", basis) for basis in (ALL_RUNS, WHERE_FORMED, IF_IMPOSED)}
    assert rows[ALL_RUNS][CRISES]["difference"] == pytest.approx(pact.difference("crises.sum").value)
    imposed = pact.table("pact_effects").set_index(["outcome", "scope"])["difference"]
    assert all(row["difference"] == pytest.approx(imposed[key]) for key, row in rows[IF_IMPOSED].items())

    final = pact.table("theatre").query("year == 2032 and scenario == 'asian_nato'").set_index("replicate")
    formed = final.index[final["pact_in_force"] > 0]
    trust = pact.table("countries").groupby(["scenario", "replicate"], observed=True)["trust"].mean()
    row = rows[WHERE_FORMED]["trust.mean", "all"]
    assert row["worlds"] == len(formed)
    assert row["difference"] == pytest.approx((trust["asian_nato"] - trust["status_quo"])[formed].mean(), abs=1e-6)


def test_reversal_appears_in_every_text(pact: sim.Comparison) -> None:
    results = replace(pact.material, tables={**pact.material.tables, "pact_reversals": [REVERSAL]})
    sentence = (
        "If all join, effects can reverse. "
        "How easily China is provoked (range 0 to 2): fewer crises if it is below about 0.5."
    )
    assert build_summary(results).reversal_sentence == sentence
    assert sentence in format_study_summary_markdown(StudyAnswer(results))
    assert f"{PROVOCATION}: if below 0.5, fewer crises" in format_study_summary_markdown(StudyAnswer(results))
    assert study_to_dict(StudyAnswer(results))["pact_reversals"] == [REVERSAL]


def set_all_join(results: StudyResults, reversal: dict[str, Any], margin: float = 0.1) -> StudyResults:
    """Return results in which the only clear effects of joining are on clashes and, with a small margin, on crises."""
    effects = {"flashpoint_deterrence.mean": (0.48, 0.03, 0.01), "crises.sum": (9.4, 1.0, margin)}
    rows = []
    for row in results.rows("pact_effects"):
        level, size, error = effects.get(row["outcome"], (0.1, 0.1, 0.2))
        levels = {"without": level, "in_force": level + size, "difference": size}
        rows.append({**row, **levels, "ci_low": size - error, "ci_high": size + error})
    return replace(results, tables={**results.tables, "pact_effects": rows, "pact_reversals": [REVERSAL | reversal]})


def read_findings(results: StudyResults) -> str:
    summary = build_summary(results)
    return " ".join(line.text for line in lay_out_findings(summary, build_findings(results, summary)))


def test_screen_summary_and_page_say_what_the_pact_would_change(pact: sim.Comparison) -> None:
    results = set_all_join(pact.material, {"turning_point": 0.4})
    text = (
        "If all join, defenders win more clashes (48.0% → 51.0%), but there are more crises to 2032 (9.4 → 10.4). "
        "Crises would be fewer instead if China were less than half as easily provoked."
    )
    assert text in read_findings(results)
    assert read_findings(results).count("instead") == 1
    assert text in format_study_summary_markdown(StudyAnswer(results)).partition("\n## ")[0]
    assert serialize_results(results, build_summary(results))["allJoin"] == text


@pytest.mark.parametrize(
    ("reversal", "condition"),
    [
        ({"turning_point": 0.5}, "China were less than 60% as easily provoked"),
        ({"turning_point": 0.46}, "China were less than half as easily provoked"),  # 57.5% of 0.8, so not 60%
        ({"turning_point": 0.3}, "China were less than 30% as easily provoked"),  # 37.5%, so not 40%
        ({"turning_point": 0.9}, ""),  # crises rise at the central value, 0.8
        ({"parameter": "parameters.pact_anger", "side": "above", "turning_point": 0.3}, ""),
        ({"verdict": "holds"}, ""),
        ({"sign": -1}, ""),
    ],
)
def test_reversal_of_crises_is_that_of_the_study(
    pact: sim.Comparison, reversal: dict[str, Any], condition: str
) -> None:
    _, sentence = build_summary(set_all_join(pact.material, reversal)).all_join
    assert sentence == (f"Crises would be fewer instead if {condition}." if condition else "")


def test_label_of_another_assumption_stands_before_its_reversal(pact: sim.Comparison) -> None:
    reversal = {"parameter": "parameters.pact_anger", "side": "above"}
    _, sentence = build_summary(set_all_join(pact.material, reversal)).all_join
    label, _, clause = sentence.partition(": ")
    assert label.startswith("Provocation caused by a pact")
    assert clause == "fewer crises if it is above about 0.5."


def test_unclear_or_zero_effect_is_not_said_to_reverse(pact: sim.Comparison) -> None:
    screen = read_findings(set_all_join(pact.material, {}, margin=2))
    assert "If all join, defenders win more clashes (48.0% → 51.0%)." in screen
    assert "instead" not in screen
    assert "can reverse" not in build_summary(set_all_join(pact.material, {"difference": 0.01})).reversal_sentence


def test_reversals_are_grouped_by_assumption_and_the_most_common_lead(pact: sim.Comparison) -> None:
    rows = [
        {**REVERSAL, "other_parameters": "parameters.pact_anger"},
        {**REVERSAL, "outcome": "expected_wars.sum", "turning_point": 0.3},
        {**REVERSAL, "outcome": "effort.mean", "parameter": "parameters.home", "side": "above", "reversed_share": 0.4},
        {**REVERSAL, "outcome": "nuclear.end", "parameter": "parameters.heed", "reversed_difference": -0.001},
    ]
    results = replace(pact.material, tables={**pact.material.tables, "pact_reversals": rows})
    summary = build_summary(results)
    reversals, _ = build_reversals(results, summary.scenario, summary.reversal_basis, summary.outcomes)
    assert [(found.assumption.name, found.outcomes, found.side, found.turning_point) for found in reversals] == [
        ("home", ("effort.mean",), "above", "0.5"),
        ("provocation", ("crises.sum", "expected_wars.sum"), "below", "0.3 to 0.5"),
    ]
    assert summary.reversal_sentence.endswith("Also decisive: “Provocation caused by a pact”.")


def test_assumption_that_reverses_at_both_ends_is_named_once(pact: sim.Comparison) -> None:
    rows = [REVERSAL, {**REVERSAL, "outcome": "expected_wars.sum", "side": "above", "turning_point": 1.5}]
    summary = build_summary(replace(pact.material, tables={**pact.material.tables, "pact_reversals": rows}))
    assert summary.reversal_sentence.endswith(
        "How easily China is provoked (range 0 to 2): fewer crises if it is below about 0.5; "
        "fewer wars if it is above about 1.5."
    )


def test_two_pacts_are_compared_by_their_members(pact: sim.Comparison) -> None:
    """Both pacts are certain, so their chances do not show that one has a fourth member."""
    assert build_summary(pact.material).find_row("members.end") is None
    study = sim.compare("asian_nato", "pact_with_korea", sets=["pact.in_force=true"], until=2028, replicates=4)
    row = build_summary(study.material).find_row("members.end")
    assert (row.label, row.level_text, row.changes[ALL_RUNS].text) == ("Pact members in 2028", "3.00", "+1.00")
    assert find_effect_rows(study.material, "pact_with_korea")["members.end", "all"]["sign"] == 1


def test_python_gives_every_basis(pact: sim.Comparison) -> None:
    conclusions = pact.conclusions()
    assert set(conclusions.index.get_level_values("basis")) == {ALL_RUNS, WHERE_FORMED, IF_IMPOSED}
    assert conclusions.loc[(IF_IMPOSED, "flashpoint_deterrence.mean", "all"), "conclusion"].startswith("defenders")


def test_python_gives_every_stored_row_although_the_text_omits_counted_wars(pact: sim.Comparison) -> None:
    conclusions = pact.conclusions()
    for name in ("reversals", "pact_reversals"):
        stored = pact.table(name).set_index(["basis", "outcome", "scope"])["difference"]
        assert "wars.sum" in stored.index.get_level_values("outcome")
        assert conclusions.loc[stored.index, "difference"].to_list() == stored.to_list()

    labels = [row[0] for row in tabulate_conclusions(pact.material, "asian_nato").rows]
    assert "Expected wars by 2032" in labels
    assert "Wars by 2032" not in labels


def test_study_without_the_tables_has_no_conclusions(pact: sim.Comparison) -> None:
    tables = {name: table for name, table in pact.material.tables.items() if not name.endswith("reversals")}
    results = replace(pact.material, tables=tables)
    assert not find_effect_rows(results, "asian_nato")
    assert not tabulate_conclusions(results, "asian_nato").rows
    assert not build_summary(results).reversal_sentence


def test_few_runs_support_no_verdict(targeted: StudyResults) -> None:
    assert {row["verdict"] for row in targeted.rows("reversals")} == {"undecided", "no_effect"}
    assert build_summary(targeted, "grand_bargain").reversal_sentence.endswith("more runs might.")


@pytest.mark.release
def test_reversal_in_a_simulation_lies_where_fixed_values_give_opposite_effects() -> None:
    """A pact in force deters, but it also provokes China. With little provocation, it therefore prevents crises."""
    pact = {"name": "pact", "extends": "asian_nato", "policies": [{"id": "pact", "in_force": True}]}
    study = sim.compare("status_quo", pact, until=2035, replicates=1000, workers=1)
    row = find_effect_rows(study.material, "pact")["crises.sum", "all"]
    assert (row["verdict"], row["parameter"], row["side"]) == ("reverses", "parameters.provocation", "below")

    for provocation, sign in ((row["turning_point"] / 3, -1), (row["turning_point"] + 0.4, 1)):
        sets = {"provocation": provocation}
        fixed = sim.compare("status_quo", pact, sets=sets, until=2035, replicates=200, workers=1)
        assert sign * fixed.difference("crises").value > 0


def test_country_that_moves_most_is_suggested(targeted: StudyResults) -> None:
    assert choose_country(targeted, build_summary(targeted)) == ("KOR", None)
