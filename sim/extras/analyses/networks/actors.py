"""The actors of a network, and the result tables that all three network analyses share."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

import numpy as np
lazy import pyarrow as pa

from sim.model.numerics import Flags, Floats, Ints


@dataclass(frozen=True)
class NetworkActors:
    """The n actors of a network.

    Attributes:
        codes: Identifiers: ISO codes for a simulated network, and the names for a network read from files.
        names: Full names.
        strengths: Strengths in any unit, or NaN if unknown, shape (n,). Simulated forces are in bn USD per year.
        sides: Simulated alignment from -1 (challenger) to 1 (hub), or NaN for a network from files, shape (n,).
    """

    codes: tuple[str, ...]
    names: tuple[str, ...]
    strengths: Floats
    sides: Floats

    @classmethod
    def from_names(cls, names: tuple[str, ...], strengths: Floats | None = None) -> NetworkActors:
        """Create actors from a file, which provides their names and possibly their strengths."""
        unknown = np.full(len(names), np.nan)
        return cls(names, names, unknown if strengths is None else strengths, unknown)

    @cached_property
    def separator(self) -> str:
        """The separator for lists of these actors."""
        return choose_name_list_separator(self.codes)

    def get_codes(self, indices: Iterable[int]) -> list[str]:
        """Return the codes of the actors at the given indices."""
        return [self.codes[i] for i in indices]

    def join_codes(self, indices: Iterable[int]) -> str:
        """Format the codes of the actors at the given indices as a list."""
        return self.separator.join(self.get_codes(indices))

    def build_actor_table(self, camps: Iterable[int]) -> pa.Table:
        """Build the result table `actors`, given each actor's camp (1, 2, or 0 for none)."""
        return pa.table(
            {
                "actor": self.codes,
                "name": self.names,
                "order": range(len(self.codes)),
                "strength": pa.array(self.strengths, from_pandas=True),  # converts NaN to null
                "side": pa.array(self.sides, from_pandas=True),
                "camp": [int(camp) for camp in camps],
            }
        )

    def build_pair_table(
        self, kind: str, values: Floats | Ints | Flags, against: Flags, include: Flags | None = None
    ) -> pa.Table:
        """Build the result table `pairs` from the upper triangles of matrices of shape (n, n).

        Args:
            kind: What the values are: "propensity", "tie" or "alliance".
            values: The value of each pair.
            against: Whether a pair conflicts with the camps, or is an alliance that a member would end.
            include: The pairs to list. By default, all.
        """
        if include is None:
            include = np.ones_like(against)
        first, second = np.nonzero(np.triu(include, 1))
        return pa.table(
            {
                "first": self.get_codes(first),
                "second": self.get_codes(second),
                "kind": [kind] * len(first),
                "value": values[first, second].astype(np.float64),
                "against": against[first, second],
            }
        )


def choose_name_list_separator(names: Iterable[str]) -> str:
    """Return the separator for a list of names: a comma, or a semicolon if any name contains a comma."""
    return "; " if any("," in name for name in names) else ", "
