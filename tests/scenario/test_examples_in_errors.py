"""An error in the structure of a scenario file ends with a valid example, and so does any error in a policy."""

import re
import textwrap

import pytest

import sim
from sim.policy.builtin import BUILTIN_TYPES
from sim.policy.plugins import load_plugins
from sim.scenario.files.examples import EXAMPLES

LAST_LINE = "For a complete file to edit: pactsim new mine.yaml"


@pytest.fixture
def load(tmp_path):
    def load_text(text, sets=()):
        path = tmp_path / "guess.yaml"
        path.write_text(text, encoding="utf-8")
        return sim.load_scenario(path, sets=sets)

    return load_text


@pytest.fixture
def read_error(load):
    def read(text, sets=()):
        with pytest.raises(sim.InputError) as error:
            load(text, sets)
        return str(error.value)

    return read


@pytest.mark.parametrize("text", [*EXAMPLES.values(), "\n".join(EXAMPLES.values())])
def test_example_loads_without_a_note(load, text):
    assert not load(text).notes


def test_example_of_each_policy_type_loads(load):
    for policy_class in BUILTIN_TYPES:
        assert isinstance(load(f"policies:\n  - {policy_class.example}").policies[0], policy_class)


@pytest.mark.parametrize(
    ("text", "beginning"),
    [
        ("policies: {tariffs: 0.25}", "policies:\n  - {type: tariff"),
        ("policies: [tariff]", "policies:\n  - {type: tariff"),
        ("policies: [{tariffs: 0.25}, {pact: true}]", "policies:\n  - {type: tariff"),
        ("policies: [{type: sanction_everyone}]", "policies:\n  - {type: tariff"),
        ("us_policy: {formal_pact: true}", "policies:\n  - {type: tariff"),
        ("countries: [{name: Japan}]", "countries:\n  Japan: {"),
        ("countries: {Japan: 0.3}", "countries:\n  Japan: {"),
        ("agents: [Japan]", "countries:\n  Japan: {"),
        ("experiment: one\npolicies: 3", "title: "),
        ("- tariff", "title: "),
    ],
)
def test_error_ends_with_an_example_that_loads(load, read_error, text, beginning):
    _, example, last_line = read_error(text).split("\n\n")
    assert example.startswith(beginning)
    assert last_line == LAST_LINE
    load(example)


@pytest.mark.parametrize(
    ("text", "sets"),
    [("replicates: -1", []), ("countries: {Japan: {trust_in_us: 7}}", []), ("seed: 1", ["experiment=one"])],
)
def test_wrong_value_or_option_gets_no_example(read_error, text, sets):
    assert len(read_error(text, sets).splitlines()) == 1


TROOP_HINTS = [
    "Meaning of 'change' (-1 to 10, relative): relative change in troops (-0.5: half of them leave)",
    "A valid policy: {type: troop_change, start: 2028, change: -50%, countries: [KOR]}",
]
TROOPS = {"policies": [{"type": "troop_change", "change": -18500}]}


@pytest.mark.parametrize(
    "route",
    [
        lambda load: load("policies: [{type: troop_change, change: -18500}]"),
        lambda load: load("seed: 1", ["troop_change.change=-18500"]),
        lambda _: sim.load_scenario(TROOPS),
        lambda _: sim.sweep("status_quo", vary={"troop_change.change": [-0.5, -18500]}),
    ],
    ids=["file", "set", "python", "sweep"],
)
def test_wrong_number_in_a_policy_gets_its_unit_and_an_example(load, route):
    with pytest.raises(sim.InputError) as error:
        route(load)
    assert [line.strip() for line in str(error.value).splitlines()[1:]] == TROOP_HINTS


def test_page_gets_the_hints_on_the_line_of_the_problem():
    (line,) = sim.answer({"scenario": TROOPS})["problems"]
    assert line.split(" \N{EM DASH} ")[1:] == TROOP_HINTS


@pytest.mark.parametrize(
    ("entry", "text"),
    [
        ("type: government, countries: [PHL], orientation: china", "-1 to China, +1 to the US"),
        ("type: set_parameter, parameter: Japan.trust_in_us, value: high", "(0 to 1, probability)"),
        ("type: decision, country: JPN, posture: friend", "choose from accommodate, hedge, network, ally, pact"),
        ("type: formal_pact", "A valid policy: {type: formal_pact,"),
        ("type: tarif", "A valid policy: {type: tariff,"),
        ("type: tariff, rate: 25, when: alignmnt < 0", "A valid policy: {type: tariff,"),
        ("type: decision, country: JPN, sign: true", "A valid policy: {type: decision,"),
    ],
)
def test_error_in_a_policy_shows_what_is_permitted(read_error, entry, text):
    assert read_error(f"policies: [{{{entry}}}]").count(text) == 1


def test_each_type_gets_one_example(read_error):
    text = read_error("policies: [{type: tariff, rate: x, end: x}, {type: commitment, change: x}]")
    assert re.findall(r"A valid policy: {type: (\w+)", text) == ["tariff", "commitment"]


@pytest.mark.parametrize(
    ("entry", "fields"),
    [
        # An empty field stands for a conflict between fields.
        ("type: formal_pact, invitees: [USA, JPN, AUS], duty: total", ["invitees", "invited[0]", "duty"]),
        ("type: formal_pact, invitees: [allies]", ["invitees"]),
        ("type: formal_pact, invited: [JPN, AUS], quorum: 5, effort: 70", ["", "effort"]),
        ("type: formal_pact, invited: [JPN, AUS], quorum: 5, led: false, command: us", ["", ""]),
        ("type: formal_pact, invited: [alies], quorum: 3", ["invited[0]"]),
        ("type: tariff, rate: high, start: 2060, when: alignmnt < 0", ["rate", "start", "when"]),
        ("type: tariff, rate: high, change: 5", ["", "rate"]),
        ("type: tariff, rate: 25, start: soon, when: 2030", ["start", "when"]),
        ("type: decision, country: JPN, posture: friend", ["posture"]),
        ("type: decision, country: JPN, sign: true, when: alignmnt < 0", ["sign", "when"]),
    ],
)
def test_all_problems_of_a_policy_and_no_others_are_reported_at_once(load, entry, fields):
    with pytest.raises(sim.InputError) as error:
        load(f"policies: [{{{entry}}}]")
    assert [problem.path.partition(".")[2] for problem in error.value.problems] == fields


def test_percentage_is_not_told_to_add_its_sign(read_error):
    assert "add the sign" in read_error("policies: [{type: troop_change, change: -50}]")
    assert "add the sign" not in read_error("policies: [{type: troop_change, change: -200%}]")


@pytest.mark.parametrize(
    ("text", "hint"),
    [
        ("steps: 20", "2026 to 2045, write horizon: 2045"),
        ("n_steps: 10", "2026 to 2035, write horizon: 2035"),
        ("step: 20", "2026 to 2045, write horizon: 2045"),
        ("countries: [Japan, India]", "write 'include'"),
    ],
)
def test_guess_gets_a_hint(read_error, text, hint):
    assert hint in read_error(text)


@pytest.mark.parametrize("value", ["-0.3%", "-30", "0"])
def test_plain_percentage_gets_no_note(load, value):
    assert not load(f"countries: {{Japan: {{working_age_change: {value}}}}}").notes


def test_addition_to_a_misspelt_field_is_not_told_to_replace_the_list():
    with pytest.raises(sim.InputError) as error:
        sim.load_scenario("asian_nato", ["pact.invitees+=India"])
    assert [problem.nearest for problem in error.value.problems] == ["invited"]


@pytest.mark.parametrize("key", ["cls", "_fields_set"])
def test_unknown_key_is_reported_whatever_its_name(read_error, key):
    assert key in read_error(f"extends: status_quo\npolicies: [{{type: tariff, start: 2027, change: 5, {key}: 1}}]")


def test_hook_of_a_custom_policy_sees_only_valid_values(read_error, isolated_plugins, tmp_path):
    plugin = """
        from typing import ClassVar, Literal
        from pydantic import Field
        from sim.policy import Policy

        class Summit(Policy):
            "A summit."
            example: ClassVar[str] = "{type: summit, start: 2028, calm: 0.3}"
            type: Literal["summit"]
            calm: float = Field(ge=0, le=1)

            def model_post_init(self, context):
                self._keep = 1 - self.calm

            def apply(self, levers, grid):
                levers.coercion *= self._keep
    """
    (tmp_path / "summit.py").write_text(textwrap.dedent(plugin), encoding="utf-8")
    load_plugins([tmp_path / "summit.py"])
    assert "3 is out of range" in read_error("extends: status_quo\npolicies: [{type: summit, start: 2028, calm: 3}]")
