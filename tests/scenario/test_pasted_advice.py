"""A spelling that a message builds from the user's input gives what the user meant when it is pasted."""

from __future__ import annotations

import math
import re
from datetime import date
from pathlib import Path

import pytest

import sim
from sim.common.parsing.csv_reader import InputTable
from sim.evidence.retired import load_retired_coefficients
from sim.scenario.comparison.collection import describe_unread_subfolders, expand_collection
from sim.scenario.comparison.comparability import check_same_scope
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario
from sim.scenario.names.country_resolvers import build_scenario_resolver
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.scenario.reactions import build_reaction_schedule
from sim.scenario.schedule import build_time_grid
from sim.studies.sweeps.design import SweepDesign
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

JAPAN = "countries:\n  Japan:\n    %s"
TARIFF = "policies:\n  - type: tariff\n    change: 25\n    %s"
TABLE = "country_table:\n  - [country, trust_in_us]\n  %s"
TABLE_OF = "country_table: [[country, %s], [Japan, %s]]"
TRUST = "countries.JPN.hub_trust"
EXPORTS = "countries.JPN.export_share_challenger"


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def load(text="", sets=(), parent="asian_nato"):
    Path("mine.yaml").write_text(f"extends: {parent}\n{text}\n", encoding="utf-8")
    return load_scenario("mine.yaml", sets)


def list_notes(scenario):
    return list(describe_scenario_warnings([scenario], scenario.evidence))


def find_advice(pattern, text="", sets=(), parent="asian_nato"):
    """Return the parts of a scenario's error or notes that a pattern captures."""
    try:
        message = "\n".join(list_notes(load(text, sets, parent)))
    except sim.InputError as error:
        message = str(error)
    match = re.search(pattern, message)
    assert match, message
    return match.groups()


@pytest.mark.parametrize(
    ("entry", "typed", "pattern", "path", "numbers"),
    [
        (JAPAN % "trust_in_us: %s", "0,4", r"write (\S+)", TRUST, [0.4]),
        (JAPAN % "trust_in_us: %s", "40,5%", r"write (\S+)", TRUST, [0.405]),
        (JAPAN % "trust_in_us: %s", "'0.4'", r"write (\S+), without quotes", TRUST, [0.4]),
        (JAPAN % "trust_in_us: %s", "40", r"add the sign, as in (\S+)", TRUST, [0.4]),
        (JAPAN % "trade_dependence: %s", "0,5%", r"write (\S+)", EXPORTS, [0.5]),
        ("parameters:\n  heed: %s", "1,500", r", or (\S+) if the comma", "parameters.heed", [1.5]),
        (JAPAN % "gdp: %s", "4,500", r"write (\S+), or", "countries.JPN.gdp", [4500]),
        ("policies: [{type: tariff, change: %s}]", "15%", r"write (.+)", "policies.1.change", [15]),
        ("policies: [{type: tariff, change: %s}]", "0.5%", r"write (.+)", "policies.1.change", [0.5]),
        ("policies: [{type: growth, power: hub, change: %s}]", "-1%", r"write (.+)", "policies.1.change", [-1]),
        (TARIFF % "exempt: %s", "{allies: 1}", r"write ({.*})", "policies.1.exempt.ally", [1]),
        (TARIFF, "exempt: {network: 0.5}", r"them too, write (.*})", "policies.1.exempt.pact", [0.5]),
        (TABLE % "- [Japan, %s]", "40", r"per cent, write (\S+) or (\S+)", TRUST, [0.4, 0.4]),
        (TABLE % "- [Japan, %s]", "0,45", r"as in (0.45)", TRUST, [0.45]),
        (TABLE % "- %s", "Japan", r"such as (\[Japan, 0.4\])", TRUST, [0.4]),
        (TABLE, "Japan\t0.4", r"write it as (.*\])", TRUST, [0.4]),
        ("%s", "runs:20", r"after the colon; write (.*)", "replicates", [20]),
        ("%s", "steps: 10", r"2026 to 2035, write (.*)", "horizon.end", [2035]),
        ("%s", "end: 2040", r"unknown key; write (.*)", "horizon.end", [2040]),
        ("%s", "trust_in_us: 0.3", r"unknown key; write (.*)", "countries.all.hub_trust", [0.3]),
        ("horizon: 2032\nstep: %s", "0.0001", r"shortest step for 7 years is (\S+)", "step", [1 / 285]),
        ("step: %s", "0.3", r"such as (1), (0.25) or (1/12)", "step", [1, 0.25, 1 / 12]),
    ],
)
def test_spelling_in_a_file_gives_the_number(entry, typed, pattern, path, numbers):
    spellings = find_advice(pattern, entry % typed)
    pasted = [get_numeric_scenario_setting(load(entry % spelling), path) for spelling in spellings]
    assert pasted == pytest.approx(numbers)


@pytest.mark.parametrize(
    ("field", "typed", "value"),
    [("start", "1.3.2028", date(2028, 3, 1)), ("countries", "JPN, AUS", ("JPN", "AUS"))],
)
def test_spelling_in_a_file_gives_the_date_or_list(field, typed, value):
    (spelling,) = find_advice(r"; write (.*)", TARIFF % f"{field}: {typed}")
    assert getattr(load(TARIFF % f"{field}: {spelling}").policies[1], field) == value


@pytest.mark.parametrize(
    ("parent", "key", "value", "path"),
    [
        ("asian_nato", "Japan.trust_in_us", 0.3, TRUST),
        ("asian_nato", "parameters.heed", 2, "parameters.heed"),
        ("asian_nato", "pact.quorum", 2, "policies.0.quorum"),
        ("asian_nato", "formal_pact.quorum", 2, "policies.0.quorum"),
        ("asian_nato", "tariff.rate", 25, "policies.1.rate"),
        ("status_quo", "commitment.change", -0.2, "policies.0.change"),
        ("us_retreat", "commitment.change", -0.2, "policies.2.change"),
    ],
)
def test_entry_for_a_dotted_key_gives_the_number(parent, key, value, path):
    (entry,) = find_advice(r"in a file, write (.*)", f"{key}: {value}", parent=parent)
    assert get_numeric_scenario_setting(load(entry.replace("VALUE", str(value)), parent=parent), path) == value


def test_entry_for_the_tariff_on_one_country_spares_the_others():
    (entry,) = find_advice(r"in a file, write (.*)", "Japan.tariff: 25")
    tariff = load(entry.replace("VALUE", "25")).policies[1]
    assert (tariff.type, tariff.countries, tariff.rate) == ("tariff", ("JPN",), 25)


@pytest.mark.parametrize(("typed", "severity"), [("crisis", "serious"), ("blockade", "blockade")])
def test_fields_for_a_kind_of_crisis_give_its_severity(typed, severity):
    entry = "policies: [{%s, start: 2030, flashpoints: [taiwan_strait]}]"
    fields = find_advice(r"write '(type: war)' with '(severity: \w+)'", entry % f"type: {typed}")
    assert load(entry % ", ".join(fields)).policies[1].severity == severity


@pytest.mark.parametrize(
    ("typed", "pattern", "override", "path", "numbers"),
    [
        ("trust_in_us=0.3", r"write (all\S+) or", "%s=0.3", "countries.all.hub_trust", [0.3]),
        ("trust_in_us=0.3", r" or (Japan\S+)", "%s=0.3", TRUST, [0.3]),
        ("pact.quorum=5", r"as with --set (\S+)", "%s", "policies.0.quorum", [3]),
        ("pact.minimum=5", r"as with --set (\S+)", "%s", "policies.0.minimum", [3]),
        ("horizon=10", r"2026 to 2035, write (\S+)", "%s", "horizon.end", [2035]),
        ("tariff+=0.25", r"write (\S+) or '(.*)'", "tariff%s", "policies.1.change", [25, 0.25]),
        # These start from Japan's 20% of exports.
        ("Japan.trade_dependence=*2", r"did you mean '(.*)'", "%s", EXPORTS, [40]),
        ("Japan.trade_dependence=+5", r"or (\+=\S+) in an option", "Japan.trade_dependence%s", EXPORTS, [25]),
        ("Japan.trade_dependence+=50%", r"write (\S+) .* or (\S+)", "Japan.trade_dependence%s", EXPORTS, [70, 30]),
        ("Japan.trade_dependence+=0.1", r"write (\S+) or (\S+)", "Japan.trade_dependence%s", EXPORTS, [30, 20.1]),
    ],
)
def test_spelling_of_an_override_gives_the_number(typed, pattern, override, path, numbers):
    text = JAPAN % "trade_dependence: 20" if path == EXPORTS else ""
    spellings = find_advice(pattern, text, [typed])
    pasted = [get_numeric_scenario_setting(load(text, [override % spelling]), path) for spelling in spellings]
    assert pasted == pytest.approx(numbers)


@pytest.mark.parametrize(
    ("row", "pattern", "name", "path", "number"),
    [
        ("[China, 0.4]", r"with --set (\S+)", "gdp=20000", "powers.CHN.gdp", 20000),
        ("[allies, 0.4]", r"use --set (\S+)", "trust_in_us=0.4", TRUST, 0.4),
    ],
)
def test_override_in_place_of_a_row_gives_the_number(row, pattern, name, path, number):
    (override,) = find_advice(pattern, TABLE % f"- {row}")
    assert get_numeric_scenario_setting(load(sets=[override.replace("NAME=VALUE", name)]), path) == number


def test_override_includes_the_country_of_a_row():
    text = TABLE % "- [Mongolia, 0.4]"
    scenario = load(text, find_advice(r"use --set (add\+=\w+)", text))
    assert "MNG" in scenario.include
    assert list_notes(scenario) == []


@pytest.mark.parametrize(
    ("typed", "part", "pattern", "meant"),
    [
        ("trust < 30", "trust < 30", r"did you mean '(.*)'", "trust < 0.3"),
        ("effort < 0.02", "0.02", r"write (\S+) or", "effort < 2"),
        ("war.South Korea", "war.South Korea", r"write '(war\.\w+)'", "war.korea"),
        ("war.KOR", "war.KOR", r"this meaning, '(.*)'", "war.KOR >= 1"),
        ("nuclear.allies", "nuclear.allies", r"all of them, write '(.*?)'", "nuclear.allies == 100%"),
        ("nuclear.allies", "nuclear.allies", r"for any, '(.*?)'", "nuclear.allies > 0%"),
        ("posture == ally or pact", "pact", r"this meaning, '(.*?)'", "posture == ally or pact_in_force"),
        ("year > 2030", "year > 2030", r"write '(.*?)'", "year >= 2031"),
        ("posture == ally or pact", "pact", r"write '(member)'", "posture == ally or member"),
        ("posture == ally", "posture == ally", r"count them, write '(.*?)'", "posture == ally or member"),
        ("posture == ally and war", "posture == ally", r"write '(.*?)'", "(posture == ally or member) and war"),
        ("not posture == ally", "posture == ally", r"write '(.*?)'", "not (posture == ally or member)"),
        ("posture != ally", "posture != ally", r"leave them out, '(.*?)'", "posture != ally or member"),
        ("year == 2030", "year == 2030", r"whole year, write '(.*?)'", "year >= 2030 and year < 2031"),
        ("not year == 2030", "year == 2030", r"write '(.*?)'", "not (year >= 2030 and year < 2031)"),
        ("year != 2030 and war", "year != 2030", r"write '(.*?)'", "(year < 2030 or year >= 2031) and war"),
        ("year <= 2030 and war", "year <= 2030", r"write '(.*?)'", "year < 2031 and war"),
    ],
)
def test_spelling_of_a_test_gives_the_whole_condition(typed, part, pattern, meant):
    entry = "step: 0.25\nhorizon: 2033\n" + TARIFF % "while: %s"
    if part.endswith("ally"):
        entry += "\n  - {id: pact, led: false}"
    (spelling,) = find_advice(pattern, entry % typed)
    pasted = load(entry % typed.replace(part, spelling))
    assert read_condition(pasted) == read_condition(load(entry % meant))
    assert list_notes(pasted) == []


def read_condition(scenario):
    (reaction,) = build_reaction_schedule(scenario, build_time_grid(scenario.evidence, scenario)).reactions
    return reaction.condition


@pytest.mark.parametrize(
    ("entry", "pattern"),
    [
        (TARIFF % "while: alignment.all < 0.3 %s", r"add '(and not conquered.TWN)'"),
        (TARIFF % "announced: true\n    while: posture == hedge %s", r"add '(or posture == accommodate)'"),
    ],
)
def test_addition_to_a_condition_ends_its_note(entry, pattern):
    assert list_notes(load(entry % find_advice(pattern, entry % ""))) == []


def test_names_for_an_unknown_one_are_conditions():
    names = find_advice(r"or an event, such as (\w+), (\S+), (\w+) or (\w+)", TARIFF % "when: xyzzy")
    conditions = [read_condition(load(TARIFF % f"when: {name} > 0.5")) for name in names]
    assert [test.value.column.name for test in conditions] == ["member", "alignment", "pact_in_force", "serious_crisis"]


def test_condition_with_the_suggested_country_is_accepted():
    entry = "policies: [{type: commitment, change: 10%%, when: %s < 0.3}]"
    (name,) = find_advice(r"name of a country, as in (\S+),", entry % "trust")
    (test,) = read_condition(load(entry % name)).iter_tests()
    assert (test.value.column.name, test.value.units) == ("trust", ("AUS",))


def test_pattern_includes_the_subfolders():
    Path("ideas/more").mkdir(parents=True)
    for name in ("ideas/a.yaml", "ideas/more/b.yaml"):
        Path(name).write_text("extends: status_quo", encoding="utf-8")
    (note,) = describe_unread_subfolders(Path("ideas"))
    files = expand_collection(re.search(r'to include them, give "(.*)"', note)[1])
    assert [Path(file).name for file in files] == ["a.yaml", "b.yaml"]


@pytest.mark.parametrize(
    ("typed", "pattern", "pasted", "values"),
    [
        ("tariff=5,2,9,4", r"or write (\[.*\]) for the values", "tariff=%s", [2, 4, 5, 9]),
        ("Japan.gdp=*1,2", r"did you mean '(.*)'", "%s", [1, 2]),
        ("Japan.gdp*=", r"after \*=, as in (\S+)", "Japan.gdp*=%s", [0.5, 1, 1.5]),
    ],
)
def test_spelling_of_a_sweep_gives_its_points(evidence, typed, pattern, pasted, values):
    def list_points(vary):
        changes = SweepCommandLineOverrides(scenarios=("status_quo",), vary=(vary,))
        return sorted(load_scenario_sweep(evidence, changes).points.columns[0])

    with pytest.raises(sim.InputError) as caught:
        list_points(typed.removesuffix("="))
    assert list_points(pasted % re.search(pattern, str(caught.value))[1]) == values


def test_sizes_of_a_sobol_design_are_accepted():
    with pytest.raises(ValueError, match="power of two") as caught:
        SweepDesign(type="sobol", points=100)
    sizes = re.search(r"as 'points', such as (\d+) or (\d+)", str(caught.value)).groups()
    assert [SweepDesign(type="sobol", points=int(size)).points for size in sizes] == [64, 128]


def test_range_in_place_of_a_date_has_its_ends():
    (spelling,) = find_advice(r"write a range as (\S+),", TABLE_OF % ("defence_effort", "1-Feb"))
    written = JAPAN % "what_if: {defence_effort: {low: 1, value: 1.5, high: 2}}"
    assert load(TABLE_OF % ("defence_effort", spelling)).countries == load(written).countries


@pytest.mark.parametrize(
    ("typed", "pattern", "numbers"),
    [
        ("1.250", r"may mean .*; write (\S+), or (\S+)", [1250, 1.25]),
        ("1,250", r"may mean .*; write (\S+), or (\S+)", [1250, 1.25]),
        ("25%", r"may mean (\S+) or (\S+); write one", [0.25, 25]),
    ],
)
def test_readings_of_a_cell_give_their_numbers(typed, pattern, numbers):
    def read_cell(cell):
        Path("table.csv").write_text(f"name;change\nJapan;{cell}\n", encoding="utf-8")
        table = InputTable(Path("table.csv"))
        (text,) = table.read_column("change", "percentage_points")
        table.raise_if_invalid()
        return float(text)

    with pytest.raises(sim.InputError) as caught:
        read_cell(typed)
    assert [read_cell(spelling) for spelling in re.search(pattern, str(caught.value)).groups()] == numbers


@pytest.mark.parametrize(("header", "pattern"), [("year", r"call it ('#year')"), ("''", r"call it ('notes')")])
def test_header_turns_a_column_into_a_remark(header, pattern):
    entry = TABLE_OF % ("trust_in_us, %s", "0.4, 2030")
    scenario = load(entry % find_advice(pattern, entry % header))
    assert scenario.countries == load(JAPAN % "trust_in_us: 0.4").countries


def test_override_in_place_of_a_cell_adds_to_the_value():
    (override,) = find_advice(r"and --set (\S+) adds", TABLE_OF % ("trust_in_us", "+=0.1"))
    override = override.replace("COUNTRY", "Japan").replace("NUMBER", "0.1")
    assert get_numeric_scenario_setting(load(JAPAN % "trust_in_us: 0.3", [override]), TRUST) == pytest.approx(0.4)


def test_spellings_of_a_small_change_give_their_numbers():
    text, override = JAPAN % "working_age_change: -10", "Japan.working_age_change-=%s"
    spellings = find_advice(r"write -=(\S+) or -=(\S+)", text, [override % 0.3])
    path = "countries.JPN.working_age_change"
    pasted = [get_numeric_scenario_setting(load(text, [override % spelling]), path) for spelling in spellings]
    assert pasted == pytest.approx([-40, -10.3])


def test_entry_with_an_id_changes_the_inherited_strength():
    parent = "chinese_coercion"
    (entry,) = find_advice(r"change it with ({.*})", "policies: [{type: coercion, strength: 2}]", parent=parent)
    (coercion,) = load(f"policies: [{entry.replace('...', 'strength: 2')}]", parent=parent).policies
    assert (coercion.type, coercion.start, coercion.strength) == ("coercion", 2027, 2)


def test_entry_with_an_id_changes_the_inherited_pact():
    second = "policies: [{type: formal_pact, id: wider, invited: [JPN, KOR]}]"
    entry, field = find_advice(r"change it with ({.*}), and list .* under '(\w+)'", second)
    (pact,) = load(f"policies: [{entry.replace('...', f'{field}: [KOR]')}]").policies
    assert (pact.invited, pact.open_to, pact.preparedness) == (("AUS", "JPN", "PHL"), ("KOR",), 0.6)


def test_entry_removes_the_inherited_pact():
    (field,) = find_advice(r"only its 'id' and '(.*)'", "policies: [{id: pact, remove: true, quorum: 2}]")
    assert not load(f"policies: [{{id: pact, {field}}}]").policies


def test_last_year_of_a_step_keeps_two_tariffs_apart():
    entry = "policies: [{type: tariff, change: 10, start: 2027, end: %s}, {type: tariff, change: 20, start: 2030}]"
    scenario = load(entry % find_advice(r"let the earlier policy end in (\d+)", entry % 2030))
    assert [policy.span[:2] for policy in scenario.policies[1:]] == [(2027, 2030), (2030, math.inf)]
    assert list_notes(scenario) == []


def test_switch_gives_a_coefficient_its_effect():
    entry = "policies: [{id: pact, start: 2027, in_force: true}]\nparameters: {member_trust: 0.9, %s: %s}"
    setting = find_advice(r"to change that, set (\w+) to (\d)", entry % ("mutual_defence", 0))
    assert list_notes(load(entry % setting)) == []


def test_key_selects_the_countries():
    (key,) = find_advice(r"simulated, write '(\w+)' instead", "countries: [AUS, JPN, PHL]")
    assert list(load(f"{key}: [AUS, JPN, PHL]").include) == ["AUS", "JPN", "PHL"]


@pytest.mark.slow
def test_editions_start_in_their_years():
    key, years = find_advice(r"write '(\w+)' \((.*?)\)", "horizon: {start: 1990, end: 2010}", parent="status_quo")
    assert load(f"{key}: 1990\nhorizon: {{start: 1990, end: 2010}}", parent="status_quo").data_year == 1990
    assert [load_scenario({key: int(year)}).start for year in years.split(", ")] == [1951, 1970, 1990, 2000, 2015]


def test_postures_in_place_of_membership_are_taken():
    entry = JAPAN % "posture: %s"
    (names,) = find_advice(r"has no pact; use (.*)", entry % "pact", parent="status_quo")
    scenarios = [load(entry % name, parent="status_quo") for name in names.split(", ")]
    postures = [EffectiveValues(scenario).find_status("JPN")[0] for scenario in scenarios]
    assert postures == ["accommodate", "hedge", "network", "ally"]


def test_postures_without_a_treaty_can_be_decided():
    entry = "policies: [{type: decision, start: 2035, country: JPN, posture: %s}]"
    (names,) = find_advice(r"has ended; use (.*)", entry % "ally", parent="hub_exit")
    postures = [load(entry % name, parent="hub_exit").policies[-1].posture for name in names.split(", ")]
    assert postures == ["accommodate", "hedge", "network"]


def test_replacements_of_retired_coefficients_can_be_set():
    advice = " ".join(retired.advice for retired in load_retired_coefficients().values())
    paths = set(re.findall(r"use (parameters\.\w+)", advice))
    assert "parameters.gifts" in paths
    scenario = load(sets=[f"{path}*=0.9" for path in paths])
    assert {f"parameters.{name}" for name in scenario.parameters} == paths


@pytest.mark.parametrize(
    ("other", "pattern"),
    [("status_quo", r"give (\S+) in place of status_quo"), ("hub_exit", r"a file beside it that has '(.*?)'")],
)
def test_own_file_is_used_on_both_sides(evidence, other, pattern):
    Path("own").mkdir()
    Path("own/status_quo.yaml").write_text(JAPAN % "trust_in_us: 0.2", encoding="utf-8")
    Path("own/idea.yaml").write_text(f"extends: status_quo\n{TARIFF % ''}", encoding="utf-8")
    with pytest.raises(sim.InputError) as caught:
        load_and_harmonise_scenarios([other, "own/idea.yaml"], (), evidence)
    baseline = re.search(pattern, str(caught.value))[1]
    if baseline.startswith("extends:"):
        Path("own/base.yaml").write_text(baseline, encoding="utf-8")
        baseline = "own/base.yaml"
    scenarios = load_and_harmonise_scenarios([baseline, "own/idea.yaml"], (), evidence)
    assert [get_numeric_scenario_setting(scenario, TRUST) for scenario in scenarios] == [0.2, 0.2]
    assert len(scenarios[0].policies) == len(load(parent=other).policies)


@pytest.mark.parametrize(("pattern", "count"), [(r"use --set (\S+) or", 3), (r"or --set (\S+)", 2)])
def test_override_gives_two_scenarios_the_same_countries(evidence, pattern, count):
    def load_both(*sets):
        files = [{"extends": "status_quo", "include": codes} for codes in (["JPN", "KOR"], ["JPN", "KOR", "AUS"])]
        scenarios = load_and_harmonise_scenarios(files, sets, evidence)
        check_same_scope(scenarios)
        return scenarios

    with pytest.raises(sim.InputError) as caught:
        load_both()
    override = re.search(pattern, str(caught.value))[1].replace("CODE", "AUS")
    assert [len(scenario.include) for scenario in load_both(override)] == [count, count]


def test_override_makes_a_country_known():
    reason, _ = build_scenario_resolver(load()).explain("Mongolia")
    override = re.search(r"add it with --set (\S+)", reason)[1]
    assert build_scenario_resolver(load(sets=[override])).find_country("Mongolia") == "MNG"
