"""Tests of the `tidy` table, which has the settings, draws and outcomes of each world in one row."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import ClassVar

import numpy as np
import pandas as pd
import pytest

import sim
from sim.cli import main
from sim.common.storage.studies import StoredStudy
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.scenario.comparison.held_values import hold_one_sided_ranges
from sim.scenario.models import Scenario
from sim.studies.analysis.tables.tidy import add_tidy_table
from sim.studies.simulation.factory import ModelFactory

pytestmark = pytest.mark.usefixtures("without_summaries")

SHORT = {"horizon.end": 2030}
CHANGED = {
    "name": "changed", "extends": "status_quo", "parameters": {"heed": 2}, "postures": {"ally": {"promise": 0.5}},
    "countries": {"JPN": {"hub_trust": 0.3, "mistrust": {"KOR": 0.1}}, "PHL": {"posture": "hedge", "treaty": "none"}},
    "flashpoints": {"taiwan_strait": {"hazard": 0.3}}, "powers": {"CHN": {"defence_effort": 3}},
    "policies": [
        {"type": "set_parameter", "start": 2028, "parameter": "parameters.home", "value": 0.1},
        {"type": "set_parameter", "start": 2026, "end": 2027, "parameter": "countries.JPN.duty_ceiling", "value": 0.2},
    ],
}  # fmt: skip
"""A scenario that sets parameters which `status_quo` leaves to the evidence."""


@pytest.fixture(scope="module")
def compared() -> sim.Comparison:
    return sim.compare("status_quo", CHANGED, replicates=6, keep=4, sets=SHORT)


@pytest.mark.slow
def test_parameter_set_in_one_scenario_has_values_in_all(compared: sim.Comparison) -> None:
    rows = compared.table("tidy").set_index("scenario")
    assert not rows.isna().any(axis=None)
    assert rows.loc["status_quo", "countries.JPN.hub_trust"].eq(0.48).all()  # held at its central value
    assert rows.loc["status_quo", "parameters.heed"].eq(8).all()
    assert rows.loc["changed", "countries.JPN.hub_trust"].eq(0.3).all()
    assert rows.loc["status_quo", "countries.JPN.mistrust.KOR"].eq(0.55).all()
    assert rows["countries.PHL.treaty"].to_dict() == {"status_quo": "in_force", "changed": "none"}


@pytest.mark.slow
def test_rows_match_the_parameters_that_the_model_used(
    compared: sim.Comparison, factory: Callable[..., ModelFactory], read_scenario: Callable[..., Scenario]
) -> None:
    """Compare the table with the values read from a running model in each year."""
    rows = compared.table("tidy")
    made = factory(*hold_one_sided_ranges([sim.load_scenario(one, SHORT) for one in ("status_quo", CHANGED)]))
    japan = made.scenario_arrays[0].evidence.countries.index("JPN")
    for name, model in zip(("status_quo", "changed"), made.build_models(range(6)), strict=True):
        own, used = rows[rows["scenario"] == name], []
        for _ in range(model.inputs.steps):
            model.step()
            parameters = model.parameters
            used.append(
                [
                    parameters.coefficients.heed,
                    parameters.coefficients.home,
                    parameters.countries["duty_ceiling"][japan],
                    parameters.countries["dispute"][japan],
                ]
            )
        means = dict(zip(("heed", "home", "duty", "dispute"), np.mean(used, axis=0), strict=True))
        assert own["parameters.heed"].to_numpy() == pytest.approx(means["heed"])
        assert own["parameters.home.mean"].to_numpy() == pytest.approx(means["home"])
        assert own["countries.JPN.duty_ceiling.mean"].to_numpy() == pytest.approx(means["duty"])
        assert own["countries.JPN.dispute"].to_numpy() == pytest.approx(means["dispute"])


@pytest.mark.release
def test_every_column_has_a_full_label_and_a_unit(compared: sim.Comparison, tmp_path: Path) -> None:
    attrs = compared.table("tidy").attrs
    assert [label for label in attrs["labels"].values() if not label or len(label) > 80 or "..." in label] == []
    assert [name for name, unit in attrs["units"].items() if not unit] == [
        "scenario", "countries.PHL.posture", "countries.PHL.treaty",
    ]  # fmt: skip
    assert attrs["labels"]["countries.JPN.mistrust.KOR"] == "JPN: mistrust between it and KOR"
    assert attrs["units"]["countries.JPN.mistrust.KOR"] == "share"
    label = "JPN: strictness of legal limits on defending others, mean over the years"
    assert attrs["labels"]["countries.JPN.duty_ceiling.mean"] == label
    compared.export(tmp_path, "stata", ("tidy",))
    with pd.io.stata.StataReader(tmp_path / "tidy.dta") as file:
        assert [*file.variable_labels().values()] == [*attrs["labels"].values()]


def without_parameter_table(study: sim.Study) -> StoredStudy:
    """Return a study without its `numbers` table, as an earlier version would have stored it."""
    made = study.store.manifest
    tables = {name: record for name, record in made.tables.items() if name != "numbers"}
    return StoredStudy(study.store.path, made.model_copy(update={"tables": tables}))


@pytest.mark.slow
def test_study_without_its_parameter_table_keeps_what_it_stored(compared: sim.Comparison) -> None:
    table = add_tidy_table(without_parameter_table(compared))[0].table("tidy")
    assert "countries.JPN.hub_trust" not in table
    stored = ["parameters.deterrence", "crises.sum"]
    pd.testing.assert_frame_equal(table[stored], add_tidy_table(compared.store)[0].table("tidy")[stored])


@pytest.mark.slow
@pytest.mark.release
def test_draws_from_custom_evidence_cover_unsaved_worlds(evidence: Evidence, tmp_path: Path) -> None:
    """The default evidence has a different range, so the values cannot come from it."""
    seeds = shutil.copytree(evidence.root, tmp_path / "seeds")
    choice = seeds / "law" / "choice.yaml"
    choice.write_text(choice.read_text().replace("heed: {value: 8, low: 4,", "heed: {value: 8, low: 7.9,"))
    trust = "countries.JPN.hub_trust"
    own, other = (
        sim.compare(
            "status_quo", "us_retreat", replicates=8, keep=keep, evidence=seeds, sets={**SHORT, f"B:{trust}": 0.3}
        )
        for keep in (2, 8)
    )
    rows = own.table("tidy")
    assert rows["parameters.heed"].min() > 7.9
    pd.testing.assert_frame_equal(rows[["parameters.heed", trust]], other.table("tidy")[["parameters.heed", trust]])


@pytest.mark.slow
def test_changed_random_generator_does_not_alter_stored_draws(
    compared: sim.Comparison, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A version with a different generator returns the stored draws and warns about the others."""
    before = compared.table("tidy")
    monkeypatch.setattr("sim.model.draws.GAMMA", np.uint64(7))
    with_tidy, (warning,) = add_tidy_table(compared.store)
    rows = with_tidy.table("tidy")
    kept = rows["replicate"] < 4
    assert rows[kept]["parameters.deterrence"].to_list() == before[kept]["parameters.deterrence"].to_list()
    assert rows[~kept]["countries.KOR.hub_trust"].isna().all()
    assert "cannot be drawn again" in warning


@pytest.mark.slow
def test_custom_countries_have_their_own_ranges() -> None:
    """Both scenarios use the same random draw for PAK but map it to different ranges."""
    custom = [
        {"name": like, "extends": "status_quo", "countries": {"PAK": {"name": "Pakistan", "near": "IND", "like": like}}}
        for like in ("IDN", "IND")
    ]
    study = sim.compare(*custom, replicates=3, sets={"horizon.end": 2027})
    rows, countries = study.table("tidy"), study.table("countries")
    first = countries[(countries["country"] == "PAK") & (countries["year"] == 2026)]
    assert rows["countries.PAK.hub_trust"].to_numpy() == pytest.approx(first["trust"].to_numpy())
    assert "countries.PAK.hub_trust" not in set(study.table("draws")["parameter"])


@pytest.mark.slow
@pytest.mark.release
def test_row_has_settings_draws_and_outcomes(tmp_path: Path) -> None:
    study = sim.compare(
        "status_quo", "tariffs_rise", replicates=4,
        sets={"policies.tariffs.change": 20, "parameters.heed": 2, "horizon.end": 2029},
    )  # fmt: skip
    rows = study.table("tidy").set_index(["scenario", "replicate"])
    assert len(rows) == 8
    assert rows["parameters.heed"].eq(2).all()
    assert rows.loc["tariffs_rise", "policies.tariffs.change"].eq(20).all()
    assert rows.loc["status_quo", "policies.tariffs.change"].isna().all()
    draws = study.table("draws").set_index(["replicate", "parameter"])["value"]
    assert rows["countries.JPN.hub_trust"]["status_quo", 3] == draws[3, "countries.JPN.hub_trust"]
    assert rows["parameters.deterrence"]["tariffs_rise", 2] == draws[2, "law.deterrence"]
    for name, scope in (("trust.mean", "all"), ("trust.mean.JPN", "Japan")):
        mean = study.levels("trust.mean", None if scope == "all" else scope)["mean"]
        assert rows.loc["tariffs_rise", name].mean() == pytest.approx(mean["tariffs_rise"])
    folder = study.to_folder(tmp_path, figures=False)
    assert main(["export", str(folder), "--table", "tidy", "-o", str(tmp_path / "out")]) == 0
    written = pd.read_csv(tmp_path / "out" / "tidy.csv")
    assert np.allclose(written["trust.mean"], rows["trust.mean"])
    codebook = pd.read_csv(tmp_path / "out" / "codebook.csv").set_index("variable")
    assert list(codebook.index) == list(written.columns)
    assert "honour its promise" in codebook["label"]["countries.JPN.hub_trust"]
    assert codebook["label"]["trust.mean.JPN"] == "Trust in the US, JPN"


@pytest.mark.slow
def test_sweep_rows_have_the_values_of_their_points() -> None:
    design = {
        "base": "status_quo",
        "levers": {"countries.JPN.hub_trust": [0.3, 0.6]},
        "design": {"type": "grid"},
        "outcomes": ["trust.mean"],
    }
    rows = sim.run_sweep(design, replicates=3, sets=SHORT).table("tidy")
    assert rows["countries.JPN.hub_trust"].to_list() == [0.3] * 3 + [0.6] * 3
    assert rows.groupby("countries.JPN.hub_trust")["trust.mean"].mean().is_monotonic_increasing
    baseline = sim.run("status_quo", replicates=3, sets=SHORT).table("tidy")
    assert rows["parameters.heed"].to_list() == [*baseline["parameters.heed"]] * 2


@pytest.mark.slow
def test_large_sweep_omits_drawn_parameters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sim.studies.analysis.tables.tidy.MAX_DRAWN_VALUES", 100)
    study = sim.run_sweep("tariff_and_commitment", replicates=2, sets=SHORT)
    with_tidy, warnings = add_tidy_table(study.store)
    assert [*with_tidy.table("tidy")][:7] == [
        "scenario", "point", "replicate", "seed", "policies.tariffs.change", "policies.commitment.change",
        "pact_in_force.ten_years",
    ]  # fmt: skip
    assert warnings == ["tidy omits the drawn parameters because there are 162 runs"]


@pytest.mark.slow
def test_empty_sweep_cell_takes_the_scenario_value(tmp_path: Path) -> None:
    (tmp_path / "points.csv").write_text("policies.pact.quorum,countries.JPN.hub_trust\n2,0.4\n,\n")
    (tmp_path / "few.yaml").write_text(
        "base: asian_nato\nlevers: {policies.pact.quorum: , countries.JPN.hub_trust: }\n"
        "design: {type: table, file: points.csv}\noutcomes: [members.end]\n"
    )
    rows = sim.run_sweep(tmp_path / "few.yaml", replicates=2, sets=SHORT).table("tidy")
    assert rows["policies.pact.quorum"].to_list() == [2, 2, 3, 3]
    assert rows["countries.JPN.hub_trust"].to_list() == [0.4, 0.4, 0.48, 0.48]  # held at its central value


class Counts(sim.Country):
    records: ClassVar = {"choices": "choices made so far"}
    choices = 0.0

    def choose(self):
        self.choices = self.choices + 1 + (self.name == "JPN")
        return super().choose()


@pytest.mark.slow
def test_custom_record_has_a_column_per_country(tmp_path: Path) -> None:
    study = sim.run("status_quo", country=Counts, replicates=3, sets={"horizon.end": 2028})
    rows, countries = study.table("tidy"), study.table("countries")
    assert rows["choices.mean"].to_numpy() == pytest.approx(countries["choices"].mean())
    assert rows["choices.mean.JPN"].to_list() == [2 * value for value in rows["choices.mean.KOR"]]
    folder = study.to_folder(tmp_path, figures=False)
    assert main(["export", str(folder), "--table", "tidy", "-o", str(tmp_path / "out")]) == 0
    codebook = pd.read_csv(tmp_path / "out" / "codebook.csv").set_index("variable")
    assert "choices made so far" in codebook["label"]["choices.mean.JPN"]


@pytest.mark.slow
def test_study_without_draws_has_only_outcomes() -> None:
    study = sim.run({"extends": "status_quo", "draws": "central", "horizon": {"end": 2027}}, replicates=2)
    assert [*study.table("tidy")][:5] == ["scenario", "point", "replicate", "seed", "pact_in_force.ten_years"]


@pytest.mark.slow
def test_study_without_worlds_has_no_tidy_table() -> None:
    with pytest.raises(InputError, match="tidy"):
        sim.ask("landscape", scenario="status_quo").table("tidy")


@pytest.mark.slow
def test_custom_country_parameters_are_labelled(tmp_path: Path) -> None:
    custom = {"extends": "status_quo", "countries": {"PAK": {"name": "Pakistan", "like": "IDN", "near": "IND"}}}
    study = sim.run(custom, replicates=2, sets={"horizon.end": 2027})
    folder = study.to_folder(tmp_path, figures=False)
    assert main(["export", str(folder), "--table", "tidy", "-o", str(tmp_path / "out")]) == 0
    codebook = pd.read_csv(tmp_path / "out" / "codebook.csv").set_index("variable")
    assert "honour its promise" in codebook["label"]["countries.PAK.hub_trust"]
