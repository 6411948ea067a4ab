"""State how often something happens. With too few runs for a share, the runs are counted."""

from __future__ import annotations

from sim.common.utils.formatting import format_percent, format_percent_pair
from sim.common.utils.messages import Message
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.output.shared.phrases import format_run_share


def format_share(share: float, runs: int) -> str:
    """Return `22%`, or `2 of 9`."""
    if runs < MIN_RUNS_FOR_SHARE:
        return Message("{count} of {total}", count=round(share * runs), total=runs)
    return format_percent(share)


def format_share_pair(first: float, second: float, runs: int) -> tuple[str, str]:
    """Format two shares that clearly differ, so that they do not look equal."""
    if runs < MIN_RUNS_FOR_SHARE:
        return format_share(first, runs), format_share(second, runs)
    return format_percent_pair(first, second)


def format_share_of_runs(share: float, runs: int) -> str:
    """Return `22% of runs`, or `2 of 9 runs`."""
    if runs < MIN_RUNS_FOR_SHARE:
        return Message("{count} of {total} runs", count=round(share * runs), total=runs)
    return format_run_share(share)
