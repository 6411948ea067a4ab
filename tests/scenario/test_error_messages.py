"""Mistakes in scenarios: every one at once, each with its place and the nearest name or what to write instead."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.names.country_resolvers import build_scenario_resolver

Write = Callable[[str, str], Path]
Refusal = Callable[..., list[str]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "place", "names"),
    [
        ("titel: x", "1:1: titel", "'title'"),
        ("title: 3", "1:8: title", "text"),
        ("countries: {JPNN: {}}", "1:13: countries.JPNN", "'JPN'"),
        ("countries: {Austrailia: {hub_trust: 0.4}}", "1:13: countries.Austrailia", "'Australia'"),
        ("countries: {NO: {}}", "1:13: countries.NOR", "'like'"),
        ("countries: {JPN: {us_trust: 0.4}}", "1:19: countries.JPN.us_trust", "'trust_in_us'"),
        ("countries: {JPN: {trust_us: 0.4}}", "1:19: countries.JPN.trust_us", "'trust_in_us'"),
        ("countries: {JPN: {export_share_us: 4}}", "1:19: countries.JPN.export_share_us", "'trade_dependence_us'"),
        ("countries: {JPN: {exports_china: 4}}", "1:19: countries.JPN.exports_china", "'trade_dependence'"),
        ("countries: {JPN: {us_tariff: 4}}", "1:19: countries.JPN.us_tariff", "a tariff is a policy"),
        ("countries: {JPN: {hub_trust: 1.5}}", "1:30: countries.JPN.hub_trust", "at most 1"),
        ("countries: {JPN: {hub_trust: '0.4'}}", "1:30: countries.JPN.hub_trust", "a number"),
        ("countries: {JPN: {hub_trust: .nan}}", "1:30: countries.JPN.hub_trust", "finite"),
        ("countries: {JPN: {hub_trust: }}", "1:30: countries.JPN.hub_trust", "a number"),
        ("countries: [JPN]", "1:12: countries", "a mapping"),
        ("countries: {JPN: {posture: aly}}", "1:28: countries.JPN.posture", "'ally'"),
        ("powers: {USB: {}}", "1:10: powers.USB", "'USA'"),
        ("institutions: {quadd: {depth: 0.3}}", "1:16: institutions.quadd", "'quad'"),
        ("flashpoints: {korea: {hazard: -1}}", "1:31: flashpoints.korea.hazard", "at least 0"),
        ("postures: {ally: {dutty: 1}}", "1:19: postures.ally.dutty", "'duty'"),
        ("postures: {quiet: {afer: hedge}}", "1:12: postures.quiet", "'after'"),
        ("parameters: {trust_los: 1}", "1:14: parameters.trust_los", "'trust_loss'"),
        ("horizon: {start: 2030, end: 2030}", "1:1: horizon", "2030"),
        ("horizon: {start: 2030.5}", "1:18: horizon.start", "whole number"),
        ("step: 0.3", "1:7: step", "0.25"),
        ("seed: 4294967296", "1:7: seed", "4,294,967,295"),
        ("include: [JPN, KRO]", "1:16: include[1]", "'KOR'"),
        ("include: [Japan, Philipines]", "1:18: include[1]", "'Philippines'"),
        ("include: []", "1:10: include", "at least 1"),
        ("include: [JPN]\ndrop: [JPN]", "2:7: drop", "removes all countries"),
        ("add: [BRN]\ndrop: [JPN, BRN]", "2:13: drop[1]", "BRN"),
        ("name: [a, b]", "1:7: name", "text"),
        ("policies: [3]", "1:12: policies[0]", "a mapping"),
        ("policies: [{start: 2027}]", "1:12: policies[0]", "'type'"),
        ("policies: [{type: tarif, start: 2027}]", "1:12: policies[0]", "'tariff'"),
        ("policies: [{type: summit, start: 2027}]", "1:12: policies[0]", "--levers"),
        ("policies: [{type: tariff, start: 2027}]", "1:12: policies[0]", "'change'"),
        ("policies: [{type: tariff, start: 2027, change: 1, rate: 25}]", "1:12: policies[0]", "'rate'"),
        ("policies: [{type: tariff, start: 2027, rate: 25, coverage: 0.3}]", "1:12: policies[0]", "'coverage'"),
        ("policies: [{type: tariff, start: 2027, chance: 1, change: 1}]", "1:40: policies[0].chance", "'change'"),
        ("policies: [{type: tariff, start: 2027, change: 1, countries: [JPN, KOE]}]",
         "1:68: policies[0].countries[1]", "'KOR'"),
        ("policies: [{type: tariff, start: 2027, change: 1, exempt: {pactt: 1}}]",
         "1:60: policies[0].exempt.pactt", "'pact'"),
        ("policies: [{type: tariff, start: soon, change: 1}]", "1:34: policies[0].start", "YYYY-MM-DD, not 'soon'"),
        ("policies: [{type: tariff, start: 1.5.2027, change: 1}]", "1:34: policies[0].start", "write 2027-05-01"),
        ("policies: [{type: tariff, start: '2027', change: 1}]", "1:34: policies[0].start", "write 2027, without"),
        ("policies: [{type: tariff, begin: 2027, change: 1}]", "1:27: policies[0].begin", "'start'"),
        ("policies: [{type: tariff, start: 2027, change: 5 Prozent}]", "1:48: policies[0].change", "'5 Prozent'"),
        ("policies: [{type: tariff, start: 2027, change: 1, countries: 'AUS, JPN'}]",
         "1:62: policies[0].countries", "write [AUS, JPN]"),
        ("policies: tariff", "1:11: policies", "a list, not 'tariff'"),
        ("hub_trust: 0.3", "1:1: hub_trust", "write countries: {all: {trust_in_us: 0.3}}"),
        ("policies: [{type: tariff, start: 2046, change: 1}]", "1:34: policies[0].start", "2026 to 2045"),
        ("policies: [{type: tariff, start: 2020, end: 2025-12-31, change: 1}]",
         "1:45: policies[0].end", "2026 to 2045"),
        ("extends: nowhere", "1:10: extends", "'nowhere'"),
        ("extends: ./nowhere.yaml", "1:10: extends", "'./nowhere.yaml'"),
        ("extends: " + "x" * 5000, "1:10: extends", "name or path"),
        ('extends: "a\\0b"', "1:10: extends", "name or path"),
        ("extends: {a: b}", "1:10: extends", "name or the path"),
        ("extends: [status_quo, [asian_nato]]", "1:23: extends", "name or the path"),
        ("extends: [history_1970, asian_nato]", "1:10: extends", "different years"),
        ("extends: [us_retreat, asian_nto]\npolicies: [{id: pact, quorum: 2}]", "1:23: extends", "'asian_nato'"),
        ("edition: 1951\ninclude: [AUS, SGP]",
         "2:16: include[1]", "SGP is not in the edition of 1951: a British colony"),
        ("edition: 1951\ncountries: {MYS: {gdp: 4}}", "2:13: countries.MYS", "MYS is not in the edition of 1951"),
        ("edition: 1991", "1:10: edition", "1951, 1970, 1990"),
        ("edition: 1990\nhorizon: {start: 1995}", "2:18: horizon.start", "1990"),
        # what only follows from a mistake is not reported beside it
        ("countries: {PAK: {gdp: 4}}\nadd: [PAK]\npolicies: [{type: formal_pact, start: 2027, invited: [PAK, JPN]}]",
         "1:13: countries.PAK", "'like'"),
        ("policies: [{type: war, start: 2030, flashpoint: [korea]}]", "1:37: policies[0].flashpoint", "'flashpoints'"),
        ("include: JPN\ndrop: [JPN]", "1:10: include", "a list"),
        ("edition: 1991\npolicies: [{type: dialogue, start: 1995, end: 1999, strength: 0.2}]\nevents: {1995: talks}",
         "1:10: edition", "'1990'"),
        ("extends: nato_1950\npolicies: [{id: pact, quorum: 2}, {id: aid, remove: true}]\nhorizon: {end: 1955}\n"
         "countries: {POL: {hub_trust: 0.2}}\nadd: [POL]", "1:10: extends", "'nato_1955'"),
        # what people write who have not read the guide
        ("deterrence: 4", "1:1: deterrence", "write parameters: {deterrence: 4}"),
        ("deterence: 4", "1:1: deterence", "write parameters: {deterrence: 4}"),
        ("JPN: {hub_trust: 0.4}", "1:1: JPN", "write countries: {JPN: VALUE}"),
        ("start: 2030", "1:1: start", "give a policy its 'start'"),
        ("years: 2026-2030", "1:1: years", "write horizon: YEAR"),
        ("horizon: 2026-2030", "1:10: horizon", "{start: 2026, end: 2045}"),
        ("countries: {JPN: {hub_trust: 0,4}}", "1:32: countries.JPN.4", "write 0.4"),
        ("replicates: 3.5", "1:13: replicates", "a whole number"),
        ("seed: 3\nreplicates:20\ntitle: T", "2:1", "space is missing after the colon; write replicates: 20"),
        ("title:My own idea\nseed: 3", "1:1", "write title: My ..."),
        ("horizon:\n  start:2026\n  end: 2040", "2:3", "write start: 2026"),
        ("horizon:\n  end:2040", "2:3: horizon", "write end: 2040"),
        ("policies:\n  - type:tariff\n    start: 2027", "2:5", "write type: tariff"),
        ("policies:\n  -type: tariff", "1:1: policies", "space is missing after the dash"),
        ("countries: {JPN: {hub_trust:0.4}}", "1:19: countries.JPN.hub_trust:0.4", "write hub_trust: 0.4"),
        ("seed:20", "1:1", "write seed: 20"),
        ("countries: {JPN: {gdp: '4,000'}}", "1:24: countries.JPN.gdp", "write 4000, or 4.000"),
        ("countries: {JPN: {hub_trust: '12,5 %'}}", "1:30: countries.JPN.hub_trust", "write 0.125"),
        ("flashpoints: {korea: {hazard: 10 %}}", "1:31: flashpoints.korea.hazard", "per year, not %"),
        ("policies: [{type: tariff, start: 2027, change: 15 %}]", "1:48: policies[0].change", "write 15 points"),
        ("countries: {JPN: {hub_trust: '0,4'}}", "1:30: countries.JPN.hub_trust", "write 0.4"),
    ],
)  # fmt: skip
def test_a_mistake_is_answered_with_its_place_and_advice(
    write: Write, refusal: Refusal, text: str, place: str, names: str
) -> None:
    (problem,) = refusal(write("bad.yaml", text + "\n"))
    assert problem.startswith(f"bad.yaml:{place}: ")
    assert names in problem


def test_all_problems_come_at_once_and_in_order(write: Write, refusal: Refusal) -> None:
    write("base.yaml", "countries: {JPN: {hub_trust: 2}}\n")
    path = write(
        "bad.yaml",
        "extends: base\n"
        "titel: x\n"
        "policies:\n"
        "  - {type: tariff, start: 2027, end: 2026, strenght: 15}\n"
        "  - {type: minilateral, start: 2027, members: [JPN, KORR], depth: 2}\n",
    )
    problems = refusal(path, "countries.KOR.gpd=1", "policies.zz.change=3", "a.b", "seed=-1")
    assert [": ".join(problem.split(": ")[:2]) for problem in problems] == [
        "--set a.b: must have the form path=value, such as Japan.trust_in_us=0.4",
        "--set countries.KOR.gpd=1: countries.KOR.gpd",
        "--set policies.zz.change=3: policies",
        "--set seed=-1: seed",
        "bad.yaml:2:1: titel",
        "bad.yaml:4:5: policies[0]",
        "bad.yaml:4:38: policies[0].end",
        "bad.yaml:4:44: policies[0].strenght",
        "bad.yaml:5:53: policies[1].members[1]",
        "bad.yaml:5:67: policies[1].depth",
        "base.yaml:1:30: countries.JPN.hub_trust",
    ]


def test_a_child_is_checked_even_when_its_parent_is_unreadable(write: Write, refusal: Refusal) -> None:
    write("base.yaml", "a: [\n")
    problems = refusal(write("child.yaml", "extends: base\nseed: x\n"))
    assert [problem.split(": ")[0] for problem in problems] == ["base.yaml:2:1", "child.yaml:2:7"]


@pytest.mark.parametrize("names", [["a"], ["a", "b", "c"]])
def test_a_circle_of_extends_is_refused(write: Write, refusal: Refusal, names: list[str]) -> None:
    for name, parent in zip(names, [*names[1:], names[0]], strict=True):
        write(f"{name}.yaml", f"extends: {parent}\n")
    (problem,) = refusal("a.yaml")
    assert problem.startswith(f"{names[-1]}.yaml:1:10: extends: ")
    assert " -> ".join([*names, names[0]]) in problem


@pytest.mark.parametrize(
    ("entry", "place", "names"),
    [
        ("{id: steal, remove: true}", "3:5: policies[0]", "'steel'"),
        ("{id: steel, remove: NO}", "3:25: policies[0].remove", "true"),
        ("{id: steel, remove: true, change: 3}", "3:5: policies[0]", "'remove: true'"),
        ("{id: steel, type: dialogue, start: 2027, strength: 0}\n  - {id: steel, remove: true}", "4:5", "'steel'"),
        ("{id: steal, strength: 0.3}", "3:5: policies[0]", "'steel'"),
        ("{id: steel, strenght: 0.3}", "3:17: policies[0].strenght", "'strength'"),
    ],
)
def test_ids_and_removals_are_checked(write: Write, refusal: Refusal, entry: str, place: str, names: str) -> None:
    write("base.yaml", "policies: [{id: steel, type: dialogue, start: 2027, strength: 0.1}]\n")
    problem = refusal(write("child.yaml", f"extends: base\npolicies:\n  - {entry}\n"))[0]
    assert problem.startswith(f"child.yaml:{place}: ")
    assert names in problem


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("countrie.JPN.hub_trust=0.4", "'countries'"),
        ("countries.JPN.hub_trust=NO", "countries.JPN.hub_trust: must be a number"),
        ("countries.JPN.hub_trust=", "is empty"),
        ("countries..hub_trust=1", "path=value"),
        ("=1", "path=value"),
        ("extends=other", "cannot be set"),
        ("title.x=3", "title.x"),
        ("horizon.end=2020", "horizon: must end (2020)"),
        ("policies.steal.change=1", "'steel'"),
        ("policies.7.change=1", "the policies are policies.steel.change (2027)"),
        ("policies.steel.chance=1", "policies[0].chance"),
        ("seed=[1", "not valid YAML"),
        (".".join("a" * 5000) + "=1", "path=value"),
        ("title=\udc80", "UTF-8"),
        ("seed=&a [*a]", "alias"),
    ],
)
def test_a_wrong_override_is_answered_with_its_own_text(write: Write, refusal: Refusal, text: str, names: str) -> None:
    path = write("a.yaml", "title: t\npolicies: [{id: steel, type: tariff, start: 2027, change: 1}]\n")
    (problem,) = refusal(path, text)
    assert problem.startswith(f"--set {text}: ")
    assert names in problem


def test_a_policy_is_changed_in_the_scenarios_that_have_it(evidence: Evidence) -> None:
    change = "policies.pact.in_force=true"
    plain, pact = load_and_harmonise_scenarios(["status_quo", "asian_nato"], [change], evidence)
    assert plain == load_scenario("status_quo", (), evidence)
    assert pact == load_scenario("asian_nato", [change], evidence)
    (note,) = describe_scenario_warnings([plain, pact], evidence)
    assert "status_quo" in note
    assert change in note
    for names in (["status_quo"], ["status_quo", "us_retreat"]):
        with pytest.raises(InputError) as refused:
            load_and_harmonise_scenarios(names, [change], evidence)
        assert str(refused.value).startswith(f"--set {change}: ")


def test_no_policy_is_missed_in_a_scenario_that_is_wrong(write: Write, evidence: Evidence) -> None:
    write("wrong.yaml", "extends: asian_nato\nhotizon: {end: 2030}\n")
    with pytest.raises(InputError) as refused:
        load_and_harmonise_scenarios(["status_quo", "wrong.yaml"], ["policies.pact.quorum=2"], evidence)
    assert [problem.path for problem in refused.value.problems] == ["hotizon"]


def test_a_power_is_no_country_that_chooses(evidence: Evidence) -> None:
    scenario = load_scenario("asian_nato", (), evidence)
    for name in ("CHN", "china"):
        with pytest.raises(InputError, match=r"China is a power .*AUS, IDN"):
            build_scenario_resolver(scenario).resolve_country(name, "COUNTRY")
