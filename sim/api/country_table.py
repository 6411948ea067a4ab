"""The country table as a DataFrame, and back."""

from __future__ import annotations

from pathlib import Path

lazy import pandas as pd

from sim.api.options import CountryTableSource, ScenarioChanges, collect_overrides, to_optional_path
from sim.common.utils.keywords import check_keywords
from sim.evidence.loader import load_evidence
from sim.scenario.loader import ScenarioSource, load_scenario
lazy from sim.scenario.country_table.writer import build_country_table
lazy from sim.scenario.country_table.written import WRITTEN_COLUMN


@check_keywords
def countries(
    scenario: ScenarioSource = "status_quo",
    sets: ScenarioChanges = (),
    *,
    countries: CountryTableSource | None = None,
    evidence: str | Path | None = None,
) -> pd.DataFrame:
    """Return the countries' parameters. Edit the table and pass it to `sim.run` or `sim.compare` as `countries`.

    Args:
        scenario: The scenario whose countries and values to return, in any form that `sim.run` accepts.
        sets: Overrides, such as `{"Japan.trust_in_us": 0.3}`.
        countries: An edited table to apply first, as a DataFrame or the path of a CSV file or workbook.
        evidence: Evidence folder. By default, the built-in evidence.

    Returns:
        One row per country, indexed by its code, and one column per parameter. `attrs["units"]` and
        `attrs["meanings"]` describe the columns.

    Raises:
        InputError: The scenario, an override or the table is invalid.

    Example:
        >>> import sim
        >>> table = sim.countries()
        >>> table.attrs["units"]["trade_dependence"]
        '% of exports'
        >>> table.loc["JPN", "trust_in_us"] = 0.3
        >>> sim.load_scenario("asian_nato", countries=table).countries  # with the stored name of trust_in_us
        {'JPN': {'hub_trust': 0.3}}
    """
    loaded = load_scenario(scenario, collect_overrides(sets, countries), load_evidence(to_optional_path(evidence)))
    columns = build_country_table(loaded, loaded.include)
    table = pd.DataFrame({column.name: column.cells for column in columns}).set_index("country")
    table.attrs["units"] = {column.name: column.unit for column in columns if column.unit}
    table.attrs["meanings"] = {column.name: column.meaning for column in columns if column.meaning}
    if WRITTEN_COLUMN in table:  # unlike the column, `attrs` survives a selection of columns
        table.attrs[WRITTEN_COLUMN] = table[WRITTEN_COLUMN].dropna().to_dict()
    return table
