"""Test that variants of one scenario are named after the overrides that distinguish them."""

from __future__ import annotations

import pytest

from sim.evidence.loader import Evidence
from sim.scenario.comparison.study import load_and_harmonise_scenarios


def names(given: list[object], sets: list[str], evidence: Evidence) -> list[tuple[str, str]]:
    return [(scenario.name, scenario.title) for scenario in load_and_harmonise_scenarios(given, sets, evidence)]  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("scenario", "change", "name", "title"),
    [
        ("status_quo", "countries.PHL.hub_trust=0.2", "PHL_hub_trust_0.2", "Philippines' trust in the US 0.2"),
        ("status_quo", "powers.CHN.growth_per_worker=2", "CHN_growth_per_worker_2", "China's growth per worker 2"),
        ("status_quo", "Japan.defence_effort=3", "JPN_defence_effort_3", "Japan's defence spending 3"),
        (
            "status_quo",
            "policies.doubt={type: set_parameter, start: 2030, "
            "parameter: countries.JPN.hub_trust, value: 0.3, years: 5}",
            "doubt",
            "Japan's trust in the US 0.3 by 2035",
        ),
        ("asian_nato", "policies.pact.quorum=2", "pact_quorum_2", "pact quorum 2"),
        (
            "asian_nato",
            "policies.pact.invited=[AUS, JPN, KOR]",
            "pact_invited_AUS_JPN_KOR",
            "pact invited AUS, JPN, KOR",
        ),
        (
            "asian_nato",
            "policies.tokyo={type: decision, start: 2027, country: JPN, sign: false}",
            "tokyo",
            "Japan refuses the pact on offer",
        ),
        ("status_quo", "countries.Pakistan={like: Indonesia, near: India}", "PAK", "Pakistan takes part"),
    ],
)
def test_a_variant_is_named_by_its_change(
    scenario: str, change: str, name: str, title: str, evidence: Evidence
) -> None:
    common = "parameters.deterrence=4"
    (first, plain), (second, changed) = names([scenario, scenario], [common, f"B:{change}"], evidence)
    assert (first, second) == (scenario, f"{scenario}_{name}")
    assert changed == f"{plain}, {title}"


def test_variants_never_share_a_name(evidence: Evidence) -> None:
    several = [f"{letter}:countries.JPN.hub_trust={value}" for letter, value in (("B", 0.2), ("C", 0.4))]
    assert len(set(names(["status_quo"] * 3, several, evidence))) == 3
    many = [f"{letter}:countries.{code}.hub_trust=0.{d}" for letter, d in (("A", 1), ("B", 2)) for code in MANY]
    assert [name for name, _ in names(["status_quo"] * 2, many, evidence)] == [
        "status_quo_3_changes",
        "status_quo_3_changes_2",
    ]


MANY = ("AUS", "JPN", "KOR")


def test_variant_labels_are_short_and_distinct(evidence: Evidence) -> None:
    sets = [
        "B:countries.JPN.hub_trust=20 %",
        "C:countries.PHL.export_share_challenger=20.25",
        "D:policies.pact.quorum=2",
        "E:policies.pact.invited=[AUS, JPN, KOR]",
    ]
    labels = [scenario.label for scenario in load_and_harmonise_scenarios(["asian_nato"] * 5, sets, evidence)]
    assert labels[1:] == [
        "JPN trust in the US 0.2",
        "…exports to China 20.25%",
        "Pact quorum 2",
        "…invited AUS, JPN, KOR",
    ]
    assert all(len(label or "") <= 24 for label in labels)


def test_unnamed_mappings_are_named_by_title_or_number(evidence: Evidence) -> None:
    trust = [{"extends": "status_quo", "countries": {"JPN": {"hub_trust": value}}} for value in (0.2, 0.3, 0.4, 0.5)]
    titles = ["Low trust", "Low trust", "믿음", None]
    given = [{**mapping, "title": title} for mapping, title in zip(trust, titles, strict=True)]
    assert [name for name, _ in names(given, [], evidence)] == ["low_trust", "low_trust_2", "믿음", "scenario"]
    assert names(given[:1], [], evidence) == [("scenario", "Low trust")]
