"""The axes of a finished sweep whose design is a grid, for its tables and figures."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from sim.common.utils.formatting import attach_unit, format_number, format_unit
from sim.common.utils.messages import capitalize_first
from sim.scenario.description import label_parameter_in_sentence, label_parameter_with_unit
from sim.studies.analysis.results import Row, StudyResults


@dataclass(frozen=True)
class SweepGridAxis:
    """One dimension of a grid. Values are labelled as the user gave them.

    Attributes:
        subject: The dimension's name as used within a sentence.
        name: Its name with its unit.
        unit: Unit of its values.
        labels: Label of each level.
        values: Value of each level in ascending order, or empty if the levels are not numbers.
        level_indices: The level of each point of the sweep.
    """

    subject: str
    name: str
    unit: str
    labels: Sequence[str]
    values: Sequence[float]
    level_indices: Sequence[int]

    @classmethod
    def from_dimension(cls, results: StudyResults, dimension: Row) -> SweepGridAxis:
        """Build the axis for a row of the `dimensions` table."""
        point_values = results.frame("points")[str(dimension["path"])].tolist()
        levels = list(dict.fromkeys(point_values))
        is_numeric = all(isinstance(level, int | float) and not isinstance(level, bool) for level in levels)
        if is_numeric:
            levels.sort()
        index_of_level = {level: position for position, level in enumerate(levels)}
        return cls(
            subject=label_parameter_in_sentence(results.manifest, dimension),
            name=label_parameter_with_unit(results.manifest, dimension),
            unit=str(dimension["unit"]),
            labels=_label_numbers(levels) if is_numeric else [str(level) for level in levels],
            values=levels if is_numeric else [],
            level_indices=[index_of_level[value] for value in point_values],
        )

    def __len__(self) -> int:
        return len(self.labels)

    @property
    def title(self) -> str:
        """The label of the axis or column, including the unit."""
        return capitalize_first(self.name)

    @property
    def span(self) -> str:
        """A clause such as "the rise in US tariffs goes from 0 to 40 points"."""
        return f"{self.subject} goes from {self.labels[0]} to {attach_unit(self.labels[-1], format_unit(self.unit))}"

    def label_point(self, point: int) -> str:
        """Return the label of the dimension's value at a point."""
        return self.labels[self.level_indices[point]]


@dataclass(frozen=True)
class SweepGrid:
    """The dimensions of a grid, in the order of the `dimensions` table, and its number of points."""

    axes: Sequence[SweepGridAxis]
    n_points: int

    def list_sorted_points(self) -> list[int]:
        """Return the points in the order of their levels, with the last dimension changing fastest."""
        return sorted(range(self.n_points), key=lambda point: [axis.level_indices[point] for axis in self.axes])


def read_sweep_grid(results: StudyResults) -> SweepGrid | None:
    """Return the grid of a sweep, or None if it has another design or too many points to show one by one."""
    if "points" not in results.tables:
        return None
    axes = [SweepGridAxis.from_dimension(results, dimension) for dimension in results.rows("dimensions")]
    return SweepGrid(axes, len(results.frame("points")))


def _label_numbers(values: Sequence[float]) -> list[str]:
    """Format distinct numbers to four significant digits, or as many more as tell them apart."""
    for digits in range(4, 16):
        labels = [format_number(value, digits) for value in values]
        if len(set(labels)) == len(labels):
            break
    return labels
