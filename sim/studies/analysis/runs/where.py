"""Read the condition of `--where` for a stored study, and put it into words."""

from __future__ import annotations

from collections.abc import Mapping

from sim.common.schema.grammar.condition_names import ConditionResolver, RunValue, Value
from sim.common.schema.grammar.condition_notes import ConditionSetting, iter_doubts
from sim.common.schema.grammar.conditions import Condition, ValueTest, parse_condition
from sim.common.schema.labels import label_postures
from sim.common.schema.manifest import Manifest
from sim.common.schema.stored_policies import has_hubless_pact
from sim.common.utils.formatting import MINUS, PERCENT, format_number
from sim.errors import InputError, SourceLocation
from sim.model.numerics import Floats
from sim.scenario.schedule import ADMINISTRATIONS
from sim.studies.analysis.outcome_resolvers import build_study_outcome_resolver
from sim.studies.analysis.runs.aggregate_conditions import format_inline_outcome_label

WHERE_OPTION = "--where"


def build_run_resolver(manifest: Manifest) -> ConditionResolver:
    """Return the resolver of the names that a condition on the runs of a study can use."""
    outcomes = build_study_outcome_resolver(manifest).requiring_values()
    categories = {
        "posture": label_postures([posture.name for posture in manifest.facts.postures], manifest.facts),
        "administration": {name: name for name in ADMINISTRATIONS},
    }
    is_led = not any(map(has_hubless_pact, manifest.scenarios.values()))
    return ConditionResolver(outcomes.countries, outcomes.flashpoints, categories, outcomes, is_led)


def parse_run_condition(text: str, resolver: ConditionResolver) -> Condition:
    """Parse the condition given to `--where`, or raise an `InputError` with its column."""
    condition = parse_condition(text, resolver, SourceLocation(WHERE_OPTION, 1))
    for doubt in iter_doubts(condition, ConditionSetting(candidates=list(resolver.countries.countries))):
        if doubt.is_ambiguous:
            raise InputError.at(WHERE_OPTION, str(doubt))
    return condition


def list_run_values(condition: Condition) -> list[RunValue]:
    """List the outcomes that a condition reads, each once."""
    return list(dict.fromkeys(test.value for test in condition.iter_tests() if isinstance(test.value, RunValue)))


def list_condition_notes(condition: Condition, values: Mapping[Value, Floats]) -> list[str]:
    """Say how the doubtful tests of a condition are read, given the values that they compare."""
    notes = []
    for test in condition.iter_tests():
        doubts = [str(doubt) for doubt in iter_doubts(test, ConditionSetting())]
        notes += doubts or [test.comparison.suggest_percent(values[test.value])]
    return list(dict.fromkeys(filter(None, notes)))


def describe_run_condition(condition: Condition, baseline_title: str) -> str:
    """Return a condition on outcomes as a clause, given the title of the first scenario."""

    def describe(test: ValueTest) -> str:
        assert isinstance(test.value, RunValue)
        subject = format_inline_outcome_label(test.value.selected)
        if test.value.is_change:
            subject = f"the change of {subject} from {baseline_title}"
        factor, unit = _choose_display(test.value)
        number = f"{factor * test.comparison.value:g}".replace("-", MINUS)
        return f"{subject} is {test.comparison.operator_text} {number}{unit}"

    return describe(condition) if isinstance(condition, ValueTest) else condition.format(describe)


def format_value_range(value: Value, numbers: Floats) -> str:
    """Format the smallest and the largest of a value's numbers, in the unit in which it is shown."""
    factor, unit = _choose_display(value)
    low, high = (format_number(float(factor * end), 4) for end in (numbers.min(), numbers.max()))
    return f"{low} to {high}{unit}"


def _choose_display(value: Value) -> tuple[int, str]:
    """Return the factor and the unit with which a value is shown."""
    if not isinstance(value, RunValue) or value.selected.outcome.display != "percent":
        return 1, ""
    return 100, " points" if value.is_change else PERCENT
