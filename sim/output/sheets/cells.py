"""Convert the numbers and paragraphs of a screen to the cells of a sheet."""

from __future__ import annotations

from collections.abc import Iterable

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import Outcome
from sim.common.schema.provenance import format_provenance_with_data_year
from sim.common.storage.sheets import Sheet, SheetCell, SheetNumber
from sim.common.utils.page import Block
from sim.output.compare.answer.parts import UNCLEAR_MARK, Change
from sim.output.compare.answer.rows import rounds_to_zero

INTERVAL_HEADINGS = ("90% interval, low", "90% interval, high")
EFFECT_HEADINGS = ("Effect", *INTERVAL_HEADINGS)

_EFFECTS_NOTE = (
    "An effect on a percentage is in percentage points. Intervals show only the noise of a limited number of runs. "
    f"An effect whose interval includes zero may be noise; a workbook marks it with {UNCLEAR_MARK}."
)


def convert_level(outcome: Outcome, value: float) -> SheetNumber:
    """Return a value in the unit of the screen, where a share is a percentage."""
    return SheetNumber(float(100 * value if outcome.display == "percent" else value), outcome.decimals)


def convert_effect(outcome: Outcome, difference: float, low: float, high: float, *, is_clear: bool) -> list[SheetCell]:
    """Return the cells under `EFFECT_HEADINGS`."""
    effect, *interval = (convert_level(outcome, value)._replace(is_signed=True) for value in (difference, low, high))
    if not is_clear and not rounds_to_zero(outcome, difference):
        effect = effect._replace(mark=UNCLEAR_MARK)
    return [effect, *interval]


def convert_change(outcome: Outcome, change: Change) -> list[SheetCell]:
    """Return the cells under `EFFECT_HEADINGS` for a change of a summary."""
    return convert_effect(outcome, change.difference, change.low, change.high, is_clear=change.is_clear)


def build_about_sheet(manifest: Manifest, title: str, blocks: Iterable[Block]) -> Sheet:
    """Return the distinct paragraphs among some blocks, one to a row, and the study's origin."""
    lines = [line for block in blocks if isinstance(block, str) for line in block.splitlines()]
    if manifest.kind != "run":
        lines.append(_EFFECTS_NOTE)
    lines.append(f"Study {manifest.study}, seed {manifest.seed}. {format_provenance_with_data_year(manifest)}.")
    return Sheet("About", "What was simulated and found", [title], [[line] for line in dict.fromkeys(lines)])
