"""Two ways of writing one thing give the same runs."""

from __future__ import annotations

from collections.abc import Iterator

from paired_runs import ALLIES, BASE_YEAR, TWELVE

from sim.policy.base import get_condition
from sim.policy.builtin import offers_pact
from sim.scenario.overlaps import is_replaced_by_later

from .cases import MID_YEAR, Case
from .checks import SameRuns
from .options import COUNTRIES, EVIDENCE, Entry, accepts_field, list_forms, list_values
from .runs import Variant

FIELDS_WITH_A_COURSE = ("years", "to", "first", "trust", "when")
"""The fields that make a policy run a course from its start, which a second period would begin anew."""


# --- Time ---------------------------------------------------------------------------------------------------------
def one_period_or_two(case: Case) -> Iterator[SameRuns]:
    """A policy equals its parts before and after New Year 2029. Stating its level again changes nothing."""
    has_course = any(name in case.entry for name in FIELDS_WITH_A_COURSE)
    has_course |= case.kind == "set_parameter" and case.policy.sets_level
    can_be_repeated = not (case.policy.one_time or offers_pact(case.policy))
    lasts_into_2029 = case.policy.span[1] > 2029
    is_threat = case.entry.get("announced")  # countries look ahead only to its own `end`
    if has_course or is_threat or not (can_be_repeated and lasts_into_2029 and case.overrides_all_rivals):
        return
    first_part, second_part = case.edit(end=2028), case.edit(start=2029)
    yield SameRuns(case.as_drawn, case.with_policies(first_part, second_part))

    sets_level = is_replaced_by_later(case.policy) or case.policy.fixes()
    if sets_level and "while" not in case.entry:
        yield SameRuns(case.as_drawn, case.with_policies(case.entry, second_part))


def date_or_condition(case: Case) -> Iterator[SameRuns]:
    """A dated policy equals one whose condition always holds, even if announced, and one that waits for the date."""
    dated = _remove_condition(case)
    starts_at_once = dated["start"] == BASE_YEAR  # no condition is read in the base year
    needs_known_end = "to" in dated
    if starts_at_once or needs_known_end or not _can_take_condition(case):
        return
    by_date = case.with_policies(dated)

    keyword = "when" if case.policy.one_time else "while"
    always = {keyword: "member or not member"}
    if not case.with_policies(dated | always).is_accepted():  # it does not act on each country separately
        always = {keyword: "year > 2000"}
    elif accepts_field(case.kind, "announced"):
        always["announced"] = True
    yield SameRuns(by_date, case.with_policies(dated | always))

    if dated["start"] == 2028:
        yield SameRuns(by_date, case.with_policies(dated | _wait_for_2028(case)))


def end_or_duration(case: Case) -> Iterator[SameRuns]:
    """A policy for 2028 and 2029 equals one that waits for 2028 and then lasts two years."""
    dated = _remove_condition(case) | {"start": 2028, "end": 2029}
    if _can_take_condition(case) and accepts_field(case.kind, "duration") and not case.rivals:
        lasting = dated | _wait_for_2028(case) | {"end": None, "duration": 2}
        yield SameRuns(case.with_policies(dated), case.with_policies(lasting))


def _remove_condition(case: Case) -> Entry:
    return case.edit(**dict.fromkeys(("when", "while", "duration", "announced")))


def _can_take_condition(case: Case) -> bool:
    """Return whether the policy may have a condition, and would keep its rank among its rivals with one."""
    if not accepts_field(case.kind, "when") or "only_if" in case.entry:
        return False
    return case.overrides_all_rivals


def _wait_for_2028(case: Case) -> Entry:
    """Return the fields that start a policy in 2028 by a condition, which reads the step before."""
    return {"start": 2027, "when": f"year >= {2028 - case.step}"}


def nothing_before_start(case: Case) -> Iterator[SameRuns]:
    """The steps before a policy starts are as without it."""
    steps = int((case.policy.span[0] - BASE_YEAR) / case.step)
    has_second_pact = offers_pact(case.policy) and any(map(offers_pact, case.other_policies))
    if steps and not has_second_pact:  # of two alliances only one is a pact, as a note says
        yield SameRuns(case.without_policy, case.as_drawn, steps)


# --- Wholes and parts ---------------------------------------------------------------------------------------------
def list_or_parts(case: Case) -> Iterator[SameRuns]:
    """A policy for several countries or flashpoints equals one policy for each."""
    is_regional = case.kind == "grand_bargain"  # its restraint would count once for each policy
    if case.option in ("countries", "flashpoints") and case.overrides_all_rivals and not is_regional:
        parts = [case.edit(**{case.option: [name]}) for name in case.value]
        if len(parts) > 1:
            yield SameRuns(case.as_drawn, case.with_policies(*parts))


def group_or_members(case: Case) -> Iterator[SameRuns]:
    """Naming no country equals naming all. Where countries must be named, a group equals its members."""
    if case.option != "countries" or case.rivals:
        return
    if {"type": "null"} in list_forms(case.kind, "countries"):
        yield SameRuns(case.with_value(None), case.with_value(TWELVE))
    else:
        yield SameRuns(case.with_value(["allies"]), case.with_value(ALLIES))


def total_or_parts(case: Case) -> Iterator[SameRuns]:
    """Two policies equal one of the total that `pactsim levers` promises."""
    combine = dict(case.overlap_rule.totals).get(case.option)
    acts_in_part = "years" in case.entry or case.entry["start"] == MID_YEAR  # parts of a ramp or step combine as parts
    compounds = case.kind == "growth"
    is_threat = case.entry.get("announced")  # each threat is weighed as if the other did not exist
    if not combine or acts_in_part or compounds or is_threat or case.rivals:
        return
    second_value = list_values(case.entry, case.option)[-2]
    second = case.edit(**case.neutral_sizes | {case.option: second_value})
    if case.overlap_rule.later_holds:
        second["combines"] = True
    total = combine([case.value, second_value])
    if total <= max(form.get("maximum", total) for form in list_forms(case.kind, case.option)):
        yield SameRuns(case.with_value(total), case.with_policies(case.entry, second))


def any_order(case: Case) -> Iterator[SameRuns]:
    """The order of the policies in a file does not matter."""
    lower_entry_holds = case.rivals and get_condition(case.policy)  # the rule for rivals that start together
    if case.background and not lower_entry_holds:
        yield SameRuns(case.as_drawn, Variant(case.as_drawn.policies[::-1], case.settings))


# --- Other words for the same -------------------------------------------------------------------------------------
def rate_or_change(case: Case) -> Iterator[SameRuns]:
    """A tariff's `rate` equals the `change` that leads to it from the base year. By default its cuts are for all."""
    overrides_changes = any(entry.get("exclusive") for entry in case.as_drawn.policies)
    if "rate" not in case.entry or case.rivals or overrides_changes:
        return
    code = case.entry.get("countries", COUNTRIES)[0]
    change = case.entry["rate"] - EVIDENCE.base_year_tariffs[code]
    as_change = {"rate": None, "change": change}
    if change < 0 and not case.entry.get("exempt_from_cut"):
        as_change["exempt"] = None
    yield SameRuns(case.with_fields(countries=[code]), case.with_fields(countries=[code], **as_change))


def alliance_or_pact(case: Case) -> Iterator[SameRuns]:
    """A `minilateral` with a duty equals a pact without the hub that any two can found, as prepared as it is deep."""
    has_other_pact = any(map(offers_pact, case.other_policies))
    if case.kind == "minilateral" and offers_pact(case.policy) and not has_other_pact:
        terms = {"invited": case.entry["members"], "quorum": 2, "preparedness": case.entry["depth"], "led": False}
        as_pact = case.with_fields(type="formal_pact", members=None, depth=None, duty=None, **terms)
        yield SameRuns(case.as_drawn, as_pact, ignored=["countries.minilaterals"])  # which counts only the former


def setting_or_policy(case: Case) -> Iterator[SameRuns]:
    """A country's parameter that a policy sets from the base year on equals the same value under `countries`."""
    if case.kind != "set_parameter" or case.rivals or "countries" in case.settings:
        return
    match case.entry["parameter"].split("."):
        case ["countries", code, name]:
            for_good = _remove_condition(case) | {"start": BASE_YEAR, "end": None, "years": None}
            by_setting = case.with_policies(countries={code: {name: case.entry["value"]}})
            yield SameRuns(case.with_policies(for_good), by_setting)


RELATIONS = (
    one_period_or_two,
    date_or_condition,
    end_or_duration,
    nothing_before_start,
    list_or_parts,
    group_or_members,
    total_or_parts,
    any_order,
    rate_or_change,
    alliance_or_pact,
    setting_or_policy,
)
