"""Switch the tables `pact_changes` and `flips` on or off in this process. They take half the time of a pact."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from sim.pipeline.stages.pact_reruns import PactReruns
from sim.studies.explanation.pact_terms import PACT_EFFECT_TABLES

_LIST_MISSING_TABLES = PactReruns.list_missing_tables
_TABULATE_SLOW_TABLES = PactReruns.tabulate_slow_tables


def _list_late_effects(reruns: PactReruns) -> tuple[str, ...]:
    missing = () if reruns.answer_shows_effects else _LIST_MISSING_TABLES(reruns)
    return tuple(name for name in missing if name in PACT_EFFECT_TABLES)


def _tabulate_late_effects(reruns: PactReruns, *_: object, **__: object) -> object:
    return reruns.tabulate_effects()


@contextmanager
def compute_other_terms(*, is_on: bool = True) -> Iterator[None]:
    """Give the studies of a block those tables, as the product does, or leave them out."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(PactReruns, "list_missing_tables", _LIST_MISSING_TABLES if is_on else _list_late_effects)
        patch.setattr(PactReruns, "tabulate_slow_tables", _TABULATE_SLOW_TABLES if is_on else _tabulate_late_effects)
        yield
