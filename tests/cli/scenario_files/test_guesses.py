"""What new users write at their first guess means what the documented spelling means, on every route."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, ClassVar, Literal

import pytest

import sim
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.extras.web.endpoint import answer_explorer_request
from sim.policy import Policy
from sim.policy.builtin import register_policies
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.templates import build_scenario_json_schema

GUESSED = """\
name: Wary Japan, 2030!
extends: status_quo
until: 2030
countries:
  Japan: {trust: 30%}
country_table: [[country, trust], [Korea, 0.4]]
policies:
  - {type: pact, members: [Japan, AUS]}
  - {type: set_parameter, parameter: India.trust, value: 20%}
"""
DOCUMENTED = """\
name: wary_japan_2030
title: Wary Japan, 2030!
extends: status_quo
horizon: 2030
countries:
  Japan: {trust_in_us: 30%}
country_table: [[country, trust_in_us], [Korea, 0.4]]
policies:
  - {type: formal_pact, invited: [Japan, AUS]}
  - {type: set_parameter, parameter: India.trust_in_us, value: 20%}
"""
TINY: dict[str, Any] = {"replicates": 2, "workers": 1}


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(text: str, name: str = "mine.yaml") -> str:
    Path(name).write_text(text, encoding="utf-8")
    return name


def test_file_is_stored_in_the_documented_spelling() -> None:
    assert load_scenario(write(GUESSED)).resolved() == load_scenario(write(DOCUMENTED)).resolved()


@pytest.mark.slow
def test_page_opens_a_file_of_guesses() -> None:
    guessed, documented = (
        answer_explorer_request({"scenario": text, "fileName": "mine.yaml", "worlds": 2})
        for text in (GUESSED, DOCUMENTED)
    )
    assert guessed["file"] == documented["file"]
    assert guessed["file"]["title"] == "Wary Japan, 2030!"


@pytest.mark.parametrize(
    ("content", "name", "title"),
    [
        ({"name": "US/Japan pact"}, "us_japan_pact", "US/Japan pact"),
        ({"name": "My idea", "title": "Mine"}, "my_idea", "Mine"),
        ({"name": "???"}, "scenario", "???"),
        ({"name": "My.Idea-2"}, "My.Idea-2", "My.Idea-2"),
        ({"name": "भारत"}, "भारत", "भारत"),
    ],
)
def test_only_an_invalid_name_becomes_the_title(content: dict[str, str], name: str, title: str) -> None:
    scenario = sim.load_scenario({"extends": write("extends: status_quo\n"), **content})
    assert (scenario.name, scenario.title) == (name, title)


def test_list_of_scenarios_shows_the_name_as_the_title() -> None:
    Path("scenarios").mkdir()
    write("name: My idea\n", "scenarios/mine.yaml")
    assert [entry.title for entry in list_scenarios() if entry.name == "mine"] == ["My idea"]


@pytest.mark.parametrize(
    ("base", "guessed", "documented"),
    [
        ("us_retreat", "until=2027", "horizon=2027"),
        ("status_quo", "Japan.trust=0.3", "Japan.trust_in_us=0.3"),
        ("status_quo", "allies.trust-=0.1", "allies.trust_in_us-=0.1"),
        ("status_quo", "countries.JPN.trust=30%", "Japan.trust_in_us=0.3"),
        ("status_quo", "countries.JPN={trust: 0.3}", "Japan.trust_in_us=0.3"),
        ("asian_nato", "members+=Korea", "pact.invited+=Korea"),
        ("asian_nato", "pact.members+=Korea", "pact.invited+=Korea"),
        ("asian_nato", "policies.pact.members=[JPN,AUS,KOR]", "pact.invited=[JPN,AUS,KOR]"),
        ("status_quo", "formal_pact.members=[JPN,AUS]", "formal_pact.invited=[JPN,AUS]"),
        ("status_quo", "pact.members=[JPN,AUS]", "policies.pact={type: formal_pact, invited: [JPN,AUS]}"),
        ("status_quo", "policies=[{type: pact, members: [JPN,AUS]}]", "formal_pact.invited=[JPN,AUS]"),
    ],
)
def test_override_means_the_documented_one(base: str, guessed: str, documented: str) -> None:
    assert load_scenario(base, [guessed]) == load_scenario(base, [documented]) != load_scenario(base)


@pytest.mark.slow
def test_last_year_reaches_both_sides_of_a_change(run_cli: Any) -> None:
    sets = ("--set", "until=2028", "--set", "Japan.trust=0.3")
    result = run_cli("compare", "status_quo", *sets, "--runs=2", "--no-figures", "--workers=1")
    assert "2026-2028" in result.out
    assert "trust in the US: 0.48 → 0.30" in result.out


@pytest.mark.slow
@pytest.mark.release
def test_sweep_varies_guessed_paths() -> None:
    def tabulate(trust: str, until: str, pact: str, invited: str) -> Any:
        base = {"name": "My pact", "extends": "status_quo", "policies": [{"type": pact, invited: ["JPN", "AUS"]}]}
        levers = {
            f"Japan.{trust}": [0.2, 0.7],
            until: [2028, 2029],
            f"pact.{invited}": [["JPN", "AUS"], ["JPN", "PHL"]],
        }
        return sim.run_sweep(write(json.dumps({"base": base, "levers": levers})), **TINY).to_frame()

    guessed = tabulate("trust", "until", "pact", "members")
    assert len(guessed) >= 8
    assert guessed.equals(tabulate("trust_in_us", "horizon", "formal_pact", "invited"))


@pytest.mark.slow
def test_sweep_offers_a_pact_to_a_scenario_without_one() -> None:
    sweep = sim.sweep("status_quo", vary={"pact.members": [["JPN", "AUS"], ["JPN", "PHL"]]}, until=2027, **TINY)
    assert sweep.to_frame()["pact.invited"].nunique() == 2


def test_members_of_one_scenario_are_not_the_invitees_of_another(evidence: Evidence) -> None:
    ties = {"extends": "status_quo", "policies": [{"type": "minilateral", "members": ["JPN", "KOR"], "depth": 0.2}]}
    pact, changed = load_and_harmonise_scenarios(["asian_nato", ties], ["members=[IND,JPN,PHL]"], evidence)
    assert pact.policies == load_scenario("asian_nato").policies
    assert changed.resolved()["policies"][0]["members"] == ["IND", "JPN", "PHL"]


def test_child_overrides_its_parent_in_either_spelling() -> None:
    write("extends: asian_nato\nhorizon: 2040\ncountries: {JPN: {trust_in_us: 0.2}}\n", "parent.yaml")
    text = "extends: parent\nuntil: 2035\ncountries: {Japan: {trust: 0.3}}\n"
    child = load_scenario(write(text + "policies: [{id: pact, members: [JPN, KOR, AUS]}]\n"))
    assert (child.end, child.countries["JPN"]) == (2035, {"hub_trust": 0.3})
    assert set(child.resolved()["policies"][0]["invited"]) == {"JPN", "KOR", "AUS"}


@pytest.mark.parametrize(
    ("lines", "error"),
    [
        ("horizon: 2030\nuntil: 2035", r"mine.yaml:3:.*until: is the same setting as horizon in mine.yaml:2"),
        ("countries:\n  JPN:\n    trust: 0.3\n    trust_in_us: 0.3", r"mine.yaml:4:.*same setting as trust_in_us"),
        ("policies:\n  - {type: pact, invited: [JPN], members: [AUS]}", r"mine.yaml:3:.*same setting as invited"),
        ("countries:\n  JPN: {trust: 7}", r"mine.yaml:3:.*countries.JPN.trust: "),
        ("until: 1700", r"mine.yaml:2:.*until"),
        ("policies:\n  - {type: pact, members: [JPN, Narnia]}", r"mine.yaml:3:.*unknown country 'Narnia'"),
        ("policies:\n  - {type: tariff, rate: 9, members: [JPN]}", r"mine.yaml:3:.*members: unknown key"),
        ("policies:\n  - {type: tariff, rate: 9, until: 2030}", r"mine.yaml:3:.*until: unknown key"),
        ("powers:\n  USA: {trust: 0.3}", r"mine.yaml:3:.*trust: unknown key"),
    ],
)
def test_error_keeps_its_file_and_line(lines: str, error: str) -> None:
    with pytest.raises(InputError, match=error):
        load_scenario(write(f"extends: status_quo\n{lines}\n"))


@pytest.mark.parametrize("parent", ["asian_nato", "own.yaml"])
def test_pact_without_an_id_edits_the_inherited_one(parent: str) -> None:
    write("extends: status_quo\npolicies: [{type: formal_pact, invited: [JPN, AUS, PHL], duty: 0.5}]\n", "own.yaml")
    child = load_scenario(write(f"extends: {parent}\npolicies:\n  - {{type: pact, quorum: 2}}\n"))
    assert child.policies == load_scenario(parent, ["pact.quorum=2"]).policies
    assert not child.notes

    grandchild = load_scenario({"extends": "mine.yaml", "policies": [{"type": "formal_pact", "start": 2030}]})
    assert grandchild.policies == load_scenario(parent, ["pact.quorum=2", "pact.start=2030"]).policies


def test_pact_in_place_of_a_removed_one_is_no_edit() -> None:
    pact = {"type": "formal_pact", "invited": ["JPN", "KOR"]}
    removal = {"id": "pact", "remove": True}
    write(json.dumps({"extends": "asian_nato", "policies": [pact]}))
    for content in ({"extends": "asian_nato", "policies": [pact, removal]}, {"extends": "mine", "policies": [removal]}):
        scenario = load_scenario(content)
        assert scenario.policies[-1] == load_scenario({"policies": [pact]}).policies[0]
        assert scenario.notes == ()


@pytest.mark.parametrize(
    "content",
    [
        {"extends": "asian_nato", "policies": [{"type": "pact", "id": "other", "members": ["JPN", "KOR"]}]},
        {"extends": "asian_nato", "policies": [{"type": "pact", "members": ["JPN", "KOR"]}] * 2},
        {"extends": ["asian_nato", "mine"]},
    ],
)
def test_other_second_pacts_are_still_refused(content: dict[str, Any]) -> None:
    write("policies: [{type: formal_pact, invited: [JPN, KOR]}]\n")
    with pytest.raises(InputError, match="pact"):
        load_scenario(content)


@pytest.mark.usefixtures("isolated_plugins")
def test_own_policy_type_and_fields_come_first() -> None:
    class OwnPact(Policy):
        """A pledge."""

        example: ClassVar[str] = "{type: pact, members: 2}"
        type: Literal["pact"]
        members: int
        until: int = 0

        def apply(self, levers: Any, grid: Any) -> None:
            levers.trust_shock[grid.first(self.span)] += 0.01 * self.until

    register_policies({"pact": OwnPact})
    scenario = load_scenario(
        {"until": 2030, "policies": [{"type": "pact", "members": 2}]}, ["until=7", "pact.members=3"]
    )
    (policy,) = scenario.policies
    assert (scenario.end, type(policy), policy.members, policy.until) == (2030, OwnPact, 3, 7)


def test_fields_of_other_built_in_types_keep_their_meaning() -> None:
    ties = {"id": "pact", "type": "minilateral", "members": ["JPN", "KOR"], "depth": 0.2}
    arms = {"id": "japan", "type": "arms_and_technology", "countries": ["JPN"], "change": 0.1}
    scenario = load_scenario({"policies": [ties, arms]}, ["pact.members=[AUS,JPN]", "japan.trust=-0.5"])
    stored = scenario.resolved()
    assert (stored["policies"][0]["members"], stored["policies"][1]["trust"]) == (["AUS", "JPN"], -0.5)
    assert scenario.countries == {}


@pytest.mark.parametrize(
    ("guess", "meant"),
    [
        ("trade_deal", "did you mean 'trade_access'"),
        ("sanctions", "related types are coercion and embargo"),
        ("alliance", "related types are formal_pact and minilateral"),
        ("withdraw_troops", "related types are troop_change and hub_exit"),
        ("xylophone", "`pactsim levers` lists the types"),
    ],
)
def test_unknown_type_is_looked_up_in_the_descriptions(guess: str, meant: str, run_cli: Any) -> None:
    assert meant in " ".join(run_cli("check", write(f"policies: [{{type: {guess}}}]\n")).err.split())
    assert meant in " ".join(run_cli("levers", guess).err.split())


@pytest.mark.slow
def test_json_schema_has_both_spellings() -> None:
    schema = build_scenario_json_schema()
    keys, pact = schema["properties"], schema["$defs"]["FormalPact"]
    assert keys["until"] == keys["horizon"]
    assert "pattern" not in json.dumps(keys["name"])
    assert pact["properties"]["type"]["const"] == "formal_pact"
    assert schema["$defs"]["GuessedPact"]["properties"] == pact["properties"] | {"type": {"const": "pact"}}
    assert {"$ref": "#/$defs/GuessedPact"} in keys["policies"]["items"]["anyOf"]
    assert pact["properties"]["members"] == pact["properties"]["invited"]
    assert pact["required"] == ["type"]
    assert {"trust", "trust_in_us"} <= schema["$defs"]["CountryOverride"]["properties"].keys()


@pytest.mark.parametrize(("step", "per_year"), [("1/12", 12), ("0.0833", 12), ("0.333", 3), ("0.08333333", 12)])
def test_step_may_be_a_fraction_or_rounded(step: str, per_year: int) -> None:
    assert load_scenario(write(f"step: {step}\n")).step == 1 / per_year
    assert load_scenario("status_quo", [f"step={step}"]).step == 1 / per_year


@pytest.mark.parametrize("step", ["0.08", "0.999", "1/0", "2/5", "1/5000"])
def test_other_steps_are_refused(step: str) -> None:
    with pytest.raises(InputError, match=r"mine.yaml:1:.*step"):
        load_scenario(write(f"step: {step}\n"))


def test_column_may_have_the_name_that_screens_give_spending() -> None:
    scenario = load_scenario({"country_table": [["country", "Defence spending (% of GDP)"], ["Japan", 3]]})
    assert scenario.countries["JPN"] == {"defence_effort": 3}


@pytest.mark.parametrize(("column", "unit"), [("US 2024 Exports", "% of exports"), ("Population", "(years)")])
def test_column_on_the_same_topic_is_no_suggestion(column: str, unit: str) -> None:
    with pytest.raises(InputError) as error:
        load_scenario({"country_table": [["country", column], ["Japan", 3]]})
    assert "did you mean" not in str(error.value)
    assert unit in str(error.value)


@pytest.mark.parametrize(
    ("words", "advice"),
    [
        (("story", "Asian NATO"), "use: pactsim run asian_nato --runs 1"),
        (("story", "America leaves Asia"), "use: pactsim run hub_exit --runs 1"),
        (("run", "America leaves Asia"), "did you mean 'hub_exit'"),
        (("new", "copy.yaml", "--copy", "america leaves asia"), "did you mean 'hub_exit'"),
    ],
)
def test_title_leads_to_its_scenario(words: tuple[str, ...], advice: str, run_cli: Any) -> None:
    result = run_cli(*words)
    assert result.code == 2
    assert advice in " ".join(result.err.split())


@pytest.mark.slow
@pytest.mark.release
def test_report_with_a_japanese_title_has_no_warnings(run_cli: Any, recwarn: pytest.WarningsRecorder) -> None:
    file = write("title: 日本の関税\nextends: status_quo\nuntil: 2028\npolicies: [{type: tariff, rate: 30%}]\n")
    assert run_cli("compare", "status_quo", file, "--runs=2", "--no-figures", "--workers=1").code == 0
    assert run_cli("report", "latest").code == 0
    assert "日本の関税</text>" in Path("report.html").read_text(encoding="utf-8")
    assert [str(warning.message) for warning in recwarn if "Glyph" in str(warning.message)] == []


@pytest.mark.slow
def test_study_points_to_the_function_that_explains_it() -> None:
    with pytest.raises(AttributeError, match=r"call sim\.explain\(study, \.\.\.\)$"):
        sim.run("status_quo", until=2027, **TINY).explain("Japan")
