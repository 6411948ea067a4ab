"""Posture indices that also equal their names, in the three forms in which a rule sees values.

They differ from plain indices only in hashing and in comparisons with a string.
The result of any calculation is a plain number.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

import numpy as np
import yaml
from numpy.typing import NDArray

from sim.agents.world_array import WorldArray
from sim.common.schema.labels import find_by_label
from sim.common.schema.tables import CONQUERED
from sim.errors import suggest_similar_name


class PostureNames(NamedTuple):
    """What the indices of one country's postures are called in the table `countries`.

    Attributes:
        labels: the labels of the postures by name, in the order of their indices.
        is_conquered: whether the country is conquered, in one world or in each. It then has no other name.
    """

    labels: Mapping[str, str]
    is_conquered: Any

    def match(self, indices: Any, text: str) -> Any:
        """Return whether each index has a name or a label. Raise `ValueError` if no posture has it."""
        known = {**self.labels, CONQUERED: CONQUERED}
        name = find_by_label(text, known)
        if name is not None and name in self.labels:
            return (indices == list(known).index(name)) & np.logical_not(self.is_conquered)
        if name is None:
            suggestion = suggest_similar_name(text, known)
            advice = f"did you mean '{suggestion}'?" if suggestion else f"the postures are {', '.join(known)}"
            raise ValueError(f"a posture is compared with '{text}', which it never equals; {advice}")
        return np.full(np.shape(indices), name == CONQUERED) & self.is_conquered


def refuse_keys_other_than_names(owner: type, keys: Collection[object], postures: Collection[str]) -> None:
    """Raise `ValueError` if a user's class looks for a posture under an index, a label or a misspelt name."""
    names = [*postures, CONQUERED]
    for key in sorted(keys, key=repr):
        if key not in names:
            problem = f"{owner.__name__} has {key!r} in a set or dict of postures, which finds them only by name"
            raise ValueError(f"{problem}; the names are {', '.join(names)}")


class PostureIndex(int):
    """The index of a posture in one world. It is printed and stored as the integer, and hashed as its name."""

    _names: PostureNames

    def __eq__(self, other: object) -> bool:
        if isinstance(other, str):
            return bool(self._names.match(int(self), other))
        return super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        return not self == other if isinstance(other, str) else super().__ne__(other)

    def __hash__(self) -> int:
        return hash(self._get_name())

    def __repr__(self) -> str:
        return f"<{self._get_name()}: {int(self)}>"

    def _get_name(self) -> str:
        return CONQUERED if self._names.is_conquered else dict(enumerate(self._names.labels)).get(int(self), "none")

    __str__ = int.__repr__


# PyYAML looks up the exact type, so it would not write a subclass as an integer.
for _representer in (yaml.representer.SafeRepresenter, yaml.representer.Representer):
    _representer.add_representer(PostureIndex, yaml.representer.SafeRepresenter.represent_int)


class PostureIndexArray(np.ndarray[Any, Any]):
    """The index of a posture in one world, for a rule that needs arrays."""

    _names: PostureNames

    def __array_finalize__(self, source: Any) -> None:
        self._names = getattr(source, "_names", PostureNames({}, False))

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False) -> Any:
        return array[()] if return_scalar else array

    def __reduce__(self) -> tuple[Any, ...]:
        return attach_posture_names, (np.asarray(self), self._names)

    def __eq__(self, other: object) -> Any:
        return self._names.match(np.asarray(self), other) if isinstance(other, str) else np.asarray(self) == other

    def __ne__(self, other: object) -> Any:
        return ~(self == other)


class PostureWorldArray(WorldArray):
    """The index of a posture in every world of a batch."""

    __slots__ = ("_names",)
    _names: PostureNames

    def __eq__(self, other: object) -> Any:
        return self._wrap(self._names.match(self._values, other)) if isinstance(other, str) else super().__eq__(other)

    def __ne__(self, other: object) -> Any:
        return ~(self == other)

    __hash__ = WorldArray._refuse_conversion


def attach_posture_names(indices: int | NDArray[Any] | WorldArray, names: PostureNames) -> Any:
    """Return posture indices in the same form, but equal to their names too."""
    named: PostureIndex | PostureIndexArray | PostureWorldArray
    if isinstance(indices, WorldArray):
        named = PostureWorldArray(indices._values, indices._context)
    elif isinstance(indices, np.ndarray):
        named = indices.view(PostureIndexArray)
    else:
        named = PostureIndex(indices)
    named._names = names
    return named
