"""Record and read events. A phase calls `log_events` where something happens; without a log it does nothing."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np

from sim.common.schema.events import CUSTOM_TERM, EVENT_CAUSES, EVENT_KINDS, EVENT_RESULTS, GAIN_TERMS, RunEvent
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import THREAT, TOO_NEW, UNEXPLAINED
from sim.model.equations import Conditions, deduct_threat
from sim.model.event_log import TEXT_FIELDS, Details, EventArray
from sim.model.numerics import Flags, Floats, Ints
from sim.model.utility import TERM_NAMES, total_utility
from sim.scenario.schedule import ADMINISTRATIONS

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch
    from sim.policy.levers import TimeGrid

_FIXED_STATES = ("", *EVENT_RESULTS, *ADMINISTRATIONS, CONQUERED)
KIND_CODES = {name: code for code, name in enumerate(EVENT_KINDS)}
CAUSE_CODES = {name: code for code, name in enumerate(EVENT_CAUSES, 1)}
STATE_CODES = {name: code for code, name in enumerate(_FIXED_STATES)}
FIRST_POSTURE_CODE = len(_FIXED_STATES)
"""In `before` and `after`, a posture is its index plus this."""

SEPARATED_TERMS = (*TERM_NAMES, THREAT)
"""The utility's terms, and the announced threats apart from them."""

MIN_FAILED_PROMISE = 0.1
"""The smallest failure of a promise that is an event, as a share of the failure of a firm one."""


class Cells(NamedTuple):
    """The places of some events in arrays of shape (countries or flashpoints, worlds)."""

    rows: Ints
    worlds: Ints

    def take(self, values: Any) -> Any:
        """Return one value per event, from an array that broadcasts to that shape."""
        values = np.asarray(values)
        if values.ndim == 0:
            return values
        worlds = self.worlds if values.shape[-1] > 1 else np.zeros_like(self.worlds)
        return values[worlds] if values.ndim == 1 else values[self.rows if len(values) > 1 else 0, worlds]

    def take_by_posture(self, values: Floats, posture: Ints) -> Floats:
        """Return one value per event, given its posture, from an array of shape (postures, countries, worlds)."""
        values = values.reshape((1,) * (3 - values.ndim) + values.shape)
        index = [part if size > 1 else 0 * part for part, size in zip((posture, *self), values.shape, strict=True)]
        return np.asarray(values[tuple(index)])


Explanation = Callable[[Cells], Details]
"""Computes further fields of the events in some cells. It is called only if events are recorded."""


# --- Recording ----------------------------------------------------------------------------------------------------
def log_events(
    batch: WorldBatch,
    kind: str,
    where: Flags | Cells,
    cause: str | Explanation | None = None,
    *,
    unit: str = "country",
    **fields: Any,
) -> None:
    """Record events of one kind in the current step, if the batch keeps a log.

    Args:
        batch: the worlds.
        kind: a key of `EVENT_KINDS`.
        where: where they happen; shape (countries or flashpoints, worlds), or (worlds,) if they concern the region.
        cause: a key of `EVENT_CAUSES`, or a function that returns the cause and other fields.
        unit: `country` or `flashpoint`.
        **fields: further fields of `EVENT_DTYPE`, as arrays that broadcast to the shape of `where`.
    """
    if batch.events is None:
        return
    cells = where if isinstance(where, Cells) else _find_cells(where, batch.worlds)
    if not len(cells.worlds):
        return
    details: dict[str, Any] = {"world": cells.worlds, "step": batch.t, "event": KIND_CODES[kind]}
    if isinstance(where, Cells) or where.ndim > 1:
        details[unit] = cells.rows + 1
    details |= {name: cells.take(values) for name, values in fields.items()}
    if cause is not None:
        details |= {"cause": CAUSE_CODES[cause]} if isinstance(cause, str) else cause(cells)
    batch.events.add(len(cells.worlds), details)


def _find_cells(where: Flags, worlds: int) -> Cells:
    if where.shape[-1] != worlds:
        where = np.broadcast_to(where, (*where.shape[:-1], worlds))
    return Cells(*np.divmod(np.flatnonzero(where), worlds))


def cause_where(condition: Any, cause: str, otherwise: str) -> Explanation:
    """Return the explanation that gives one cause where a condition holds, and another elsewhere."""
    return lambda cells: {"cause": np.where(cells.take(condition), CAUSE_CODES[cause], CAUSE_CODES[otherwise])}


def state_where(condition: Any, state: str, otherwise: str) -> Ints:
    """Return the code of one value of `before` or `after` where a condition holds, and of another elsewhere."""
    return np.asarray(np.where(condition, STATE_CODES[state], STATE_CODES[otherwise]))


def log_posture_changes(batch: WorldBatch, before: Ints, after: Ints, cause: str | Explanation) -> None:
    """Record the changes of posture. Those of conquered countries are left to `log_conquests`."""
    if batch.events is not None:
        moves = (after != before) & ~batch.state.fallen
        log_events(batch, "posture", moves, cause, before=before + FIRST_POSTURE_CODE, after=after + FIRST_POSTURE_CODE)


def log_conquests(batch: WorldBatch, was_fallen: Flags, cause: str) -> None:
    """Record the countries that have just been conquered."""
    if batch.events is not None:
        falls = batch.state.fallen & ~was_fallen
        before = batch.state.posture + FIRST_POSTURE_CODE
        log_events(batch, "posture", falls, cause, before=before, after=STATE_CODES[CONQUERED])


def log_failed_promises(batch: WorldBatch, failed: Floats | Flags) -> None:
    """Record the failures that add to what countries remember. One that lasts only offsets the fading of its memory."""
    if batch.events is not None:
        coef = batch.coefficients
        remembered = batch.state.deserted * np.exp(coef.recovery * batch.dt)
        is_new = failed - remembered >= MIN_FAILED_PROMISE
        log_events(batch, "failed_promise", is_new & (coef.lesson > 0), value=failed)


@contextmanager
def log_assignments(batch: WorldBatch, cause: str) -> Iterator[None]:
    """Record the events that result from assigning to state variables, as custom rules and policies can."""
    if batch.events is None:
        yield
        return
    state = batch.state

    def encode_postures() -> Ints:
        return np.where(state.fallen, STATE_CODES[CONQUERED], state.posture + FIRST_POSTURE_CODE)

    before, treaty, government, armed = encode_postures(), state.treaty.copy(), +state.government, +state.armed
    yield
    after = encode_postures()
    swing = state.government - government
    log_events(batch, "leaning", swing != 0, cause, value=state.government, change=swing)
    log_events(batch, "nuclear", state.armed != armed, cause, value=state.armed, change=state.armed - armed)
    log_events(batch, "treaty_end", treaty & ~state.treaty, cause)
    log_events(batch, "posture", after != before, cause, before=before, after=after)


# --- The gain from a decision -------------------------------------------------------------------------------------
def separate_threats(terms: Sequence[Floats], conditions: Conditions, posture: Floats | Ints | int) -> list[Floats]:
    """Take the announced threats out of the utility's terms, and return the values of `SEPARATED_TERMS`.

    Args:
        terms: the terms of the utility, in the order of `TERMS`.
        conditions: the conditions under which they were computed.
        posture: the indices of the postures for which they were computed.
    """
    separated = list(terms)
    total = np.zeros(np.shape(posture))
    for name, threat in (("trade", conditions.trade_threat), ("market", conditions.market_threat)):
        if threat is not None:
            value = deduct_threat(np.zeros(1), threat, np.asarray(posture))
            index = TERM_NAMES.index(name)
            separated[index] = separated[index] - value
            total = total + value
    return [*separated, total]


def split_gain(batch: WorldBatch, terms: Sequence[Floats], total: Floats, deductions: Mapping[str, Floats]) -> Floats:
    """Return the parts of a gain in utility in the order of `GAIN_TERMS`, with one row per event.

    Args:
        batch: the worlds.
        terms: the gain in each of `SEPARATED_TERMS`.
        total: the gain in utility. A custom rule may have added to the terms.
        deductions: what the decision deducts from that gain, by name.
    """
    gains = np.zeros((len(total), len(GAIN_TERMS)))
    for name, gain in zip(SEPARATED_TERMS, terms, strict=True):
        gains[:, GAIN_TERMS.index(name)] = gain
    if batch.has_custom_utility:
        gains[:, GAIN_TERMS.index(CUSTOM_TERM)] = total - total_utility(terms)
    for name, deduction in deductions.items():
        gains[:, GAIN_TERMS.index(name)] = -deduction
    return gains + 0.0  # the sign of a zero can depend on the other worlds


def get_choice_deductions(batch: WorldBatch) -> dict[str, Floats]:
    """Return what the choice of a posture deducts from its utility, by name."""
    return {UNEXPLAINED: batch.residual, TOO_NEW: batch.state.unproven_gain}


def compare_postures(
    batch: WorldBatch, cells: Cells, before: Ints, after: Ints, deductions: Mapping[str, Floats]
) -> Floats:
    """Return the parts of the gain from moving between two postures, each given as one index per event."""

    def subtract(values: Floats) -> Floats:
        return cells.take_by_posture(values, after) - cells.take_by_posture(values, before)

    terms = separate_threats(batch.terms, batch.conditions, batch.posture_table.index)
    return split_gain(batch, [subtract(term) for term in terms], subtract(batch.utility), deductions)


def attribute_decisions(causes: Any, gains: Floats, *, is_scripted: Flags, is_overruled: Flags) -> dict[str, Any]:
    """Return the cause and the gains of decisions. Gains play no part where a script or a custom rule decides."""
    causes = np.where(is_scripted, CAUSE_CODES["script"], np.where(is_overruled, CAUSE_CODES["rule"], causes))
    return {"cause": causes, "gains": np.where((is_scripted | is_overruled)[:, None], np.nan, gains)}


# --- Reading ------------------------------------------------------------------------------------------------------
def get_event_labels(grid: TimeGrid) -> dict[str, Sequence[str]]:
    """Return the labels of each of `TEXT_FIELDS`."""
    states = (*_FIXED_STATES, *grid.postures)
    return {
        "event": tuple(EVENT_KINDS),
        "country": ("", *grid.countries),
        "flashpoint": ("", *grid.flashpoints),
        "before": states,
        "after": states,
        "cause": ("", *EVENT_CAUSES),
    }


def list_events_of_world(events: EventArray, world: int, grid: TimeGrid) -> list[RunEvent]:
    """Return the events of the world at a position in the batch, in the order in which they happened."""
    labels = get_event_labels(grid)
    listed = []
    for row in events[events["world"] == world]:
        text: dict[str, Any] = {name: labels[name][row[name]] for name in TEXT_FIELDS}
        value, change = (None if math.isnan(row[name]) else float(row[name]) for name in ("value", "change"))
        gains = {} if math.isnan(row["gains"][0]) else dict(zip(GAIN_TERMS, row["gains"].tolist(), strict=True))
        listed.append(RunEvent(float(grid.starts[row["step"]]), **text, value=value, change=change, gains=gains))
    return listed
