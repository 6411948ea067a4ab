"""The chance of winning a clash has no value where no simulated country defends, although the model records 0.

`StoredStudy.table` leaves it blank, and `OutcomeResolver.requiring_values` refuses questions about it.
"""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING

from sim.common.schema.outcomes import ALL, YEAR_SEPARATOR, Outcome
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue

if TYPE_CHECKING:
    import pandas as pd

    from sim.common.schema.metadata import StudyReferenceData

NO_DEFENDERS = "has no value, because no simulated country is a defender"

DEFENCE_PATH = "flashpoints.deterrence"
"""The quantity of the table `paths` that holds the chance."""

_SETTING_COLUMNS = ("year", "begin", "end", "middle", "group_low", "group_high")
"""The columns of numbers that say which runs a row of statistics is about."""


def lacks_defenders(facts: StudyReferenceData, outcome: Outcome, scope: str) -> bool:
    """Return whether an outcome is the chance of winning where no simulated country fights."""
    return outcome.omits_undefended and facts.is_undefended(scope)


def list_statistics(frame: pd.DataFrame) -> list[str]:
    """List the columns of a table that hold results."""
    return [name for name in frame.select_dtypes("float").columns if name not in _SETTING_COLUMNS]


def blank_undefended(facts: StudyReferenceData, frame: pd.DataFrame) -> pd.DataFrame:
    """Return a table with NaN for each chance without a value. It keeps its rows and columns."""
    scopes = list(filter(facts.is_undefended, (ALL, *facts.defended)))
    if not scopes:
        return frame
    catalogue = build_outcome_catalogue([posture.name for posture in facts.postures], facts)
    names = "|".join(re.escape(name) for name, outcome in catalogue.items() if outcome.omits_undefended)
    chance = rf"(?:{names})(?:{YEAR_SEPARATOR}\d+)?"
    numbers = list_statistics(frame)

    if "flashpoint" in frame and "deterrence" in frame:  # the yearly table
        rows, columns = frame["flashpoint"].isin(scopes), ["deterrence"]
    elif "quantity" in frame:
        rows, columns = frame["scope"].isin(scopes) & (frame["quantity"] == DEFENCE_PATH), numbers
    elif "outcome" in frame:
        is_chance = frame["outcome"].astype(str).str.fullmatch(chance)
        rows, columns = is_chance & (frame["scope"].isin(scopes) if "scope" in frame else ALL in scopes), numbers
    elif "scope" in frame:  # a column for each outcome
        rows, columns = frame["scope"].isin(scopes), [name for name in numbers if re.fullmatch(chance, name)]
    else:  # a column for each outcome and scope
        endings = "|".join("" if scope == ALL else re.escape(f".{scope}") for scope in scopes)
        return frame.assign(**{name: math.nan for name in numbers if re.fullmatch(f"{chance}(?:{endings})", name)})
    return frame.assign(**{name: frame[name].mask(rows) for name in columns})
