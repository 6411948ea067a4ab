"""Read the what-ifs of a scenario."""

from sim.evidence.what_if import WHAT_IF
from sim.scenario.models import Scenario


def collect_what_if_ranges(scenario: Scenario) -> dict[tuple[str, str], tuple[float, float, float]]:
    """Return the low end, value and high end of each what-if that is a range, by country and parameter."""
    ranges = {}
    for code, entry in scenario.countries.items():
        for name, value in entry.get(WHAT_IF, {}).items():
            if isinstance(value, dict):
                ranges[code, name] = (value["low"], value["value"], value["high"])
    return ranges
