"""Find the conditions of a scenario that are doubtful, that never or always hold, or that let two rates tie."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from itertools import combinations, pairwise

import numpy as np

from sim.common.schema.grammar.condition_names import YEAR, Value
from sim.common.schema.grammar.condition_notes import ConditionSetting, Doubt, iter_doubts
from sim.common.schema.grammar.conditions import Combination, Condition, ValueTest
from sim.policy.base import get_condition
from sim.policy.builtin import Tariff, War
from sim.scenario.context import ScenarioContext
from sim.scenario.ineffective.findings import IneffectiveSetting, format_no_effect_warning
from sim.scenario.models import Scenario
from sim.scenario.names.setting_paths import get_policy_path_in_scenario
from sim.scenario.reactions import Reaction, find_open_steps, iter_reactions, list_policy_countries

_COUNTRY_PACT_COLUMNS = ("member", "signed")
_PACT_FLAGS = ("pact_offered", "pact_in_force", "hub_blocks")
_PACT_COUNTS = ("members", "signatories")

_MAX_TRIALS = 2000
"""A condition is assumed to be able to hold if this many trials do not decide it."""

_Values = Mapping[Value, list[float]]


def find_doubtful_conditions(scenario: Scenario) -> Iterator[IneffectiveSetting]:
    """Yield a finding for each doubt about a scenario's conditions."""
    if any(map(get_condition, scenario.policies)):
        check = _ConditionCheck(scenario)
        yield from check.iter_findings()
        yield from check.iter_ties()


def find_ambiguous_conditions(scenario: Scenario) -> Iterator[tuple[Reaction, Doubt]]:
    """Yield each doubt for which a typed condition of a valid scenario is refused."""
    if any(map(get_condition, scenario.policies)):
        check = _ConditionCheck(scenario)
        for reaction in check.reactions.values():
            yield from ((reaction, doubt) for doubt in check.iter_doubts(reaction) if doubt.is_ambiguous)


class _ConditionCheck:
    """The conditions of a scenario, and the values that they can read if every policy may act."""

    def __init__(self, scenario: Scenario) -> None:
        self._context = ScenarioContext(scenario, list(filter(get_condition, scenario.policies)))
        self._scenario = scenario
        self._grid = self._context.grid
        self.reactions = {reaction.index: reaction for reaction in iter_reactions(self._scenario, self._grid)}

    def iter_doubts(self, reaction: Reaction) -> Iterator[Doubt]:
        """Yield the first doubt about each test of a policy's condition."""
        countries = list_policy_countries(reaction.policy, self._grid) or ()
        setting = replace(self._setting, countries=countries, starts_once=reaction.keyword == "when")
        return iter_doubts(reaction.condition, setting)

    def iter_findings(self) -> Iterator[IneffectiveSetting]:
        """Yield the doubts about each condition or, if there are none, say whether its result is certain."""
        for reaction in self.reactions.values():
            messages = [f"is doubtful: {doubt}" for doubt in self.iter_doubts(reaction)]
            path = f"{get_policy_path_in_scenario(self._scenario, reaction.index)}.{reaction.keyword}"
            for message in dict.fromkeys([*messages, *self._describe_certainty(reaction)]):
                yield IneffectiveSetting(path, message)

    def iter_ties(self) -> Iterator[IneffectiveSetting]:
        """Yield a finding for each two rates that can start in the same step, so that their order decides."""
        rates = [(index, each) for index, each in enumerate(self._scenario.policies) if isinstance(each, Tariff)]
        for (first, upper), (second, lower) in combinations(rates, 2):
            if upper.is_rival_of(lower) and (upper.rate, upper.exempt) != (lower.rate, lower.exempt):
                countries = lower.select_countries(upper.select_countries(self._grid.countries))
                if countries and self._can_start_together((first, second), countries):
                    winner = get_policy_path_in_scenario(self._scenario, second)
                    message = (
                        f"can start in the same step as {winner}, whose rate of {lower.rate:g}% then holds because it "
                        f"is further down; for {upper.rate:g}%, swap them, or let their conditions exclude each other"
                    )
                    yield IneffectiveSetting(get_policy_path_in_scenario(self._scenario, first), message)

    # --- The scenario ---

    @cached_property
    def _setting(self) -> ConditionSetting:
        context = self._context
        flashpoints = {key: context.evidence.flashpoints[key] for key in self._grid.flashpoints}
        invasions = list(context.invasion_targets)
        nearest = {}
        for code in self._grid.countries:
            exposures = {
                key: place.exposure[code].value for key, place in flashpoints.items() if code in place.exposure
            }
            if exposures:
                nearest[code] = max(exposures, key=exposures.__getitem__)
        wars = [each for each in self._scenario.policies if isinstance(each, War) and each.severity == "war"]
        members = {code for code in self._grid.countries if context.starting_posture(code) == "pact"}
        return ConditionSetting(
            candidates=context.pact_candidates | members,
            conquerable=context.existence_in_dispute | context.select_flagged_countries(context.levers.conquered),
            nearest_flashpoints=nearest,
            invasion_flashpoints=invasions,
            scripts_other_war=any(key not in invasions for war in wars for key in war.flashpoints),
            step=self._grid.step,
        )

    # --- Whether a condition can hold ---

    def _describe_certainty(self, reaction: Reaction) -> Iterator[str]:
        """Say that a condition, or else each of its tests, never or always holds, if that is so."""
        condition = reaction.condition
        countries = list_policy_countries(reaction.policy, self._grid) or []
        values = self._list_values(condition, self._find_start_steps(reaction.index), countries)
        reasons = []
        for test in condition.iter_tests():
            results = {bool(test.is_met_by(number)) for number in values[test.value]}
            if len(results) == 1:
                verdict = "always" if results.pop() else "never"
                reasons.append(f"'{test}' {verdict} holds, as {self._describe_values(test, values[test.value])}")
        reasons = list(dict.fromkeys(reasons))
        if not _can_hold(condition, values):
            yield format_no_effect_warning("; ".join(reasons) or "its tests exclude each other, so it never holds")
        else:
            yield from (f"is doubtful: {reason}; remove that test" for reason in reasons)

    def _describe_values(self, test: ValueTest, numbers: list[float]) -> str:
        column = test.value.column.name
        if column == YEAR:
            return f"the policy reads the years {numbers[0]:g} to {numbers[-1]:g} in steps of {self._grid.step:g}"
        if column in (*_COUNTRY_PACT_COLUMNS, *_PACT_FLAGS, *_PACT_COUNTS, "posture"):
            candidates = sorted(self._setting.candidates)
            return f"a pact is offered only to {', '.join(candidates)}" if candidates else "no pact is offered"
        if column == "fallen":
            return f"only {', '.join(sorted(self._setting.conquerable)) or 'no country'} can be conquered"
        low, high = test.value.bounds
        return f"{test.name} is {'a whole number ' * self._is_whole(test.value)}from {low:g} to {high:g}"

    def _find_start_steps(self, index: int) -> list[int]:
        """Return the steps in which a policy can start."""
        policy = self._scenario.policies[index]
        if index in self.reactions:
            return np.flatnonzero(find_open_steps(policy, self._grid)).tolist()
        return np.flatnonzero(self._grid.starts == policy.span[0]).tolist()

    def _can_start_together(self, indices: tuple[int, int], countries: list[str]) -> bool:
        conditions = tuple(self.reactions[index].condition for index in indices if index in self.reactions)
        steps = sorted(set(self._find_start_steps(indices[0])).intersection(self._find_start_steps(indices[1])))
        if not conditions or not steps:
            return False
        both = Combination("and", conditions)
        return _can_hold(both, self._list_values(both, steps, countries))

    def _list_values(self, condition: Condition, steps: list[int], countries: list[str]) -> _Values:
        """List numbers that each value of a condition can take, with one for every result that its tests can have."""
        thresholds: dict[Value, set[float]] = {}
        for test in condition.iter_tests():
            thresholds.setdefault(test.value, set()).add(test.comparison.value)

        values = {}
        for value, constants in thresholds.items():
            if value.column.name == YEAR:
                values[value] = [float(self._grid.starts[step - 1]) for step in steps]
            elif value.column.name == "posture":
                can_join = not set(value.units or countries).isdisjoint(self._setting.candidates)
                postures = [*self._grid.postures, "conquered"]
                values[value] = [index for index, name in enumerate(postures) if can_join or name != "pact"]
            else:
                values[value] = self._list_numbers(value, constants, countries)
        return values

    def _list_numbers(self, value: Value, constants: set[float], countries: list[str]) -> list[float]:
        low, high = value.bounds
        candidates = self._setting.candidates
        able = {**dict.fromkeys(_COUNTRY_PACT_COLUMNS, candidates), "fallen": self._setting.conquerable}
        if value.column.name in able:
            count = len(set(value.units or countries).intersection(able[value.column.name]))
            high = count / len(value.units) if value.units else min(count, 1)
        elif value.column.name in (*_PACT_FLAGS, *_PACT_COUNTS):
            high = min(high, len(candidates))

        edges = sorted({max(low, min(constants) - 1), *constants, min(high, max(constants) + 1)})
        numbers = [*edges, *((first + second) / 2 for first, second in pairwise(edges))]
        if self._is_whole(value):
            numbers = [float(function(number)) for number in numbers for function in (np.floor, np.ceil)]
        return sorted({number for number in numbers if low <= number <= high})

    @staticmethod
    def _is_whole(value: Value) -> bool:
        """Return whether a value is a whole number. The mean of a group is not."""
        return value.column.kind in ("flag", "integer", "text") and len(value.units) < 2


def _can_hold(condition: Condition, values: _Values) -> bool:
    """Search for one number of each value with which a condition holds."""
    tests = list(condition.iter_tests())
    choices = []  # for each value, the distinct results of its tests
    for value, numbers in values.items():
        own = [test for test in tests if test.value == value]
        results = np.unique([test.is_met_by(numbers) for test in own], axis=1)
        choices.append([dict(zip(map(id, own), column, strict=True)) for column in results.T.tolist()])

    pending: list[tuple[int, dict[int, bool]]] = [(0, {})]
    for _ in range(_MAX_TRIALS):
        if not pending:
            return False
        depth, known = pending.pop()
        result = _evaluate_partly(condition, known)
        if result is None:
            pending += [(depth + 1, known | choice) for choice in choices[depth]]
        elif result:
            return True
    return True


def _evaluate_partly(condition: Condition, known: Mapping[int, bool]) -> bool | None:
    """Return a condition's result, given those of some tests by their `id`. None if it depends on the others."""
    if isinstance(condition, ValueTest):
        return known.get(id(condition))
    results = [_evaluate_partly(part, known) for part in condition.parts]
    if condition.keyword == "not":
        return None if results[0] is None else not results[0]
    decisive = condition.keyword == "or"
    if decisive in results:
        return decisive
    return None if None in results else not decisive
