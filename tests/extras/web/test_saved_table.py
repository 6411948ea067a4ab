"""The page saves a scenario with the country table of the file that it came from."""

import pytest
import yaml

from sim.extras.web.endpoint import answer_explorer_request
from sim.scenario.loader import load_scenario

SHIFTED = {"what_if": {"hub_trust": {"low": 0.05, "value": 0.38, "high": 0.55}}}

# The evidence gives Japan a trust of 0.48 and a trade dependence of 17.6.
CASES = {
    "unedited": ("[Japan, 0.48, 17.6]", None, "[Japan, 0.48, 17.6]", None),
    "spelling": ("[JPN, 30%, n/a]", {"hub_trust": 0.3}, "[JPN, 30%, n/a]", None),
    "moved": ("[Japan, 0.30, 17.6]", {"hub_trust": 0.2, "export_share_challenger": 9}, "[Japan, 0.2, 9.0]", None),
    "undone": ("[Japan, 0.30, 17.6]", None, "[Japan, 0.48, 17.6]", None),
    "shifted range": ("[Japan, 0.48, 17.6]", SHIFTED, "[Japan, n/a, 17.6]", SHIFTED),
    "fixed at the default": ("[Japan, 0.30, 17.6]", {"hub_trust": 0.48}, "[Japan, n/a, 17.6]", {"hub_trust": 0.48}),
    "no column": (
        "[Japan, 0.30, 17.6]",
        {"hub_trust": 0.3, "median_age": 55},
        "[Japan, 0.30, 17.6]",
        {"median_age": 55},
    ),
}


@pytest.mark.parametrize(("row", "japan", "saved_row", "saved_japan"), CASES.values(), ids=CASES)
def test_table_takes_the_values_that_it_can_hold(row, japan, saved_row, saved_japan):
    scenario = {"extends": "status_quo", **({"countries": {"JPN": japan}} if japan else {})}
    header = "[country, trust_in_us, trade_dependence, working_age_change]"  # as in a starter file
    opened = f"country_table:\n- {header}\n- {row[:-1]}, n/a]\n- ['Korea, Rep.', 0.50, null, null]\n"
    answer = answer_explorer_request({"scenario": scenario, "opened": opened})

    assert " ".join(answer["table"][2].split()) == f"- {saved_row[:-1]}, n/a]"
    assert answer["file"].get("countries", {}).get("JPN") == saved_japan
    saved = load_scenario({**answer["file"], **yaml.safe_load("\n".join(answer["table"]))})
    assert saved.resolved() == load_scenario(scenario).resolved()
    assert saved.notes == ()


def test_text_of_a_file_keeps_a_plus_sign():
    answer = answer_explorer_request({"scenario": "country_table:\n- [country, trust_in_us]\n- [Japan, +0.1]\n"})
    assert "looks like an increase" in answer["problems"][0]
