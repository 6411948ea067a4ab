"""What `check`, `run`, `compare` and `sweep` say about settings without effect, and about calibration modes."""

from __future__ import annotations

import pytest
import yaml

from sim.errors import InputError
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file

IN_FORCE = "{type: formal_pact, start: 2027, invited: [JPN, AUS], in_force: true}"
ALLIANCE = "{type: minilateral, start: 2027, members: [JPN, AUS], depth: 0.6, duty: true}"
PAKISTAN = {"name": "Pakistan", "like": "IDN", "near": "IND", "hub_trust": 0.4}


def warnings_of(text: str) -> list[str]:
    scenario = load_scenario({"extends": "status_quo", **yaml.safe_load(text)})
    return list(describe_scenario_warnings([scenario], scenario.evidence))


@pytest.mark.parametrize(
    ("text", "path", "reason"),
    [
        ("policies: [{type: credibility_shock, start: 2022, size: -2}]", "credibility_shock", "before the run"),
        ("policies: [{type: credibility_shock, start: 2026, size: -2}]", "credibility_shock.start", "in 2027"),
        ("policies: [{type: war, start: 2028, end: 2032, flashpoints: [korea]}]", "war.end", "single event"),
        ("policies: [{type: treaty_offer, start: 2026, end: 2026, countries: [TWN]}]", "treaty_offer", "base year"),
        ("policies: [{type: tariff, start: 2027, change: 5, exempt: {pact: 1}}]", "exempt.pact", "no pact"),
        ("policies: [{type: hub_exit, start: 2027}, {type: commitment, start: 2030, change: 1}]", "commit", "override"),
        ("policies: [{type: institution, start: 2028, institution: aukus, depth: 2}]", "institution", "fewer than two"),
        ("drop: [BRN]\ncountries: {JPN: {mistrust: {BRN: 0.5}}}", "BRN", "is not included"),
        ("countries: {JPN: {posture: ally, treaty: none}}", "Japan's posture", "needs a treaty"),
        ("parameters: {tariff_trust: 0.3}", "tariff_trust", "no tariff"),
    ],
)  # fmt: skip
def test_warning_names_the_setting_and_the_reason(text, path, reason):
    (warning,) = warnings_of(text)
    assert path in warning
    assert reason in warning


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (f"policies: [{ALLIANCE}, {ALLIANCE.replace('JPN, AUS', 'PHL, VNM')}]", "one alliance"),
        (f"policies: [{IN_FORCE}, {ALLIANCE}]", "one alliance"),
        ("step: 0.00001", "shortest step for 20 years is 0.01"),
        ("step: 1.0e-320", "shortest step"),
        ("{step: 0.01, horizon: {end: 2100}}", "shortest step for 75 years"),
    ],
)
def test_scenario_that_cannot_run_as_written_is_refused(text, message):
    with pytest.raises(InputError, match=message):
        warnings_of(text)


@pytest.mark.slow
def test_override_that_acts_in_one_of_the_compared_scenarios_is_not_reported(evidence):
    def warnings(*names):
        return list(
            describe_scenario_warnings(
                load_and_harmonise_scenarios(names, ["parameters.pact_anger=0.8"], evidence), evidence
            )
        )

    assert warnings("status_quo", "asian_nato") == []
    assert len(warnings("status_quo", "us_retreat")) == 2


@pytest.fixture
def sweep(tmp_path, evidence):
    def read(*sets, **content):
        file = tmp_path / "sweep.yaml"
        file.write_text(yaml.safe_dump({"base": "asian_nato", "design": {"type": "grid"}, **content}))
        return load_sweep_file(file, evidence, SweepCommandLineOverrides(sets=sets))

    return read


@pytest.mark.parametrize(
    "paths",
    [
        ("policies.pact.preparedness", "policies.formal_pact.preparedness"),
        ("policies.pact.preparedness", "policies.0.preparedness"),
        ("policies.tariff.rate", "policies.tariff.change"),
        ("countries.JPN.mistrust.AUS", "countries.Australia.mistrust.Japan"),
        ("countries.JPN.exposure.korea", "flashpoints.korea.exposure.JPN"),
    ],
)
def test_sweep_refuses_one_entry_under_two_paths(sweep, paths):
    with pytest.raises(InputError, match="is varied twice"):
        sweep(levers={path: [0, 20] if "tariff" in path else [0, 1] for path in paths})


def test_sweep_reports_the_overrides_that_it_replaces(sweep):
    read = sweep(
        "policies.0.preparedness=0.3", "replicates=7", replicates=9, levers={"policies.pact.preparedness": [0, 1]}
    )
    assert [note.split()[1] for note in read.notes] == ["replicates=7", "policies.0.preparedness"]


@pytest.mark.slow
def test_sweep_reports_a_dimension_only_if_no_point_gives_it_an_effect(sweep):
    elasticity = {"parameters.tariff_elasticity": [2, 4]}
    (note,) = sweep(uncertainties=elasticity).notes
    assert "tariff_elasticity has no effect" in note
    assert not sweep(uncertainties=elasticity, levers={"policies.tariff.change": [0, 20]}).notes
    (note,) = sweep("drop+=BRN", levers={"countries.BRN.hub_trust": [0.2, 0.8]}).notes
    assert "BRN is not included" in note


def test_sweep_refuses_years_beyond_its_shortest_horizon(sweep):
    with pytest.raises(InputError, match="must be between 2026 and 2030"):
        sweep(levers={"horizon.end": [2030, 2045]}, at=[2040])


@pytest.mark.slow
def test_sweep_names_the_mode_of_each_change(sweep, evidence):
    read = sweep(
        "countries.PAK.hub_trust=0.1",
        base={"extends": "asian_nato", "countries": {"PAK": PAKISTAN}},
        levers={"countries.JPN.hub_trust": [0.2, 0.8], "parameters.heed": [1, 2]},
        uncertainties={"countries.KOR.hub_trust": [0.2, 0.8]},
    )
    assert read.plan.changes_by_mode(evidence) == {
        "what_if": ["countries.JPN.hub_trust", "countries.PAK.hub_trust"],
        "recalibrated": ["parameters.heed", "countries.KOR.hub_trust", "the countries that the scenario defines"],
    }


@pytest.mark.slow
@pytest.mark.parametrize("command", [("check",), ("run", "--replicates", "2", "--no-figures", "--until", "2028")])
def test_commands_print_warnings_and_modes(run_cli, command):
    sets = ("--set", "countries.JPN.hub_trust=0.3", "--set", "parameters.pact_anger=0.8")
    result = run_cli(command[0], "status_quo", *command[1:], *sets)
    printed = " ".join(result.out.split())
    assert "parameters.pact_anger has no effect" in result.err
    assert "Changed: Japan, trust in the US: 0.48 → 0.30" in printed
    names_what_if = "what-if, with the model still fitted to the old values: Japan, trust in the US." in printed
    assert names_what_if == (command[0] == "check")
    assert "new baseline, with the model refitted to the new values: provocation caused by a pact." in printed


@pytest.mark.slow
def test_countries_and_new_give_the_year_of_their_data(run_cli, tmp_path) -> None:
    (tmp_path / "earlier.yaml").write_text("extends: history_2015\n", encoding="utf-8")
    assert " countries in 2015" in run_cli("countries", "--scenario", "earlier.yaml").out
    run_cli("new", "mine.yaml", "--extends", "earlier.yaml")
    assert "Estimates for 2015" in (tmp_path / "mine.yaml").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_screen_names_the_members_of_asean(run_cli) -> None:
    options = ("--runs", "2", "--until", "2028", "--no-figures")
    varied = run_cli("sweep", "status_quo", "--vary", "ASEAN.tariff=10,30", *options).err
    measured = run_cli("run", "status_quo", "--outcome", "trust.ASEAN", *options).out
    for text in (varied, measured):
        assert "ASEAN here means Indonesia, Malaysia, Philippines, Singapore, Thailand and" in text


@pytest.mark.release
def test_listed_files_share_added_countries(run_cli, tmp_path) -> None:
    for name, added in (("a", "[Laos]"), ("b", "[Laos]"), ("c", "[]")):
        (tmp_path / f"{name}.yaml").write_text(f"extends: us_retreat\nadd: {added}\n", encoding="utf-8")
    command = ("compare", "--runs", "2", "--until", "2030", "--no-figures", "status_quo", "a.yaml")
    assert "13 countries" in run_cli(*command, "b.yaml").out
    assert "13 countries" in run_cli(*command, "c.yaml").out


def test_the_evidence_on_an_institution_is_found_in_any_case(run_cli) -> None:
    assert "Association of Southeast Asian Nations" in run_cli("evidence", "ASEAN").out.splitlines()[0]
