"""Relations between runs that every policy must keep, with each of its options, on top of other policies.

The cases are drawn from the policies' schema, so a new type or field is tested without being listed. No relation needs
an expected value. Each exception states its reason, and each known fault is in `FAULTS` until it is repaired.
"""

import json
import random
from contextlib import suppress
from copy import copy
from functools import cache, lru_cache
from itertools import pairwise, product

import numpy as np
import pytest
from paired_runs import ALLIES, BASE_YEAR, TWELVE, policy
from pydantic import ValidationError
from schema_cases import list_parameter_settings

from sim.errors import InputError
from sim.evidence.loader import load_evidence
from sim.policy.base import get_condition, get_overlap_rule
from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name, list_accepted_fields, offers_pact
from sim.scenario.effective import find_drawable_parameter
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.model_cache import ModelCache

pytestmark = pytest.mark.slow

TYPES = {get_policy_type_name(kind): kind for kind in BUILTIN_TYPES}
SCHEMAS = {name: kind.model_json_schema()["properties"] for name, kind in TYPES.items()}
COMMON = ("id", "start", "end", "when", "while", "duration")
OPTIONS = {name: [each for each in list_accepted_fields(kind) if each not in COMMON] for name, kind in TYPES.items()}
EVIDENCE, DRAWS, RUNS, TINY, JULY = load_evidence(), ModelCache(), 16, 1e-7, "2028-07-01"

# --- Drawing a case -----------------------------------------------------------------------------------------------
POOL = ["AUS", "JPN", "KOR", "PHL", "TWN", "VNM"]
PLACES = ["taiwan_strait", "south_china_sea", "east_china_sea", "korea"]
POSTURES = ["accommodate", "hedge", "network", "ally", "pact"]
CONDITIONS = ["member", "not member", "posture == ally", "posture != ally", "government < 0", "serious_crisis"]
WORDS = {"country": POOL, "posture": POSTURES, "institution": ["quad", "aukus", "fpda"]}
LARGEST = {"points": 60, "%": 60, "multiplier": 3, "ratio": 2, "years": 4, "% of GDP": 5, "points a year": 3}  # or 1


@cache
def list_parameters():
    """Return the central value and two others of each numeric parameter."""
    found = ((each, find_drawable_parameter(each.path, EVIDENCE)) for each in list_parameter_settings(["JPN", "TWN"]))
    return {each.path: (parameter.value, *each.values) for each, parameter in found if parameter}


def list_values(entry, name):
    """Return some ordinary values of a field in ascending order; nothing for a list of names."""
    if name in ("parameter", "value"):
        return list(list_parameters()) if name == "parameter" else sorted(list_parameters()[entry["parameter"]])
    schema, values = SCHEMAS[entry["type"]][name], list(WORDS.get(name, ()))
    for form in schema.get("anyOf", [schema]):
        largest = LARGEST.get(schema.get("unit"), 1)
        low, high = max(form.get("minimum", 0), -largest), min(form.get("maximum", 1), largest)
        values += form.get("enum", [form["const"]] if "const" in form else [])
        values += {
            "boolean": [False, True],
            "integer": [2, 3],
            "number": np.linspace(low, high, 6).round(2).tolist(),
            "object": [{posture: share} for posture in POSTURES[2:] for share in (0.5, 1)],
        }.get(form.get("type"), [])
    return values


def draw_policy(rng, kind, country, option):
    """Draw a valid policy that has a given option and, if it names countries, a given one among them."""
    for _ in range(1000):
        entry = policy(kind, rng.choice([2026, 2027, 2027, 2028, 2028, JULY]))
        for name in OPTIONS[kind]:
            if name == option or TYPES[kind].model_fields[name].is_required() or rng.random() < 0.4:
                others = rng.sample(POOL + ["CHN"] * (kind == "tariff"), rng.randrange(4))
                names = rng.sample(PLACES, len(others) or 1) if name == "flashpoints" else sorted({country, *others})
                values = list_values(entry, name) or [names]
                entry[name] = rng.choices(values, [0.2 if str(each) in ("0.0", "1.0") else 1 for each in values])[0]
        if entry.get("announced") or rng.random() < 0.2:
            entry[rng.choice(["when", "while"])] = rng.choice(CONDITIONS)
        if not TYPES[kind].one_time and rng.random() < 0.3:
            entry["end"] = rng.choice([2028, 2029, 2035])
        with suppress(ValidationError):
            for flag in (True, False) if isinstance(entry.get(option), bool) else ():  # so that both can be compared
                TYPES[kind].model_validate(entry | {option: flag})
            return TYPES[kind].model_validate(entry) and entry
    raise AssertionError(f"no valid value for {kind}.{option}: add one to WORDS")


def draw_case(kind, option, seed):
    """Draw a policy and its background: often a pact, a war, one like it, any other, and a tweak, for one country."""
    rng = random.Random(f"{kind}.{option}.{seed}")
    while True:
        country, other = rng.choice(POOL), rng.choice(sorted(TYPES))
        settings = {"seed": seed, "step": rng.choice([1, 1, 1, 1, 0.5]), "draws": rng.choice(["prior", "central"])}
        if rng.random() < 0.3:
            path = rng.choice([path for path in list_parameters() if path.startswith("countries.JPN")])
            settings["countries"] = {country: {path.split(".")[2]: rng.choice(list_parameters()[path])}}
        likely = [("formal_pact", "in_force", 0.6), ("war", None, 0.2), (kind, option, 0.8), (other, None, 0.7)]
        background = [draw_policy(rng, each, country, name) for each, name, chance in likely if rng.random() < chance]
        entry = draw_policy(rng, kind, country, option)
        if load([*background, entry], settings):
            return Case(entry, option, *background, **settings)


# --- Running it ---------------------------------------------------------------------------------------------------
def load(policies, settings):
    """Return a scenario, or None if it is refused."""
    with suppress(InputError):
        return load_scenario({"extends": "status_quo", "horizon": 2030, "policies": policies, **settings}, (), EVIDENCE)


@lru_cache(maxsize=32)
def simulate(text):
    """Return every recorded column by `table.column`, with the shape (steps, countries or places, runs)."""
    if not (scenario := load(*json.loads(text))):
        return None
    (model,) = ModelFactory(scenario.evidence, (scenario,), cache=DRAWS).build_models(range(RUNS))
    record = model.run()
    tables = {"countries": record.countries, "theatre": record.theatre[:, None], "flashpoints": record.flashpoints}
    names = record.columns._asdict().items()
    return {f"{table}.{name}": tables[table][:, :, i] for table, each in names for i, name in enumerate(each)}


class Case:
    """A policy, the option of it that is tested, and the rest of its scenario."""

    def __init__(self, entry, option, *background, **settings):
        self.entry, self.option, self.background, self.settings = entry, option, background, settings
        *self.others, own = load([*background, entry], settings).policies
        self.policy, self.kind, self.rule = own, own.type, get_overlap_rule(type(own))
        self.step, self.entries, self.is_late = settings.get("step", 1), [*background, entry], entry["start"] == JULY

        # The manual ranks rivals by their starts, countries and conditions, so the way of writing those matters.
        self.rivals = [each for each in self.others if {*own.fixes()} & {*each.fixes()}]
        if self.rule.later_holds or "us_response" in entry:
            self.rivals += [each for each in self.others if each.type == own.type]
        is_dated = not any(map(get_condition, [own, *self.rivals]))
        self.is_last = all(is_dated and each.span[0] < own.span[0] for each in self.rivals)

    def but(self, **fields):
        """Return the policy with other fields. None removes one."""
        return {name: value for name, value in (self.entry | fields).items() if value is not None}

    def count(self, *fields):
        """Return how many policies of the background have one of some fields."""
        return sum(any(each.get(name) for name in fields) for each in self.background)

    def run(self, policies, **sections):
        return simulate(json.dumps([[*self.background, *policies], self.settings | sections]))

    def agree(self, one, other, steps=None, ignore=(), **sections):
        """Check that two lists of policies give the same runs. A list that is refused proves nothing."""
        if (first := self.run(one)) and (second := self.run(other, **sections)):
            same = {name: np.isclose(first[name], second[name], 1e-4, 1e-4)[:steps].all((1, 2)) for name in first}
            wrong = sorted((int(same[name].argmin()), name) for name in same.keys() - ignore if not same[name].all())
            assert not wrong, f"{one} and {other} on {self.background}, {self.settings} differ first in {wrong[:3]}"

    @property
    def neutral(self):
        """The sizes at which the policy does nothing, if it has such sizes."""
        if self.kind == "set_parameter" and self.settings["draws"] == "central" and "countries" not in self.settings:
            is_event = self.policy.sets_state or "inauguration" in self.policy.parameter  # a new state, or a date
            return {} if is_event else {"value": list_parameters()[self.policy.parameter][0]}
        if self.policy.fixes() or offers_pact(self.policy) or self.entry.get("invite"):
            return {}
        units = {name: SCHEMAS[self.kind][name]["unit"] for name in self.policy.numbers.keys() - {"rate", "coverage"}}
        return {name: float(unit in ("multiplier", "ratio")) for name, unit in units.items()}


# --- 1. Continuity ------------------------------------------------------------------------------------------------
COUNTS = ("countries.accepts_ties", "countries.minilaterals")  # these count a tie, however shallow
THRESHOLDS = {  # the manual gives these values a meaning of their own
    ("hub_exit", "share", 1),  # ends the treaties
    ("commitment", "change", -1),  # leaves no forces, and therefore no partners
    ("trade_access", "change", -1),  # leaves no exports to sanction
    ("arms_and_technology", "years", 0),  # lends the arms, whereas deliveries stay
}


def tiny_policy(case):
    if case.neutral and not case.rivals:
        tiny = {name: size + TINY * (case.entry.get(name, size) - size) for name, size in case.neutral.items()}
        case.agree([], [case.but(**tiny)], ignore=COUNTS)
    if case.option == "exempt" and "change" in case.entry and "CHN" not in case.entry.get("countries", ()):
        case.agree([], [case.but(exempt=dict.fromkeys(POSTURES, 1 - TINY))])


def tiny_change(case):
    values = [value for value in list_values(case.entry, case.option) if isinstance(value, float)]
    founds_alliance = case.entry.get("duty") is True  # at any depth above 0
    for value in sorted({values[0], values[-1], 0.0} if values and case.option != "value" else ()):
        if (case.kind, case.option, value) not in THRESHOLDS and not (founds_alliance and value == 0):
            near = value + (TINY if value < values[-1] else -TINY)
            case.agree([case.but(**{case.option: value})], [case.but(**{case.option: near})], ignore=COUNTS)


# --- 2. Two ways of writing one thing -----------------------------------------------------------------------------
def one_period_or_two(case):
    has_course = {"years", "to", "first", "trust", "when"} & {*case.entry}  # each period would begin it anew
    if case.is_last and not (case.policy.one_time or has_course):
        case.agree([case.entry], [case.but(end=2028), case.but(start=2029)])
        if (case.rule.later_holds or case.policy.fixes()) and "while" not in case.entry:
            case.agree([case.entry], [case.entry, case.but(start=2029)])  # a level that is repeated


def list_or_parts(case):
    is_regional = case.kind == "grand_bargain"  # its restraint would count once for each policy
    if case.option in ("countries", "flashpoints") and case.is_last and not is_regional:
        case.agree([case.entry], [case.but(**{case.option: [name]}) for name in case.entry[case.option]])
    if case.option == "countries" and not case.rivals:
        group, members = (["allies"], ALLIES) if "anyOf" not in SCHEMAS[case.kind]["countries"] else (None, TWELVE)
        case.agree([case.but(countries=group)], [case.but(countries=members)])


def date_or_condition(case):
    dated = case.but(when=None, announced=None, **{"while": None})
    if case.is_last and not (case.rivals and case.rule.later_holds) and dated["start"] != BASE_YEAR:
        always = "year > 0" if case.kind == "grand_bargain" else "member or not member"
        announced = {"announced": True} if "announced" in OPTIONS[case.kind] else {}
        case.agree([dated], [dated | {"when" if case.policy.one_time else "while": always} | announced])
        if dated["start"] == 2028:  # a condition reads the step before
            case.agree([dated], [dated | {"start": 2027, "when": f"year >= {2028 - case.step}"}])


def rate_or_change(case):
    if "rate" in case.entry and not (case.rivals or any(each.get("exclusive") for each in case.entries)):
        code = case.entry.get("countries", POOL)[0]
        change = case.entry["rate"] - EVIDENCE.base_year_tariffs[code]
        if change > 0 or "exempt" not in case.entry:  # a posture can be left out of a cut; see `dominance`
            case.agree([case.but(countries=[code])], [case.but(countries=[code], rate=None, change=change)])


def total_or_parts(case):
    """The totals that `pactsim levers` promises. Parts of a step or a ramp combine as parts, and growth compounds."""
    is_plain = not {"years", "coverage", "announced"} & {*case.entry} and not case.is_late
    if (combine := dict(case.rule.totals).get(case.option)) and is_plain and not case.rivals and case.kind != "growth":
        rest = case.but(**case.neutral | {case.option: list_values(case.entry, case.option)[-2]})
        total = combine([case.entry[case.option], rest[case.option]])
        case.agree([case.but(**{case.option: total})], [case.entry, rest])


def tweak_or_policy(case):
    section, *names = case.entry.get("parameter", "").split(".")
    if section == "countries" and len(names) == 2 and not case.rivals and "countries" not in case.settings:
        tweak = {names[0]: {names[1]: case.entry["value"]}}
        case.agree([case.but(start=BASE_YEAR, end=None, years=None)], [], countries=tweak)


def any_order(case):
    if case.background and not (case.rivals and get_condition(case.policy)):  # there the lower entry holds
        (bare := copy(case)).background = ()
        bare.agree(case.entries, case.entries[::-1])


def nothing_before_start(case):
    if not (offers_pact(case.policy) and any(map(offers_pact, case.others))):  # a note says that only one is a pact
        case.agree([], [case.entry], int((case.policy.span[0] - BASE_YEAR) / case.step))


# --- 3. Dominance -------------------------------------------------------------------------------------------------
ODDS, TRUST = ("countries.deterrence", "flashpoints.deterrence"), ("countries.trust",)
EFFECTS = {  # the fields of which a higher value never lowers (+) or never raises (-) some columns
    ODDS: """+formal_pact.invited +formal_pact.defends +formal_pact.preparedness +formal_pact.duty +formal_pact.effort
        +formal_pact.in_force +formal_pact.led +minilateral.depth +institution.depth +institution.invite
        +troop_change.change +commitment.change +security_guarantee.change +arms_and_technology.change -base_veto.share
        +credibility_shock.size +grand_bargain.guarantee -treaty_offer.ended -hub_exit.share -conquest.countries""",
    TRUST: """+reassurance.allies +troop_change.change +commitment.change +arms_and_technology.trust -hub_exit.share
        +credibility_shock.size +grand_bargain.trust -tariff.change -tariff.rate -war.us_response""",
    ("flashpoints.hazard",): """+assertiveness.strength -dialogue.strength -reassurance.challenger
        -grand_bargain.reassurance -grand_bargain.restraint""",
    ("countries.tariff_loss",): "+tariff.change +tariff.rate",
    ("countries.coercion_loss",): "+coercion.strength +embargo.share +export_controls.share",
    ("countries.trade_loss",): "-trade_access.change",
    ("countries.war_loss",): "+war.severity +war.flashpoints",
    ("countries.effort",): "+burden_demand.target +decision.effort",
}
UNDIRECTED = ("inducement", "growth", "administration", "regime_change", "government", "set_parameter")
SCALES = {"countries": 1, "members": 1, "flashpoints": 1, "coverage": 1, "exempt": -1, "years": -1}  # of the size


def list_directions(case):
    """Return the columns that a higher value of the case's option must move one way, each with that way."""
    field, sign = case.option, 1
    sizes = [name for name in case.entry if name in case.policy.numbers and name not in SCALES]
    if (
        field in SCALES and len(sizes) == 1 and not case.rivals
    ):  # a rate has no neutral size, yet no exemption adds to it
        (field,), sign = sizes, SCALES[field]
        sign *= np.sign(case.entry[field] - case.neutral[field]) if field in case.neutral else case.option == "exempt"
    ways = {f"+{case.kind}.{field}": sign, f"-{case.kind}.{field}": -sign} if sign else {}
    return [
        (each, ways[word]) for some, text in EFFECTS.items() for word in ways.keys() & text.split() for each in some
    ]


def find_first_change(case, before, after, column):
    """Return each run's first change in a column, or 0 where chance has a part in it; shape (rows, runs)."""
    change, runs = after[column] - before[column], np.arange(RUNS)
    is_member = before["countries.member"] + after["countries.member"] > 0
    chose = (before["countries.posture"] != after["countries.posture"]) & ~is_member
    severities = before["flashpoints.severity"], after["flashpoints.severity"]
    has_parted = (chose.any(1) | np.not_equal(*severities).any(1)).cumsum(0) > 0
    steps = (abs(change) > 1e-9).any(1).argmax(0)
    change = change[steps, :, runs].T * ((steps == 0) | ~has_parted[steps - 1, runs])
    if column in TRUST and case.kind != "war":  # it is recorded after the step's crises, and a loss after its choices
        return change * (np.maximum(*severities)[steps, :, runs].max(1) < 2)
    return change * ~chose[steps, :, runs].T if column.endswith("_loss") else change


def dominance(case):
    if case.entry.get("command") == "veto" or "CHN" in case.entry.get("countries", ()):
        return  # each further member may close all bases, and a tariff on the challenger helps its rivals
    if isinstance(own := case.entry[case.option], list):
        further = next(name for name in (PLACES if case.option == "flashpoints" else POOL) if name not in own)
        doses = [own, [*own, further]]
    else:  # the words of a field that also takes numbers are in no order
        values = [{}, own] if isinstance(own, dict) else list_values(case.entry, case.option)
        values = [value for value in values if not isinstance(value, str)] or values
        doses = [value for value in values if value in (values[0], own, values[-1])]
    doses = [dose for dose in doses if not (case.kind == "hub_exit" and dose == 1)]  # former allies arm a step sooner
    imposed = {"in_force": True} if case.kind == "formal_pact" else {}
    for weak, strong in pairwise(case.but(**imposed | {case.option: dose}) for dose in doses):
        named = [code for name in ("countries", "members", "invited") for code in strong.get(name, ())] or TWELVE
        for column, way in list_directions(case):
            if (before := case.run([weak])) and (after := case.run([strong])):
                text = f"{column} from {weak} to {strong} on {case.background}, {case.settings}"
                change = way * find_first_change(case, before, after, column)
                worst, sizes = np.quantile(change, 0.25, axis=1), abs(change).mean(1)
                is_named = np.isin(TWELVE, named) if column.startswith("countries") else np.zeros(len(sizes), bool)
                allowed = 1e-3 + ~is_named * sizes.max() / 5  # others may lose a little, as outsiders of a pact do
                assert (worst > -allowed).all(), f"wrong way by {worst.round(3)}: {text}"
                if is_named.any() and column not in (
                    *ODDS,
                    "countries.war_loss",
                ):  # bases and wars act on neighbours by design
                    assert sizes.max() < sizes[is_named].max() + 1e-3, f"others change most, {sizes.round(3)}: {text}"


def half_a_year(case):
    """A loss accrues by the day, so the second half of a year costs half as much as the year."""
    columns = [column for column, _ in list_directions(case) if column.endswith(("tariff_loss", "coercion_loss"))]
    if columns and case.is_late and case.step == 1 and not case.rivals:
        none, half, whole = (case.run(each) for each in ([], [case.entry], [case.but(start=2028)]))
        losses = [np.median((runs[columns[0]] - none[columns[0]])[2028 - BASE_YEAR], 1) for runs in (half, whole)]
        assert losses[0] == pytest.approx(losses[1] / 2, rel=0.1, abs=0.01), f"{case.entries}, {case.settings}"


# --- Known faults, and the tests ----------------------------------------------------------------------------------
SECTOR, PACT = policy("tariff", change=50, coverage=0.4), policy("formal_pact", invited=ALLIES, in_force=True)
RATE, THREAT = policy("tariff", rate=40), {"announced": True, "exclusive": True, "when": "posture != ally"}
TIE, TINY_ONES = policy("minilateral", members=["IND", "SGP"], depth=0.2), (tiny_policy, tiny_change)
FAULTS = [  # the relations that a fault breaks, the cases in which it may, and one in which it breaks the first
    # Two sectors are pooled.
    (TINY_ONES, lambda case: "coverage" in case.entry and case.count("coverage"), (SECTOR, "change", SECTOR)),
    # An announced tariff has no sector.
    ((date_or_condition,), lambda case: "coverage" in case.entry, (SECTOR, "coverage")),
    # A sector's tariff falls below zero.
    ((dominance,), lambda case: "coverage" in str(case.entries), (SECTOR | {"change": -40}, "coverage")),
    # Members help each other more without the hub.
    ((dominance,), lambda case: case.option == "led", (PACT | {"led": True}, "led")),
    # An exemption from a low rate raises the tariff.
    ((dominance,), lambda case: case.option == "exempt", (RATE | {"rate": 5, "exempt": {"ally": 1}}, "exempt")),
    # Two withdrawals multiply the forces, but add up the lost guarantees.
    ((total_or_parts,), lambda case: case.kind == "hub_exit", (policy("hub_exit", share=0.2), "share")),
    # A tariff for half a year counts as half the rate for a year, which costs more.
    ((half_a_year, tiny_change), lambda case: case.kind == "tariff" and case.is_late, (RATE | {"start": JULY}, "rate")),
    # A threatened tariff is sized without the other tariffs that have a condition.
    ((date_or_condition,), lambda case: case.count("announced"), (RATE, "rate", RATE | THREAT)),
    # All offers of ties share one answer, and any of them reprices a pact's wars after the step's crises.
    (
        TINY_ONES,
        lambda case: "depth" in case.policy.numbers and case.count("depth", "invited", "invite"),
        (TIE, "depth", PACT),
    ),
]
RELATIONS = [tiny_policy, tiny_change, one_period_or_two, list_or_parts, date_or_condition, rate_or_change]
RELATIONS += [total_or_parts, tweak_or_policy, any_order, nothing_before_start, dominance, half_a_year]


@pytest.mark.parametrize("kind", TYPES)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 5))])
def test_policy_keeps_every_relation(kind, seed):
    assert kind in UNDIRECTED or f"{kind}." in str(EFFECTS.values()), "say in EFFECTS what this type raises or lowers"
    for case, relation in product((draw_case(kind, option, seed) for option in OPTIONS[kind]), RELATIONS):
        if not any(relation in broken and may_break(case) for broken, may_break, _ in FAULTS):
            relation(case)


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="once a fault is repaired, delete it from FAULTS")
@pytest.mark.parametrize(("relation", "terms"), [(broken[0], terms) for broken, _, terms in FAULTS])
def test_known_fault(relation, terms):
    relation(Case(*terms))
