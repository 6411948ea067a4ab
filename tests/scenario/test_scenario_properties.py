"""Property-based tests: resolved scenarios round-trip, and invalid input only ever raises `InputError`."""

from __future__ import annotations

import contextlib
import datetime
import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from sim.errors import EXIT_BAD_INPUT, InputError
from sim.evidence.loader import Evidence, load_evidence
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.validation.ambiguity import accept_resolved_input

EVIDENCE: Evidence = load_evidence(Path(__file__).parents[2] / "seeds")
CODES = sorted(EVIDENCE.countries)
SLOW_START = settings(suppress_health_check=[HealthCheck.too_slow, HealthCheck.function_scoped_fixture], deadline=None)

_codes, _shares = st.sampled_from(CODES), st.floats(0, 1)
_start = st.one_of(st.integers(2026, 2040), st.dates(datetime.date(2026, 1, 1), datetime.date(2040, 12, 31)))
_policies = st.one_of(
    st.fixed_dictionaries(
        {"type": st.just("tariff"), "start": _start, "change": st.floats(-300, 300)},
        optional={"exempt": st.fixed_dictionaries({"pact": _shares}), "countries": st.lists(_codes, min_size=1)},
    ),
    st.fixed_dictionaries(
        {"type": st.just("formal_pact"), "start": _start, "end": st.integers(2041, 2060)},
        optional={"invited": st.lists(_codes, min_size=2, unique=True)},
    ).map(lambda pact: {"invited": ["JPN", "AUS"], **pact}),
)


def _entries(names: dict[str, tuple[float, float]]) -> st.SearchStrategy[dict[str, float]]:
    return st.fixed_dictionaries({}, optional={name: st.floats(*bounds) for name, bounds in names.items()})


SCENARIOS: st.SearchStrategy[dict[str, Any]] = st.fixed_dictionaries(
    {
        "horizon": st.fixed_dictionaries({"start": st.integers(2020, 2026), "end": st.integers(2041, 2060)}),
        "step": st.sampled_from([1, 0.5, 0.25, 1 / 3, 1 / 12]),
        "seed": st.integers(0, 2**32 - 1),
        "include": st.lists(_codes, min_size=1, unique=True),
        "countries": st.dictionaries(_codes, _entries({"hub_trust": (0, 1), "gdp": (0, 1e5)}), max_size=3),
        "parameters": _entries({name: (item.minimum, item.maximum) for name, item in list(EVIDENCE.law.items())[:10]}),
        "policies": st.lists(_policies, max_size=4, unique_by=lambda policy: policy["type"]),
    },
    optional={"title": st.text(min_size=1, alphabet="abc é:#{}'\"\n")},
)


def _write(folder: Path, data: dict[str, Any]) -> Path:
    path = folder / "case.yaml"
    path.write_text(yaml.safe_dump(data, allow_unicode=True, sort_keys=False), encoding="utf-8")
    return path


@pytest.mark.slow
@pytest.mark.release
@given(data=SCENARIOS)
@SLOW_START
def test_resolved_scenario_round_trips(tmp_path_factory: pytest.TempPathFactory, data: dict[str, Any]) -> None:
    with accept_resolved_input():  # a stored scenario may have any of these values
        scenario = load_scenario(_write(tmp_path_factory.mktemp("s"), data), (), EVIDENCE)
    through_json = json.loads(json.dumps(scenario.resolved()))
    assert scenario_from_resolved_dict(through_json, EVIDENCE) == scenario
    assert scenario_from_resolved_dict(through_json, EVIDENCE).resolved() == scenario.resolved()
    through_yaml = _write(tmp_path_factory.mktemp("s"), scenario.resolved())
    assert load_scenario(through_yaml, (), EVIDENCE) == scenario


def _keys(data: Any) -> list[tuple[Any, str]]:
    """Return every nested mapping of a scenario, paired with each of its keys."""
    pairs: list[tuple[Any, str]] = []
    if isinstance(data, dict):
        pairs += [(data, key) for key in data]
        data = list(data.values())
    if isinstance(data, list):
        for item in data:
            pairs += _keys(item)
    return pairs


@pytest.mark.slow
@given(data=SCENARIOS, draw=st.data())
@SLOW_START
def test_misspelt_key_is_reported_with_its_location(
    tmp_path_factory: pytest.TempPathFactory, data: dict[str, Any], draw: st.DataObject
) -> None:
    place, key = draw.draw(st.sampled_from(_keys(data)))
    cut = draw.draw(st.integers(0, len(key) - 1))
    misspelt = key[:cut] + draw.draw(st.sampled_from("qzx_")) + key[cut:]
    place[misspelt] = place.pop(key)
    file = _write(tmp_path_factory.mktemp("s"), data)
    with pytest.raises(InputError) as caught:
        load_scenario(file, (), EVIDENCE)
    assert caught.value.exit_code == EXIT_BAD_INPUT
    lines = file.read_text(encoding="utf-8").splitlines()
    for problem in caught.value.problems:
        assert problem.address.file == str(file)
        assert 1 <= problem.address.line <= len(lines)
        assert 1 <= problem.address.column <= len(lines[problem.address.line - 1])
    if key != "type":  # without a type the keys of a policy cannot be judged
        (problem,) = [problem for problem in caught.value.problems if problem.path.endswith(misspelt)]
        assert lines[problem.address.line - 1][problem.address.column - 1 :].startswith(f"{misspelt}:")


@pytest.mark.slow
@given(data=SCENARIOS, draw=st.data())
@SLOW_START
def test_damaged_file_loads_or_raises_input_error(
    tmp_path_factory: pytest.TempPathFactory, data: dict[str, Any], draw: st.DataObject
) -> None:
    file = _write(tmp_path_factory.mktemp("s"), data)
    content = bytearray(file.read_bytes())
    for _ in range(draw.draw(st.integers(1, 4))):
        place = draw.draw(st.integers(0, len(content) - 1))
        content[place] = draw.draw(st.integers(0, 255))
    file.write_bytes(bytes(content))
    with contextlib.suppress(InputError):  # any other exception fails the test
        load_scenario(file, (), EVIDENCE)


@pytest.mark.slow
@given(path=st.text(alphabet="abcJPN.[]0=policieshorizon", max_size=20), value=st.text(max_size=10))
@SLOW_START
def test_any_override_applies_or_raises_input_error(
    tmp_path_factory: pytest.TempPathFactory, path: str, value: str
) -> None:
    file = _write(tmp_path_factory.mktemp("s"), {"title": "t", "policies": []})
    with contextlib.suppress(InputError):
        load_scenario(file, [f"{path}={value}"], EVIDENCE)


def test_resolved_scenario_must_be_self_contained() -> None:
    with pytest.raises(InputError) as caught:
        scenario_from_resolved_dict({"extends": "x", "name": "y"}, EVIDENCE, "manifest.json")
    assert [("extends" in str(problem), "horizon" in str(problem)) for problem in caught.value.problems] == [
        (True, False),
        (False, True),
    ]
