"""The Python in a message does what the message says when it is pasted."""

from __future__ import annotations

import re
import textwrap
from pathlib import Path

import mesa
import numpy as np
import pytest

import sim
from sim.cli import main
from sim.common.schema.outcomes.catalogue import get_custom_outcomes
from sim.extras.web.endpoint import _format_assumptions_as_overrides
from sim.model.country import CountryRules
from sim.policy.plugins import load_plugins
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.studies.explanation.drift import DriftAttribution
from sim.studies.explanation.gain_causes import CAUSES

SHORT = {"horizon.end": 2028}
QUICK = {"runs": 2, "until": 2028, "workers": 1}

pytestmark = pytest.mark.usefixtures("without_summaries")


def find_advice(pattern, function, *arguments, **options):
    """Return the parts of a call's error that a pattern captures."""
    with pytest.raises((sim.InputError, sim.RunFailed, AttributeError, RuntimeError, TypeError, ValueError)) as caught:
        function(*arguments, **options)
    match = re.search(pattern, str(caught.value))
    assert match, caught.value
    return match.groups()


def read_keywords(text):
    return eval(f"dict({text})")


def make_model(scenario="status_quo", **arguments):
    return sim.PactModel(scenario, world=0, **SHORT, **arguments)


def read_last_year(model, column, country="JPN"):
    model.run_model()
    return getattr(model.country(country), column)


class Hedging(sim.Country):
    def choose(self):
        return "hedge"


# --- Arguments ---


def test_overrides_set_their_number():
    examples = find_advice(r'such as ({"tariff": 25}), .* such as (\["tariff=25"\])', sim.load_scenario, "hub_exit", 3)
    for example in examples:
        assert sim.load_scenario("status_quo", eval(example)).policies[0].rate == 25


@pytest.mark.parametrize("example", ['`{"Japan.trust_in_us": 0.4}`', '`["Japan.trust_in_us=0.4"]`'])
def test_overrides_in_the_help_set_their_number(example):
    assert example in " ".join(sim.compare.__doc__.split())
    scenario = sim.load_scenario("status_quo", eval(example.strip("`")))
    assert get_numeric_scenario_setting(scenario, "countries.JPN.hub_trust") == 0.4


def test_override_selects_countries():
    (example,) = find_advice(r"to select countries, use (.*)", sim.run, "status_quo", countries=["JPN", "KOR"])
    scenario = sim.load_scenario("status_quo", **read_keywords(example.replace("...", '"JPN", "KOR"')))
    assert list(scenario.include) == ["JPN", "KOR"]


def test_assumption_of_a_request_is_accepted():
    (problem,) = sim.answer({"scenario": "status_quo", "assume": 3})["problems"]
    assert "such as {countries.JPN.trust_in_us: 0.2}" in problem
    (override,) = _format_assumptions_as_overrides({"countries.JPN.trust_in_us": 0.2})
    assert get_numeric_scenario_setting(sim.load_scenario("status_quo", [override]), "countries.JPN.hub_trust") == 0.2


@pytest.mark.slow
def test_range_of_a_sweep_gives_its_points():
    (example,) = find_advice(r'such as (vary={"tariff": "0:50"})', sim.sweep, "status_quo")
    find_advice(r'a range such as "0:50"', sim.sweep, "status_quo", vary={"tariff": object()})
    points = sim.sweep("status_quo", **read_keywords(example), **QUICK).table("points")
    assert points.iloc[:, -1].tolist() == [0, 10, 20, 30, 40, 50]


@pytest.mark.slow
def test_calls_compare_scenarios_or_rules():
    def paste(call):
        return eval(f"{call.removesuffix(')')}, **QUICK)", globals() | {"MyRule": Hedging})

    (call,) = find_advice(r"pass a rule as in (.*)", sim.compare, "status_quo", Hedging)
    study = paste(call)
    last_year = study.table("countries").query("year == 2028 and country == 'JPN'")
    assert last_year["posture"].tolist() == ["ally", "ally", "hedge", "hedge"]

    scenarios, rules = find_advice(r"call (sim.compare\(.*?\)); .*, (sim.compare\(.*\))", sim.compare, study)
    assert rules.replace("MyRule", "Hedging") == call
    compared = paste(scenarios)
    assert list(compared.scenarios) == ["status_quo", "asian_nato"]

    (call,) = find_advice(r"belongs to an explanation: (.*)", compared.figure, "why")
    assert eval(call, {"sim": sim, "study": compared}).axes


@pytest.fixture
def ideas(tmp_path, monkeypatch):
    """Work beside a folder of two scenarios, and return a pattern for them."""
    monkeypatch.chdir(tmp_path)
    Path("my ideas").mkdir()
    for name, change in (("low", 10), ("high", 30)):
        text = f"extends: status_quo\npolicies: [{{type: tariff, change: {change}}}]"
        Path(f"my ideas/{name}.yaml").write_text(text, encoding="utf-8")
    return "my ideas/*.yaml"


@pytest.mark.slow
def test_call_simulates_every_scenario_of_a_pattern(ideas):
    (call,) = find_advice(r"to simulate them, call (sim.compare\(.*)\)", sim.run, ideas)
    assert sorted(eval(f"{call}, **QUICK)").scenarios) == ["high", "low", "status_quo"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("function", "scenarios"),
    [("run", ["status_quo"]), ("compare", ["status_quo", "my ideas/*.yaml"])],
)
def test_call_repeats_a_study_with_a_custom_rule(ideas, capsys, function, scenarios):
    study = getattr(sim, function)(*scenarios, country=Hedging, **QUICK)
    assert main(["run", "--from", str(study.to_folder(figures=False))]) == 2
    call = re.search(r"repeat it from Python: (.*\))", " ".join(capsys.readouterr().err.split()))[1]
    repeated = eval(call.replace("...", "*scenarios, **QUICK"))
    assert repeated.table("countries").equals(study.table("countries"))
    assert set(repeated.table("countries").query("year == 2028 and country == 'JPN'")["posture"]) == {"hedge"}


def test_argument_keeps_the_seed_of_a_scenario(tmp_path, caplog):
    scenario = tmp_path / "mine.yaml"
    scenario.write_text("extends: status_quo\nseed: 5", encoding="utf-8")
    sim.PactModel(scenario)
    argument = re.search(r"pass (\S+) to keep it", caplog.text)[1]
    assert sim.PactModel(scenario, **read_keywords(argument)).seed == 5


@pytest.mark.slow
def test_scenario_in_a_list_is_not_taken_apart():
    scenario = sim.load_scenario("status_quo", SHORT)
    options = {"max_steps": 1, "display_progress": False}
    (example,) = find_advice(r"in a list: (.*)", mesa.batch_run, sim.PactModel, {"scenario": scenario}, **options)
    rows = mesa.batch_run(sim.PactModel, eval(f"{{{example}}}", {"value": scenario}), **options)
    assert {row["RunId"] for row in rows} == {0}


# --- Assignments ---


@pytest.mark.parametrize(
    ("owner", "name", "words", "path", "number"),
    [
        ("model", "tariff", {"RATE": "25"}, "policies.0.rate", 25),
        ("JPN", "tariff", {"COUNTRY": "Japan", "RATE": "25"}, "policies.0.rate", 25),
        ("model", "horizon", {"YEAR": "2030"}, "horizon.end", 2030),
        ("model", "heed", {"VALUE": "2"}, "parameters.heed", 2),
        ("model", "hazard", {"FLASHPOINT": "korea", "VALUE": "0.2"}, "flashpoints.korea.hazard", 0.2),
    ],
)
def test_override_in_place_of_an_assignment_sets_its_number(owner, name, words, path, number):
    model = make_model()
    target = model if owner == "model" else model.country(owner)
    (example,) = find_advice(r"pass (sets=.*) when creating", setattr, target, name, 1)
    example = re.sub("[A-Z]{4,}", lambda match: words[match[0]], example)
    assert get_numeric_scenario_setting(sim.load_scenario("status_quo", **read_keywords(example)), path) == number


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mistrust", "tie"])
def test_path_of_a_pair_of_countries_sets_its_number(name):
    (path,) = find_advice(r"set (\S+) when creating", setattr, make_model().country("Japan"), name, 1)
    path = path.replace("OTHER", "KOR")
    assert get_numeric_scenario_setting(sim.load_scenario("status_quo", {path: 0.9}), path) == 0.9


@pytest.mark.parametrize(
    ("computed", "example", "value", "sign"),
    [
        ("deterrence", "effort", 10, 1),
        ("deterrence", "hub_troops", 0, -1),
        ("alignment", "posture", "hedge", -1),
        ("alignment", "hub_trust", 0.05, -1),
        ("cooperation", "hub_trust", 0.05, -1),
        ("side", "posture", "hedge", -1),
        ("nuclear", "armed", True, 1),
        ("forces", "effort", 10, 1),
        ("forces", "defence_effort", 10, 1),
        ("wish", "defence_effort", 10, 1),
        ("workforce", "working_age_change", -50, -1),
        ("productivity", "growth_per_worker", 5, 1),
        ("hub_forces", "hub_troops", 0, -1),
        ("challenger_forces", "distance_challenger", 9000, -1),
        ("exports_challenger", "export_share_challenger", 50, 1),
        ("exports_hub", "export_share_hub", 50, 1),
    ],
)
def test_assignment_moves_the_computed_value(unchanged, computed, example, value, sign):
    model = make_model()
    japan = model.country("Japan")
    find_advice(f"`{example}`", setattr, japan, computed, 1)
    setattr(japan, example, value)
    assert np.sign(float(read_last_year(model, computed)) - float(getattr(unchanged, computed))) == sign


@pytest.mark.parametrize(
    ("name", "example", "value", "column", "sign"),
    [
        ("added_age", "median_age", 70, "median_age", 1),
        ("challenger_share", "export_share_challenger", 50, "exports_challenger", 1),
        ("reputation", "trust", 0.05, "trust", -1),
        ("troops", "hub_troops", 0, "hub_forces", -1),
        ("defence_spending", "defence_effort", 10, "effort", 1),
        ("population", "working_age_change", -50, "workforce", -1),
        ("trade", "trade_dependence", 50, "exports_challenger", 1),
        ("trade", "trade_dependence_us", 50, "exports_hub", 1),
    ],
)
def test_assignment_in_place_of_another_moves_its_column(unchanged, name, example, value, column, sign):
    model = make_model()
    find_advice(f"`{example}`", setattr, model.country("Japan"), name, 1)
    setattr(model.country("Japan"), example, value)
    assert np.sign(read_last_year(model, column) - getattr(unchanged, column)) == sign


def test_every_state_that_is_offered_can_be_assigned():
    values = {"trust": 0.1, "effort": 5, "alarm": 0.9, "government": -0.5, "armed": True, "breach": 0.5}
    values |= {"posture": "hedge", "treaty": False, "fallen": True}
    japan = make_model().country("Japan")
    (names,) = find_advice(r"assign a parameter or one of (.*?)\.", setattr, japan, "sanction", 1)
    assert set(names.split(", ")) == set(values)
    for name, value in values.items():
        setattr(japan, name, value)
        assert getattr(japan, name) == value


def test_assignment_in_place_of_a_removal_conquers_the_country():
    model = make_model()
    (statement,) = find_advice(r"assign `(fallen = True)`", model.country("Japan").remove)
    exec(f"model.country('Japan').{statement}")
    assert read_last_year(model, "posture") == "conquered"


@pytest.mark.slow
def test_assignment_in_place_of_a_class_attribute_sets_the_parameter():
    (target,) = find_advice(r"assign `(self.\w+)` in", make_model, country=define_rule("hub_troops = 0"))
    for method in ("__init__(self, *args): super().__init__(*args);", "step(self):"):
        assert read_last_year(make_model(country=define_rule(f"def {method} {target} = 7")), "hub_troops") == 7


def test_calls_double_the_output(unchanged):
    model = make_model()
    japan = model.country("Japan")
    for call in find_advice(r"call (set_parameter\(.*?\)) and (set_parameter\(.*?\))", setattr, japan, "output", 1):
        eval(f"japan.{call}", {"japan": japan, "value": 2 * japan.get_parameter(call.split('"')[1])})
    assert read_last_year(model, "output") == pytest.approx(2 * unchanged.output, rel=0.02)


def test_trust_moves_deterrence(unchanged):
    """It has no fixed direction, because a country that trusts less arms more."""
    model = make_model()
    find_advice("`trust`", setattr, model.country("Japan"), "deterrence", 1)
    model.country("Japan").trust = 0.05
    assert read_last_year(model, "deterrence") != unchanged.deterrence


@pytest.fixture(scope="module")
def unchanged():
    """Japan at the end of a run without any assignment."""
    model = make_model()
    model.run_model()
    return model.country("Japan")


def test_call_changes_the_output(unchanged):
    model = make_model()
    japan = model.country("Japan")
    (call,) = find_advice(r'call (set_parameter\("gdp", value\))', setattr, japan, "gdp", 1)
    eval(f"japan.{call}", {"japan": japan, "value": 2 * japan.get_parameter("gdp")})
    assert read_last_year(model, "gdp") == pytest.approx(2 * unchanged.gdp, rel=0.02)


def test_spellings_of_a_percentage_give_their_numbers():
    def assign(value):
        japan = make_model().country("Japan")
        japan.defence_effort = value
        return japan.defence_effort

    spellings = find_advice(r"assign (\S+) for .*, or (.*)", assign, 0.02)
    assert [assign(eval(spelling)) for spelling in spellings] == [2, 0.02]


def test_treaty_lets_a_country_be_an_ally():
    model = make_model()
    india = model.country("India")
    (statement,) = find_advice(r"assign `(treaty = True)` first", setattr, india, "posture", "ally")
    exec(f"india.{statement}")
    india.posture = "ally"
    model.step()
    assert india.treaty


# --- Rules and plugins ---


def define_rule(body):
    namespace = {"sim": sim}
    exec(f"class Worried(sim.Country):\n{textwrap.indent(body, '    ')}", namespace)
    return namespace["Worried"]


@pytest.mark.slow
def test_records_and_their_initial_value_give_a_column():
    def run(body):
        return sim.run("status_quo", country=define_rule(body), **QUICK)

    (records,) = find_advice(r'such as ({"worry": "how worried the country is"})', run, "records = ['worry']")
    (value,) = find_advice(r"initial value, such as `(.*)` in class Worried", run, f"records = {records}")
    assert set(run(f"records = {records}\n{value}").table("countries")["worry"]) == {0}


@pytest.mark.slow
def test_stacked_mean_keeps_a_rule_fast(caplog):
    rule = "import numpy as np\ndef step(self): self.alarm = self.np.mean(%s, axis=0)"
    sim.run("status_quo", country=define_rule(rule % "[self.trust, self.alarm]"), **QUICK)
    assert "as in np.mean([a, b]) without np.stack" in caplog.text
    caplog.clear()
    sim.run("status_quo", country=define_rule(rule % "self.np.stack([self.trust, self.alarm])"), **QUICK)
    assert caplog.text == ""


def test_edited_rule_that_reads_a_condition_can_be_explained(factory, monkeypatch):
    see = CountryRules.see

    def explain_drift(value):
        def see_less(self):
            view = see(self)
            return view.replace(credibility=view.credibility * eval(value, {"self": self, "view": view}))

        monkeypatch.setattr(CountryRules, "see", see_less)
        (batch,) = factory("tariffs_rise").build_models(range(2))
        attribution = DriftAttribution(batch, ["JPN"])
        attribution.step()
        attribution.step()
        return attribution.alignment_parts

    (example,) = find_advice(
        r"`self.trust`; read a condition, such as `(view.credibility)`", explain_drift, "self.trust"
    )
    assert explain_drift(example)[CAUSES.index("other")] == pytest.approx(0, abs=1e-9)


@pytest.fixture
def load_plugin(tmp_path, isolated_plugins):
    def load(text):
        file = tmp_path / f"plugin{len(list(tmp_path.glob('*.py')))}.py"
        file.write_text(
            f"from typing import ClassVar, Literal\nimport sim\nfrom sim.policy import Policy\n{text}", "utf-8"
        )
        load_plugins([file])

    return load


def test_lines_of_a_policy_type_complete_it(load_plugin):
    policy = 'class Summit(Policy):\n    "A summit."\n    def apply(self, levers, grid): pass\n'
    for pattern in (r"needs a field `(.*?)`", r"needs an example: `(example: .*)`"):
        (line,) = find_advice(pattern, load_plugin, policy)
        policy += f"    {line}\n"
    load_plugin(policy)
    assert sim.load_scenario({"policies": [{"type": "name", "start": 2027}]}).policies[0].type == "name"


def test_names_of_an_outcome_are_accepted(load_plugin):
    outcome = 'outcome = sim.Outcome("%s", "Worry", "share", "countries", "trust", "%s", "mean")'
    for name in find_advice(r"as in (worry.mean) or (worry.end)", load_plugin, outcome % ("worry", "end")):
        load_plugin(outcome % (name, name.partition(".")[2]))
    assert list(get_custom_outcomes()) == ["worry.mean", "worry.end"]


def test_value_for_reference_gets_no_advice_that_is_refused():
    (reason,) = find_advice(r"`hub_tariff` (.*?)\.", setattr, make_model().country("Japan"), "hub_tariff", 5)
    assert reason == "is only for reference, and the model does not read it"
