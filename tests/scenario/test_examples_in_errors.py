"""An error in the structure of a scenario file ends with a valid example."""

import pytest

import sim
from sim.policy.builtin import BUILTIN_TYPES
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
        ("policies: [{type: tariff}]", "policies:\n  - {type: tariff"),
        ("policies: [{type: formal_pact}]", "policies:\n  - {type: formal_pact"),
        ("extends: asian_nato\npolicies: [{type: embargo}]", "policies:\n  - {type: embargo"),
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


@pytest.mark.parametrize(
    ("text", "hint"),
    [
        ("steps: 20", "2026 to 2045, write horizon: 2045"),
        ("n_steps: 10", "2026 to 2035, write horizon: 2035"),
        ("step: 20", "2026 to 2045, write horizon: 2045"),
        ("name: Tariff shock", "write 'title'"),
        ("countries: [Japan, India]", "write 'include'"),
    ],
)
def test_guess_gets_a_hint(read_error, text, hint):
    assert hint in read_error(text)


@pytest.mark.parametrize(
    ("text", "sets"),
    [
        ("countries: {Japan: {working_age_change: -0.3}}", []),
        ("seed: 1", ["India.working_age_change=-0.3"]),
        ("seed: 1", ["Japan.working_age_change+=-0.3"]),
    ],
)
def test_negative_fraction_gets_the_note_on_units(load, text, sets):
    (note,) = load(text, sets).notes
    assert "write -30 for -30" in note


@pytest.mark.parametrize("value", ["-0.3%", "-30", "0"])
def test_plain_percentage_gets_no_note(load, value):
    assert not load(f"countries: {{Japan: {{working_age_change: {value}}}}}").notes
