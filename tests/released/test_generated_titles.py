"""A variant keeps the title that 0.12.0 gave it, because exported sheets name their rows and columns by it."""

import pytest

from sim.scenario.comparison.study import load_and_harmonise_scenarios

TITLES = {
    "parameter: Japan.gdp, value: 3000": (
        "the base-year value of gross domestic product at market exchange rates, for Japan, is set to 3000"
    ),
    "parameter: provocation, value: 0.3, years: 5": "how easily China is provoked is set to 0.3, gradually until 2035",
    "parameter: flashpoints.taiwan_strait.hazard, value: 0.3": "taiwan strait: hazard is set to 0.3",
}


@pytest.mark.parametrize("fields", TITLES)
def test_title_of_a_dated_value(fields, evidence):
    override = f"B:policies.later={{type: set_parameter, start: 2030, {fields}}}"
    _, variant = load_and_harmonise_scenarios(["status_quo", "status_quo"], [override], evidence)
    assert variant.title == f"Status quo, {TITLES[fields]}"
