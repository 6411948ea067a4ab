"""Switch the tables `pact_changes` and `flips` on or off in this process. They take half the time of a pact."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from sim.pipeline.pact_reruns import PactReruns

_LIST_MISSING_TABLES = PactReruns.list_missing_tables


@contextmanager
def compute_other_terms(*, is_on: bool = True) -> Iterator[None]:
    """Give the studies of a block those tables, as the product does, or leave them out."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(PactReruns, "list_missing_tables", _LIST_MISSING_TABLES if is_on else lambda _: ())
        yield
