"""A setting with which invasions begin or end gets a note."""

import pytest

import sim
from sim.scenario.comparison.input_warnings import describe_scenario_warnings

DATED = "policies.calm={type: set_parameter, start: 2030, parameter: countries.TWN.dispute, value: 0.5}"


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        ("Taiwan.dispute=0.89", ["Taiwan's dispute ends invasions of Taiwan"]),
        (DATED, ["Taiwan's dispute ends invasions of Taiwan"]),
        ("Japan.dispute=0.9", ["Japan's dispute allows invasions of Japan"]),
        ("conquest=0.55", ["parameters.conquest allows invasions of Japan"]),
        ("Taiwan.dispute=0.9", []),
        ("Japan.dispute=0.89", []),
        ("Australia.dispute=1", []),  # it claims no flashpoint
    ],
)
def test_note_names_the_setting_and_the_country(setting, expected):
    scenario = sim.load_scenario("status_quo", [setting])
    notes = describe_scenario_warnings([scenario], scenario.evidence)
    assert [note.partition(":")[0] for note in notes if "invasions of" in note] == expected
