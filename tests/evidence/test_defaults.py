"""A country parameter with a built-in default does not break evidence and scenarios that lack it."""

from __future__ import annotations

import shutil
from pathlib import Path

import numpy as np
import pytest

import sim
from sim.cli.evidence_checks import validate_evidence_folder
from sim.errors import InputError
from sim.evidence import paths
from sim.evidence.loader import Evidence, load_evidence
from sim.evidence.records import COORDINATES
from sim.output.inputs.evidence_lookup import look_up_evidence
from sim.scenario.comparison.input_warnings import describe_input_warnings
from sim.scenario.loader import load_scenario

SEEDS = Path(__file__).parents[2] / "seeds"
DEFINITION = """\
cyber_exposure: {unit: share, meaning: exposure to cyber attacks, mechanism: threat, time_bound: true,
                 default: {value: 0.3, low: 0.1, high: 0.5}}
"""
JAPAN_VALUE = "  cyber_exposure: {value: 0.7, low: 0.6, high: 0.8, unit: share, provenance: estimated}\n"


def copy_seeds(target: Path, definition: str = "") -> Path:
    """Copy the evidence with one edition, and put a definition at the top of its `parameters.yaml`."""
    shutil.copytree(SEEDS, target, ignore=shutil.ignore_patterns("1951", "1970", "2000", "2015", "history"))
    file = target / "parameters.yaml"
    file.write_text(definition + file.read_text(encoding="utf-8"), encoding="utf-8")
    return target


@pytest.fixture
def builtin(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Evidence:
    """Built-in evidence with a new parameter, for which only Japan has a value."""
    root = copy_seeds(tmp_path / "checkout" / "seeds", DEFINITION)
    with (root / "countries" / "JPN.yaml").open("a", encoding="utf-8") as file:
        file.write(JAPAN_VALUE)
    monkeypatch.setattr(paths, "find_repository_root", lambda: root.parent)
    monkeypatch.chdir(tmp_path)
    return load_evidence()


@pytest.mark.slow
def test_older_copy_and_its_editions_get_the_default(builtin: Evidence, tmp_path: Path) -> None:
    assert builtin.countries["JPN"].parameters["cyber_exposure"].value == 0.7

    older = load_evidence(copy_seeds(tmp_path / "older"))
    default = older.countries["JPN"].parameters["cyber_exposure"]
    assert (default.low, default.value, default.high, default.provenance) == (0.1, 0.3, 0.5, "estimated")
    assert list(older.definitions) == list(builtin.definitions)
    assert older.notes == (
        f"older has no value of cyber_exposure for {len(older.countries)} countries; "
        "using the default, 0.3 (range 0.1 to 0.5)",
    )
    edition = older.for_edition(1990)
    assert edition.countries["JPN"].parameters["cyber_exposure"] == default
    assert "1990 has no value of cyber_exposure" in edition.notes[-1]
    assert validate_evidence_folder(older.root) == []


@pytest.mark.slow
def test_custom_country_gets_the_default_unless_it_is_like_another(builtin: Evidence) -> None:
    korea = builtin.countries["KOR"]
    values = {name: parameter.value for name, parameter in korea.parameters.items() if name != "cyber_exposure"}
    self_contained = {"name": "Aland", **values, **dict.fromkeys(COORDINATES, 10)}
    countries = {"AAA": self_contained, "BBB": {"like": "JPN", "near": "JPN"}}
    scenario = load_scenario({"countries": countries}, (), builtin)
    assert scenario.evidence.countries["AAA"].parameters["cyber_exposure"].value == 0.3
    assert scenario.evidence.countries["BBB"].parameters["cyber_exposure"].value == 0.7
    warning = "the scenario has no value of cyber_exposure for AAA; using the default, 0.3 (range 0.1 to 0.5)"
    assert warning in describe_input_warnings([scenario], builtin)


@pytest.mark.slow
def test_default_is_silent_if_the_parameter_says_so(tmp_path: Path) -> None:
    definition = "cyber: {unit: share, meaning: exposure, mechanism: threat, default: 0.2, warn_if_missing: false}\n"
    mine = load_evidence(copy_seeds(tmp_path / "mine", definition))
    assert mine.countries["JPN"].parameters["cyber"].value == 0.2
    assert mine.notes == ()


@pytest.mark.slow
def test_own_parameter_with_the_name_of_a_search_word_is_set(tmp_path: Path) -> None:
    definition = "article_9: {unit: share, meaning: veto, mechanism: threat, default: 0.2, warn_if_missing: false}\n"
    mine = load_evidence(copy_seeds(tmp_path / "mine", definition))
    assert mine.notes == ()
    assert "duty_ceiling" not in str(load_scenario("status_quo", ["Japan.article_9=0.6"], mine).countries)
    assert [entry["id"] for entry in look_up_evidence(mine, "Article 9")] == ["article_9"]


@pytest.mark.slow
def test_own_parameter_named_trust_is_not_taken_for_a_guess(tmp_path: Path) -> None:
    definition = (
        "trust: {unit: share, meaning: social trust, mechanism: threat, default: 0.2, warn_if_missing: false}\n"
    )
    folder = copy_seeds(tmp_path / "mine", definition)
    content = {
        "countries": {"JPN": {"trust": 0.6, "trust_in_us": 0.3}},
        "country_table": [["country", "trust"], ["Korea", 0.7]],
    }
    scenario = sim.load_scenario(content, ["India.trust=0.8", "countries.AUS={trust: 0.9}"], evidence=folder)
    assert scenario.countries == {
        "JPN": {"trust": 0.6, "hub_trust": 0.3},
        "KOR": {"trust": 0.7},
        "IND": {"trust": 0.8},
        "AUS": {"trust": 0.9},
    }
    study = sim.run({"countries": content["countries"]}, evidence=folder, replicates=2, until=2027)
    assert study.manifest.scenarios["scenario"]["countries"]["JPN"] == scenario.countries["JPN"]


@pytest.mark.slow
def test_own_parameter_with_the_name_of_an_alias_keeps_its_value_on_agents(tmp_path: Path) -> None:
    fields = "unit: share, meaning: exposure, mechanism: threat, default: 0.2, warn_if_missing: false"
    folder = copy_seeds(tmp_path / "mine", f"import_dependence: {{{fields}}}\n")
    (note,) = load_evidence(folder).notes
    assert "defines import_dependence, which in scenarios and options means imports_challenger; rename it" in note

    seen = []

    class Importer(sim.Country):
        def step(self) -> None:
            if self.name == "JPN":
                seen.extend([self.import_dependence, self.get_parameter("import_dependence")])
                self.set_parameter("import_dependence", 0.4)
                seen.extend([self.import_dependence, self.get_parameter("imports_challenger")])

    sets = {"draws": "central", "horizon.end": 2027}
    sim.run("status_quo", evidence=folder, country=Importer, sets=sets, replicates=1, workers=1)
    assert [np.asarray(value).item() for value in seen[:4]] == [0.2, 0.2, 0.4, 4.2]


def test_edition_has_no_imports_and_no_warning(evidence: Evidence) -> None:
    edition = evidence.for_edition(1990)
    assert edition.countries["JPN"].parameters["imports_challenger"].value == 0
    assert edition.notes == ()


def test_added_country_has_the_imports_of_the_country_that_it_is_like(evidence: Evidence) -> None:
    scenario = load_scenario({"countries": {"PAK": {"like": "IDN", "near": "IND", "gdp": 375}}}, (), evidence)
    imports = scenario.evidence.countries["PAK"].parameters["imports_challenger"]
    assert (imports.low, imports.value, imports.high) == (4.7, 5.2, 6.0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("default", "message"),
    [
        (", default: 3", r"parameters\.yaml:1:\d+: cyber\.default: 3 is outside the range of share"),
        (", default: {value: 0.3, low: 0.4, high: 0.5}", r"cyber\.default: 0\.3 is outside \[low, high\]"),
        ("", "'cyber' is missing"),
    ],
)
def test_invalid_or_absent_default_is_an_error(tmp_path: Path, default: str, message: str) -> None:
    definition = f"cyber: {{unit: share, meaning: exposure, mechanism: threat{default}}}\n"
    with pytest.raises(InputError, match=message):
        load_evidence(copy_seeds(tmp_path / "mine", definition))
