"""List the tariffs that countries pay differently in a scenario and in its baseline."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.manifest import ManifestOverrideEntry, OverrideEffect, ValueChange
from sim.common.schema.stored_policies import describe_stored_period
from sim.common.utils.formatting import format_year
from sim.policy.base import get_condition
from sim.policy.builtin import Tariff
from sim.scenario.models import Scenario, ScenarioOverride
from sim.scenario.overrides.records import EffectRecorder
from sim.scenario.tariffs import EffectiveTariffs


def compare_rates_paid(baseline: Scenario, scenario: Scenario) -> Iterator[ManifestOverrideEntry]:
    """Yield the total rates under each tariff that the baseline lacks, and then wherever else they differ."""
    old_tariffs, new_tariffs = _list_dated_tariffs(baseline), _list_dated_tariffs(scenario)
    if old_tariffs == new_tariffs:
        return
    recorder = EffectRecorder(scenario, baseline)
    before, after = recorder.tariffs_before, recorder.tariffs
    is_unstated = before.rates != after.rates

    for index, tariff in enumerate(scenario.policies):
        if not isinstance(tariff, Tariff) or get_condition(tariff) or _drop_id(tariff) in old_tariffs:
            continue
        step = after.find_first_step(tariff)
        is_paid = after.find_paid_steps(tariff)
        if not (is_paid & is_unstated)[step].any():
            continue
        field = "change" if tariff.rate is None else "rate"
        override = ScenarioOverride(f"policies.{tariff.id or index}.{field}", None, getattr(tariff, field))
        yield ManifestOverrideEntry(**override._asdict(), effect=recorder.compare_tariffs(override, tariff))

        # The tariff's dates already show that it holds for only a part of its first or last step.
        is_partial = after.grid.cover(tariff.span)[:, np.newaxis] < 1
        has_same_rates = (before.rates == before.rates[step]) & (after.rates == after.rates[step])
        is_unstated &= ~(is_paid & is_paid[step] & (has_same_rates | is_partial))
    yield from _compare_by_period(before, after, is_unstated)


def _list_dated_tariffs(scenario: Scenario) -> list[Tariff]:
    return [_drop_id(one) for one in scenario.policies if isinstance(one, Tariff) and not get_condition(one)]


def _drop_id(tariff: Tariff) -> Tariff:
    return tariff.model_copy(update={"id": None})


def _compare_by_period(
    before: EffectiveTariffs, after: EffectiveTariffs, is_wanted: NDArray[np.bool_]
) -> Iterator[ManifestOverrideEntry]:
    """Yield an entry for each period in which some countries' rates are constant, within the wanted steps."""
    periods: dict[tuple[int, int], dict[str, ValueChange]] = {}
    for column, code in enumerate(after.grid.countries):
        cells = list(zip(is_wanted[:, column], before.rates[:, column], after.rates[:, column], strict=True))
        for (wanted, old, new), group in groupby(range(len(cells)), cells.__getitem__):
            if wanted:
                steps = list(group)
                change = ValueChange(before=(old, old, old), after=(new, new, new))
                periods.setdefault((steps[0], steps[-1]), {})[code] = change

    starts = after.grid.starts
    for (first, last), changes in sorted(periods.items()):
        dates = {"start": format_year(starts[first])}
        if last < len(starts) - 1:
            dates["end"] = format_year(starts[last])
        effect = OverrideEffect(values=changes)
        period = describe_stored_period(dates)
        yield ManifestOverrideEntry(path="policies.tariff.rate", after=None, effect=effect, period=period)
