"""Commands leave out work that their answers do not need."""

from __future__ import annotations

from itertools import combinations

import pytest

import sim
from sim.cli import main
from sim.common.parsing import country_names
from sim.studies.explanation import pact_terms

SIZE = {"replicates": 6, "until": 2029, "workers": 1}


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["explain latest --no-figures", "explain {study} --no-figures", "evidence trust_in_us"]
)
def test_translated_country_names_are_not_loaded(command, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert main(["compare", "status_quo", "tariffs_rise", "--runs=4", "--until=2028", "--no-figures"]) == 0
    study = sim.open_study("latest").path.name
    country_names.find_country_codes.cache_clear()
    monkeypatch.setattr(country_names, "_load_translated_country_names", lambda: pytest.fail("they were loaded"))
    assert main(command.format(study=study).split()) == 0


@pytest.mark.slow
@pytest.mark.release
@pytest.mark.usefixtures("with_other_terms", "without_summaries")
def test_equal_variants_of_two_pacts_are_simulated_once(monkeypatch):
    alone = sim.run("asian_nato", sets={"pact.quorum": 2}, **SIZE).table("pact_changes")

    simulated = []
    measure = pact_terms._measure_variant

    def record(factory, scenario, *arguments, **options):
        simulated.append(scenario.policies)
        return measure(factory, scenario, *arguments, **options)

    monkeypatch.setattr(pact_terms, "_measure_variant", record)
    study = sim.compare("asian_nato", sets={"pact.quorum": 2}, **SIZE)
    changes = study.table("pact_changes")

    assert len(simulated) >= 7  # absent, as offered, two duties, two commands, and instead of the treaties
    assert not any(first == second for first, second in combinations(simulated, 2))
    tweaked = changes[changes["scenario"] == study.manifest.names[1]].reset_index(drop=True)
    assert tweaked.drop(columns="scenario").equals(alone.drop(columns="scenario"))
