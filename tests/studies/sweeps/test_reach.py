"""Test that a sweep simulates the value on its axis in every country that the axis names."""

from __future__ import annotations

from pathlib import Path

import pytest

import sim
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.scenario.wording.setting_labels import label_varied_parameter
from sim.studies.sweeps.execution.runner import SweepUnitRunner
from sim.studies.sweeps.job import _build_sweep_manifest
from sim.studies.sweeps.plan import PreparedSweep, SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep, load_sweep_file
from sim.studies.sweeps.reading.saved_file import SWEEP_FILE, render_sweep_files

OWN_TRUST = {"name": "own", "extends": "status_quo", "horizon": 2028, "countries": {"JPN": {"trust_in_us": 0.3}}}
ON_VIETNAM = {
    "name": "one",
    "extends": "status_quo",
    "policies": [{"type": "tariff", "rate": 46, "countries": ["VNM"]}],
}
ALL_TRUST = "all.trust_in_us=0.2,0.8"


def prepare(evidence: Evidence, scenarios, *vary: str, sets=()) -> PreparedSweep:
    scenarios = scenarios if isinstance(scenarios, tuple) else (scenarios,)
    return load_scenario_sweep(evidence, SweepCommandLineOverrides(scenarios=scenarios, vary=vary, sets=sets))


def build_variants(sweep: PreparedSweep, evidence: Evidence):
    """Return the arrays that the model runs with at each point of the first base scenario."""
    runner = SweepUnitRunner(sweep.plan, sweep.points, evidence)
    factory, indices, _ = runner._build_factory(next(iter(sweep.plan.bases)), runner.variants.first_points)
    return [factory.scenario_arrays[index] for index in indices]


def trust(sweep: PreparedSweep, evidence: Evidence, code: str) -> list[float | None]:
    return [arrays.overrides.get(f"countries.{code}.hub_trust") for arrays in build_variants(sweep, evidence)]


def tariff(sweep: PreparedSweep, evidence: Evidence, code: str) -> list[float]:
    variants = build_variants(sweep, evidence)
    row = variants[0].grid.countries.index(code)
    return [round(arrays.grid.duties[row] + arrays.levers.tariff[-1, row], 9) for arrays in variants]


def label(sweep: PreparedSweep, evidence: Evidence) -> str:
    row = {"path": sweep.plan.dimensions[0].path, "meaning": ""}
    return label_varied_parameter(_build_sweep_manifest(sweep.plan, evidence), row)


def reload_saved_file(sweep: PreparedSweep, evidence: Evidence, folder: Path) -> PreparedSweep:
    (folder / SWEEP_FILE).write_text(render_sweep_files(sweep)[SWEEP_FILE], encoding="utf-8")
    return load_sweep_file(folder / SWEEP_FILE, evidence, SweepCommandLineOverrides())


def test_vary_replaces_a_countrys_value_in_a_file(evidence: Evidence, tmp_path: Path) -> None:
    sweep = prepare(evidence, OWN_TRUST, ALL_TRUST)
    for version in (sweep, reload_saved_file(sweep, evidence, tmp_path)):
        assert trust(version, evidence, "JPN") == [0.2, 0.8]
        assert label(version, evidence) == "all countries, trust in the US"


def test_value_from_a_table_is_not_listed_as_changed_if_it_is_varied(evidence: Evidence, tmp_path: Path) -> None:
    (tmp_path / "mine.csv").write_text("country,trust_in_us\nJapan,0.3\n", encoding="utf-8")
    sweep = prepare(evidence, "status_quo", ALL_TRUST, sets=(f"countries_file={tmp_path / 'mine.csv'}",))
    assert trust(sweep, evidence, "JPN") == [0.2, 0.8]
    assert sweep.plan.overrides == {}
    assert any("countries.JPN.trust_in_us has no effect" in note for note in sweep.notes)


@pytest.mark.slow
def test_vary_leaves_out_and_names_a_country_that_set_names(evidence: Evidence, tmp_path: Path) -> None:
    sweep = prepare(evidence, "status_quo", ALL_TRUST, sets=("Japan.trust_in_us=0.3",))
    for version in (sweep, reload_saved_file(sweep, evidence, tmp_path)):
        assert (trust(version, evidence, "JPN"), trust(version, evidence, "KOR")) == ([0.3, 0.3], [0.2, 0.8])
        assert label(version, evidence) == "all countries, trust in the US (not Japan)"
        assert any("does not vary for Japan" in note for note in version.notes)


@pytest.mark.parametrize(
    ("override", "argument", "stated"),
    [
        ("allies.tariff=20", "Japan.tariff=0,50", {"AUS", "KOR", "PHL"}),
        ("allies.tariff=20", "tariff=0,50", {"AUS", "JPN", "KOR", "PHL"}),
        ("Japan.tariff+=10", "tariff=0,50", set()),
        ("all.trust_in_us=0.3", "allies.trust_in_us=0.2,0.8", {"IDN", "IND", "MYS", "NZL", "SGP", "THA", "TWN", "VNM"}),
    ],
)
def test_changed_line_names_no_country_that_is_varied(override: str, argument: str, stated, evidence: Evidence) -> None:
    (record,) = prepare(evidence, "status_quo", argument, sets=(override,)).plan.overrides["status_quo"]
    assert set(record.effect.values if record.effect else ()) == stated


def test_allies_can_be_varied(evidence: Evidence) -> None:
    sweep = prepare(evidence, OWN_TRUST, "allies.trust_in_us=0.2,0.8")
    assert (trust(sweep, evidence, "JPN"), trust(sweep, evidence, "VNM")) == ([0.2, 0.8], [None, None])
    assert label(sweep, evidence) == "the allies, trust in the US"
    assert sweep.plan.replaced_ranges[0] == "countries.allies.hub_trust"


def test_range_survives_a_sweep_over_another_uncertainty(read, evidence: Evidence) -> None:
    text = "uncertainties: {KOR.trust_in_us: [0.2, 0.8]}\ndesign: grid\n"
    sweep = read(text, sets=("Japan.trust_in_us*=0.5", "Korea.trust_in_us*=0.5"))
    (arrays,) = build_variants(sweep, evidence)
    assert list(arrays.override_ranges) == ["countries.JPN.hub_trust"]


@pytest.mark.slow
def test_tariff_axis_names_the_countries_that_pay(evidence: Evidence) -> None:
    everyone = prepare(evidence, ON_VIETNAM, "all.tariff=0,50")
    assert tariff(everyone, evidence, "JPN") == tariff(everyone, evidence, "VNM") == [0, 50]
    assert label(everyone, evidence) == "US tariff"

    one = prepare(evidence, ON_VIETNAM, "tariff=0,50")
    assert (tariff(one, evidence, "JPN"), tariff(one, evidence, "VNM")) == ([13.1, 13.1], [0, 50])
    assert label(one, evidence) == "Vietnam, US tariff"

    both = prepare(evidence, ("status_quo", ON_VIETNAM), "tariff=0,50")
    assert label(both, evidence) == "Vietnam, US tariff in “one”"


@pytest.mark.slow
def test_general_tariff_and_a_countrys_vary_together(evidence: Evidence) -> None:
    sweep = prepare(evidence, "status_quo", "Japan.tariff=1,2", "tariff=30,40")
    assert sorted(zip(tariff(sweep, evidence, "JPN"), tariff(sweep, evidence, "KOR"), strict=True)) == [
        (1, 30),
        (1, 40),
        (2, 30),
        (2, 40),
    ]
    assert sweep.plan.dimensions[1].left_out == {"status_quo": ("JPN",)}


@pytest.mark.parametrize(
    ("scenario", "argument", "warning"),
    [
        ("status_quo", "Japan.trade_dependence=10,95", "for Japan (115%)"),
        ("status_quo", "tariff.change=-30,+10", "clipped to the limit of 0%"),
        ("car_tariffs", "Japan.tariff=0,25", "gives 4.25%: 0% plus other tariffs"),
    ],
)
def test_doubtful_values_get_one_warning(scenario: str, argument: str, warning: str, evidence: Evidence) -> None:
    (note,) = prepare(evidence, scenario, argument).notes
    assert warning in note


@pytest.mark.parametrize("argument", ["tariff=0,50,100,200", "tariff=50,25,10,0", "Japan.gdp=3000,4500"])
def test_ordinary_list_gets_no_warning(argument: str, evidence: Evidence) -> None:
    assert prepare(evidence, "status_quo", argument).notes == ()


@pytest.mark.parametrize("values", ["3,000,4,500", "3,100,4,500", "4,500"])
def test_thousands_separator_is_refused(values: str, evidence: Evidence) -> None:
    with pytest.raises(InputError, match="without thousands separators"):
        prepare(evidence, "status_quo", f"Japan.gdp={values}")


def test_brackets_show_that_commas_separate_values(evidence: Evidence) -> None:
    assert prepare(evidence, "status_quo", "Japan.gdp=[400,500]").points.columns[0].tolist() == [400, 500]


def test_lever_in_a_table_of_points_must_be_within_its_range(read, tmp_path: Path) -> None:
    (tmp_path / "points.csv").write_text("Japan.trust_in_us\n0.2\n48\n", encoding="utf-8")
    with pytest.raises(InputError, match=r"points\.csv:3.*48 is out of range"):
        read("levers: {Japan.trust_in_us: {}}\ndesign: {type: table, file: points.csv}\n")


@pytest.mark.slow
def test_tipping_varies_the_same_countries(caplog) -> None:
    sets = ["Japan.trust_in_us=0.2", "horizon=2028"]
    options = {"until": "MEAN(trust.mean.JPN) >= 0.5", "vary": ["allies.trust_in_us=0.1:0.9"], "points": 3}
    study = sim.ask("tipping", "status_quo", sets=sets, replicates=3, **options)
    assert "does not vary for Japan" in caplog.text
    assert not study.table("response")["holds"].any()


def test_step_of_a_range_may_have_a_plus_sign(evidence):
    assert len(prepare(evidence, "status_quo", "JPN.trust_in_us=0.2:0.6:+0.2").points) == 3


def test_only_a_drawn_value_has_a_range_to_replace(evidence):
    sweep = prepare(evidence, "status_quo", "JPN.trust_in_us=0.2,0.6", "tariff=0,20")
    assert sweep.plan.replaced_ranges == ("countries.JPN.hub_trust",)
