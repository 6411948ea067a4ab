"""The table of a pact's designs, which both a comparison and a sweep can have."""

from __future__ import annotations

lazy import pandas as pd

from sim.api.studies.base import Study
from sim.common.schema.tables import DESIGN_EFFECTS
from sim.errors import InputError


class StudyOfDesigns(Study):
    """A study that may set several designs of a pact side by side."""

    def designs(self) -> pd.DataFrame:
        """Return the table of designs: how often each pact forms, and its effects as offered and if all join.

        Returns:
            A row for each design, in the order and the units of the screen, where a share is a percentage.
            `chance` and `offered` are as offered; `clashes`, `crises`, `conquest` and `hub_gain` are if all join.
            Each has its 90% interval in `NAME.ci_low` and `NAME.ci_high`, and its meaning and leader in `attrs`.

        Raises:
            InputError: The study does not compare designs of a pact.

        Example:
            >>> import sim
            >>> sweep = sim.sweep("asian_nato", vary={"pact.quorum": [2, 3]}, replicates=20, until=2030)
            >>> sweep.designs()["title"].to_list()
            ['Quorum: 2 of 3', 'Quorum: 3 of 3']
        """
        self._add_skipped_tables([DESIGN_EFFECTS])
        table = self._answer.designs
        if table is None:
            message = "needs two or more scenarios with a pact beside the baseline, or a sweep of a pact's terms alone"
            raise InputError.at("designs", message)
        frame = pd.DataFrame(table.list_records()).set_index("design")
        frame.attrs.update(table.describe_columns().items())
        return frame
