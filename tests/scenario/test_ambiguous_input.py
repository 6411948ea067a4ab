"""What is ambiguous is refused on every route, and each spelling that the refusal names gives its value."""

from __future__ import annotations

import unicodedata
from pathlib import Path

import pytest

import sim
from sim.extras.web.endpoint import answer_explorer_request
from sim.scenario.loader import load_scenario
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid
from sim.scenario.wording.setting_labels import label_setting
from sim.studies.simulation.provenance import extract_evidence_for_analysis
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep, load_sweep_file
from sim.studies.sweeps.reading.saved_file import render_sweep_files

pytestmark = pytest.mark.usefixtures("in_empty_folder")


@pytest.fixture
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def load_text(text, parent="status_quo", sets=()):
    Path("mine.yaml").write_text(f"extends: {parent}\n{text}\n", encoding="utf-8")
    return load_scenario("mine.yaml", sets)


def read_levers(scenario):
    return apply_policies_to_neutral_levers(scenario.policies, build_time_grid(scenario.evidence, scenario))


def prepare_sweep(evidence, vary):
    return load_scenario_sweep(evidence, SweepCommandLineOverrides(scenarios=("status_quo",), vary=(vary,)))


PARAMETERS = [
    ("export_share_challenger", "0.3", {"30%": 30, "0.3%": 0.3}),
    ("defence_effort", "0.02", {"2%": 2, "0.02%": 0.02}),
    ("defence_effort", "55", {"55%": 55}),
    ("gdp", "4.2", {"4.2 trillion": 4200, "4.2 billion": 4.2}),
    ("hub_troops", "30000", {"30000 thousand": 30000}),
    ("other_threat", "40", {"40%": 0.4, "4000%": 40}),
    ("distance_challenger", "1.3", {"1.3 km": 1.3}),
    ("hub_trust", "+0.1", {}),
]
ROUTES = {
    "file": lambda name, text: load_text(f"countries: {{Japan: {{{name}: {text}}}}}"),
    "set": lambda name, text: load_scenario("status_quo", [f"Japan.{name}={text}"]),
    "table": lambda name, text: load_text(f"country_table: [[country, {name}], [Japan, {text}]]"),
    "python": lambda name, text: sim.load_scenario("status_quo", {f"Japan.{name}": to_python(text)}),
    "mapping": lambda name, text: load_scenario({"countries": {"Japan": {name: to_python(text)}}}),
}


def to_python(text):
    return float(text) if text[0].isdigit() and text[-1].isdigit() else text


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize(("name", "text", "spellings"), PARAMETERS)
def test_parameter_is_refused_and_its_spellings_work(route, name, text, spellings):
    with pytest.raises(sim.InputError, match=r"ambiguous|looks like") as caught:
        ROUTES[route](name, text)
    for spelling, value in spellings.items():
        assert spelling in str(caught.value)
        assert get_numeric_scenario_setting(ROUTES[route](name, spelling), f"countries.JPN.{name}") == value


@pytest.mark.parametrize(("name", "text", "spellings"), PARAMETERS)
def test_sweep_and_page_refuse_the_same(evidence, name, text, spellings):
    with pytest.raises(sim.InputError, match=r"--vary .*(ambiguous|looks like)"):
        prepare_sweep(evidence, f"Japan.{name}=0:{text}")
    for spelling, value in spellings.items():
        assert prepare_sweep(evidence, f"Japan.{name}=0:{spelling}").points.columns[0].max() == value
    opened = {"scenario": f"extends: status_quo\ncountries: {{Japan: {{{name}: {text}}}}}\n", "fileName": "a.yaml"}
    (problem,) = answer_explorer_request(opened)["problems"]
    assert "ambiguous" in problem or "looks like" in problem


@pytest.mark.parametrize(
    ("policy", "field", "text", "spellings"),
    [
        ("tariff", "rate", "0.3", {"30%": 30, "0.3%": 0.3}),
        ("tariff", "rate", "+10", {"10": 10}),
        ("tariff", "change", "-0.25", {"-25": -25, "-0.25 points": -0.25}),
        ("burden_demand", "target", "0.05", {"5%": 5, "0.05%": 0.05}),
        ("troop_change", "change", "10", {"10%": 0.1, "1000%": 10}),
        ("set_parameter, parameter: Japan.trade_dependence", "value", "0.2", {"20%": 20, "0.2%": 0.2}),
    ],
)
def test_policy_field_is_refused_and_its_spellings_work(policy, field, text, spellings):
    with pytest.raises(sim.InputError, match=rf"mine.yaml:2:\d+: policies\[0\].{field}: .* is ambiguous") as caught:
        load_text(f"policies: [{{type: {policy}, {field}: {text}}}]")
    for spelling, value in spellings.items():
        assert spelling in str(caught.value)
        assert getattr(load_text(f"policies: [{{type: {policy}, {field}: {spelling}}}]").policies[0], field) == value


@pytest.mark.parametrize(
    ("override", "advice"),
    [
        ("tariff+=0.25", "write +=25 or '+=0.25 points'"),
        ("Japan.working_age_change-=0.3", "write -=30 or -=0.3%"),
        ("Japan.trade_dependence+=50%", "write +=50 for points, or *=1.5"),
        ("Japan.hub_troops=30_000", "write '30000 thousand'"),
        ("Japan.hub_troops=30 000", "write '30000 thousand'"),
        ("tariff.change='+0.25'", "write 25 or '0.25 points'"),
        ("Japan.trust_in_us=+0.1", "write 0.1 for the new value, or +=0.1"),
        ("countries.Japan={trust_in_us: +0.1}", "write 0.1 for the new value, or +=0.1"),
        ("policies.more={type: tariff, rate: +5}", "write 5 for the new value, or +=5"),
    ],
)
def test_ambiguous_change_is_refused(override, advice):
    with pytest.raises(sim.InputError) as caught:
        load_scenario("tariffs_rise", [override])
    assert advice in str(caught.value)


@pytest.mark.parametrize(
    "override",
    [
        "Japan.defence_spending=0.9",
        "Japan.growth_per_worker=0.5",
        "Japan.gdp*=0.001",
        "Japan.gdp+=5",
        "Japan.trade_dependence*=0.01",
        "Japan.trade_dependence-=5%",
        "Japan.hub_troops=0",
        "Japan.government_orientation=+0.5",
        "Japan.tariff=0",
        "tariff.change=+5",
        "countries.MNG.export_share_hub=0.2",  # it exports next to nothing there
        "countries={JPN: {export_share_hub: 0.2}, AUS: {export_share_hub: 8}}",  # the author knows the unit
    ],
)
def test_clear_value_is_accepted(override):
    assert load_scenario("whole_theatre", [override]).overrides


@pytest.mark.slow
def test_generated_values_are_not_refused(evidence):
    sweep = prepare_sweep(evidence, "Japan.tariff=0:2")
    assert sweep.points.columns[0].tolist() == [0, 0.5, 1, 1.5, 2]
    assert prepare_sweep(evidence, "troop_change.change").points.columns[0].max() == 10

    Path("sweep.yaml").write_text(render_sweep_files(prepare_sweep(evidence, "tariff=0%,0.5%"))["sweep.yaml"], "utf-8")
    repeated = load_sweep_file(Path("sweep.yaml"), evidence, SweepCommandLineOverrides())
    assert repeated.points.columns[0].tolist() == [0, 0.5]

    scenario = load_scenario("status_quo", ["Japan.tariff=0.5%"])
    assert load_scenario(scenario.resolved()).policies[0].rate == 0.5
    assert load_scenario(scenario, ["seed=1"]).policies[0].rate == 0.5
    slider = {"extends": "status_quo", "horizon": 2028, "countries": {"JPN": {"export_share_challenger": 0.5}}}
    assert answer_explorer_request({"scenario": slider, "worlds": 2, "explain": False})["worlds"] == 2


@pytest.mark.slow
def test_saved_sweep_is_checked_once_its_values_are_edited(evidence):
    saved = render_sweep_files(prepare_sweep(evidence, "tariff=0%,0.5%"))["sweep.yaml"]

    def load_edited(old, new):
        assert old in saved
        Path("sweep.yaml").write_text(saved.replace(old, new), "utf-8", newline="\r\n")
        return load_sweep_file(Path("sweep.yaml"), evidence, SweepCommandLineOverrides())

    assert load_edited("seed: 2026", "seed: 1").plan.seed == 1
    with pytest.raises(sim.InputError, match=r"sweep.yaml:\d+.*write 0,30% or 0,0.3%"):
        load_edited("0.5]", "0.3]")
    assert load_edited("0.5]", "30%]").points.columns[0].tolist() == [0, 30]


def test_sweep_file_and_its_table_are_checked(evidence):
    Path("points.csv").write_text("policies.tariff.rate\n0.1\n0.3\n", "utf-8")
    for levers in ("{tariff: [0.1, 0.3]}", "{tariff: }\ndesign: {type: table, file: points.csv}"):
        Path("mine.yaml").write_text(f"base: status_quo\nlevers: {levers}\n", "utf-8")
        with pytest.raises(sim.InputError, match=r"write 10%,30% or 0\.1%,0\.3%"):
            load_sweep_file(Path("mine.yaml"), evidence, SweepCommandLineOverrides())


SECTOR = "type: tariff, change: 50, coverage: 30%, countries: [Japan]"


@pytest.mark.parametrize(
    ("parent", "text", "advice"),
    [
        ("status_quo", "horizon: {start: 1990, end: 2010}", "write 'edition' (1951, 1970, 1990"),
        ("status_quo", "horizon: {start: 2029}", "give its policy a 'start'"),
        ("status_quo", "countries: {JPN: {mistrust: {KOR: 0.1}}, KOR: {mistrust: {JPN: 0.9}}}", "a pair has one value"),
        ("status_quo", "policies: [{type: embargo, share: 9%, while: defence_spending < 0.02}]", "write 2% or 0.02%"),
        ("status_quo", f"policies: [{{{SECTOR}}}, {{{SECTOR}}}]", "one 'sector' for the same goods, or two"),
        ("status_quo", f"policies: [{{{SECTOR}, sector: car}}, {{{SECTOR}, sector: cars}}]", "one 'sector'"),
        ("car_tariffs", "policies: [{type: tariff, change: -12.5, coverage: 34%, countries: [JPN]}]", "('cars')"),
        ("asian_nato", "policies: [{id: pact, in_force: true, end: 2035}]", "ends only an offer"),
        ("asian_nato", "policies: [{type: minilateral, members: [JPN, KOR], depth: 20%, duty: true}]", "one alliance"),
    ],
)
def test_ambiguous_or_ignored_entry_is_refused(parent, text, advice):
    with pytest.raises(sim.InputError, match=r"mine\.yaml:2") as caught:
        load_text(text, parent)
    assert advice in str(caught.value)


def test_controls_of_the_page_cannot_merge_sectors():
    tariff = {"type": "tariff", "change": 50, "coverage": 0.3}
    (problem,) = answer_explorer_request({"scenario": {"extends": "status_quo", "policies": [tariff] * 2}})["problems"]
    assert "one 'sector'" in problem


def test_deal_on_cars_takes_back_the_rise_of_car_tariffs():
    deal = "{type: tariff, start: 2030, change: -12.5, sector: cars, coverage: 34%, countries: [Japan]}"
    scenario = load_text(f"policies: [{deal}]", "car_tariffs")
    on_parts = read_levers(scenario)._part_tariff[:, :, scenario.include.index("JPN")]
    assert on_parts[3].sum() == pytest.approx(12.5 * 0.34)
    assert not on_parts[4:].any()


def test_customs_code_keeps_its_leading_zero():
    scenario = load_text(f"policies: [{{{SECTOR}, sector: 0701}}, {{{SECTOR}, sector: '0701'}}]")
    assert [policy.sector for policy in scenario.policies] == ["0701", "0701"]


def test_label_names_the_sector(evidence):
    facts = extract_evidence_for_analysis(evidence, ())
    assert "“cars”" in label_setting("policies.japan.change", load_scenario("car_tariffs").resolved(), facts)


def test_decomposed_accents_stay_in_a_name():
    assert load_text(unicodedata.normalize("NFD", "name: Corée réarmée")).name == "corée_réarmée"


@pytest.mark.parametrize(("exempt", "waived"), [("ally: 100%", 25), ("ally: 40%", 10), ("ally: 100%, pact: 0", 0)])
def test_members_keep_the_exemption_of_allies(exempt, waived):
    scenario = load_text(f"policies: [{{type: tariff, change: 25, exempt: {{{exempt}}}}}]", "asian_nato")
    assert read_levers(scenario).waiver[-1, list(scenario.evidence.postures).index("pact"), 0] == waived


@pytest.mark.parametrize("kind", ["coercion", "inducement", "assertiveness"])
def test_later_strength_holds(kind):
    first = f"{{type: {kind}, start: 2028-07-02, end: 2032, strength: 2}}"  # the middle of a leap year
    levers = read_levers(load_text(f"policies: [{first}, {{type: {kind}, start: 2030, end: 2030, strength: 3}}]"))
    assert getattr(levers, kind)[:8] == pytest.approx([1, 1, 1.5, 2, 3, 2, 2, 1])


@pytest.mark.parametrize(
    ("terms", "others", "allies"),
    [
        ("rate: 10%, exempt: {ally: 100%}", 10, 10),
        ("rate: 0%, exempt: {ally: 50%}", 0, 0),
        ("rate: 10%, exempt: {ally: 100%}, start: 2027-07-01", 10, 10),
        ("rate: 25%, exempt: {ally: 100%}", 25, 13.1),
        ("change: -5, exempt: {ally: 100%}", 8.1, 13.1),  # which says that allies are left out of a cut
    ],
)
def test_exemption_from_a_rate_never_raises_a_tariff(terms, others, allies):
    """Japan pays 13.1% in the base year."""
    scenario = load_text(f"policies: [{{type: tariff, {terms}}}]")
    grid, levers = build_time_grid(scenario.evidence, scenario), read_levers(scenario)
    japan = grid.countries.index("JPN")
    rate = 13.1 + levers.tariff[-1, japan]
    assert [rate, rate - levers.waiver[-1, grid.postures.index("ally"), japan]] == pytest.approx([others, allies])
    assert not levers._part_waiver[..., japan].any()


def test_posture_can_be_left_out_of_a_cut():
    """Japan pays 13.1% in the base year."""
    scenario = load_text("policies: [{type: tariff, rate: 5%, exempt: {accommodate: 100%}, exempt_from_cut: true}]")
    grid, levers = build_time_grid(scenario.evidence, scenario), read_levers(scenario)
    japan = grid.countries.index("JPN")
    rates = dict(zip(grid.postures, 13.1 + levers.tariff[-1, japan] - levers.waiver[-1, :, japan], strict=True))
    assert (rates["accommodate"], rates["ally"]) == pytest.approx((13.1, 5))


@pytest.mark.parametrize("change", ["Japan.hub_tariff=50", "China.regime=0.9", "powers.PRK.capability=20"])
def test_value_that_is_only_for_reference_is_refused(change):
    with pytest.raises(sim.InputError, match="for reference"):
        sim.load_scenario("status_quo", [change])
    with pytest.raises(sim.InputError, match="for reference"):
        sim.sweep("status_quo", vary=[f"{change},1"])


def test_value_for_reference_is_refused_in_a_table_and_as_a_what_if_of_an_added_country():
    table = {"country_table": [["country", "hub_tariff"], ["Japan", 50]]}
    added = {"countries": {"PAK": {"like": "IDN", "near": "IND", "gdp": 375, "what_if": {"hub_tariff": 50}}}}
    for content in (table, added):
        with pytest.raises(sim.InputError, match="for reference"):
            sim.load_scenario({"extends": "status_quo", **content})


@pytest.mark.parametrize("path", ["Japan.trust_in_us", "policies.dialogue.strength"])
def test_plus_sign_of_a_level_is_refused_on_any_value_of_a_sweep(path):
    with pytest.raises(sim.InputError, match=r"\+0\.1 is ambiguous"):
        sim.sweep("status_quo", vary=[f"{path}=+0.1,0.2"], runs=1, until=2027)


@pytest.mark.parametrize("change", ["China.latitude=100", "China.longitude=200", "taiwan_strait.latitude=-91"])
def test_place_off_the_globe_is_refused(change):
    with pytest.raises(sim.InputError, match=r"between -90 and 90|at most 180"):
        sim.load_scenario("status_quo", [change])
