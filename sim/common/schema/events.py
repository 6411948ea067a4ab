"""The kinds and causes of the events of a run, and the columns that describe one."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from sim.common.utils.formatting import THREAT, TOO_NEW

EVENT_KINDS: Mapping[str, str] = MappingProxyType(
    {
        "posture": "the country changes its posture, or is conquered",
        "government": "the country has a new government",
        "leaning": "the leaning of the government in office changes",
        "election": "an elected administration of the hub takes office",
        "administration": "the scenario replaces the hub's administration between elections",
        "treaty_offer": "the hub offers the country a treaty, which is accepted or declined",
        "treaty_end": "the country's treaty with the hub ends",
        "pact_offer": "the country is invited to the pact",
        "refusal": "the country does not sign when invited, and would lose by it even if all the invited signed",
        "signature": "the country signs the pact",
        "withdrawal": "the country's signature lapses",
        "ratification": "the country ratifies the pact",
        "hub_refusal": "countries are ready to join the pact, but the hub withholds its consent",
        "pact_start": "the pact enters into force",
        "pact_end": "the pact ends",
        "sanction": "the challenger sanctions the country",
        "crisis": "a minor or serious crisis breaks out at the flashpoint",
        "war": "a war breaks out at the flashpoint",
        "invasion": "that war is fought for the country's existence",
        "hub_response": "the hub supports the country in a serious crisis or war, or stays out",
        "war_support": "the country fights in another's war, or lends its bases",
        "nuclear": "the country acquires nuclear weapons, or gives them up",
        "policy_start": "a policy with a condition starts, for the country if one is given",
        "policy_end": "such a policy is no longer in force",
        "failed_promise": "the hub's promise to the country fails, which lowers its trust and that of its neighbours",
        "blockade": "the challenger blockades the country, in a serious crisis",
    }
)
"""What each value of the column `event` means."""

EVENT_CAUSES: Mapping[str, str] = MappingProxyType(
    {
        "chance": "a random draw; for a posture, one that the utility did not favour",
        "utility": "a random draw of a posture that the utility favoured",
        "offer": "the country's gain or loss from a treaty or pact on offer",
        "script": "the scenario",
        "rule": "a custom rule, where it departs from the built-in rule",
        "treaty_end": "the loss of the treaty",
        "hub_exit": "the hub's exit from the region",
        "pact": "the pact, which replaces the treaties",
        "pact_end": "the end of the pact",
        "conquest": "defeat in a war",
    }
)
"""What each value of the column `cause` means."""

EVENT_RESULTS = ("accepted", "declined", "minor", "serious", "supports", "stays_out", "fights", "lends_bases")
"""The values of the column `after`, besides postures and administrations."""

CUSTOM_TERM = "custom"

LATER_TERMS: Mapping[str, str] = MappingProxyType(
    {THREAT: "announced threats or offers", TOO_NEW: "less the gain that is too new to count"}
)
"""The parts of a gain that affect choices but not welfare, with their meanings."""

GAIN_TERMS = ("security", "yielding", "trade", "market", "demands", "home", CUSTOM_TERM, "unexplained", *LATER_TERMS)
"""The parts of the gain from a decision. They add up to the gain from which its probability follows."""

GAIN_COLUMNS = tuple(f"gain_{term}" for term in GAIN_TERMS)


class RunEvent(NamedTuple):
    """One event of one run. The table `events` describes the fields. Text that does not apply is empty.

    Attributes:
        gains: the gain from a decision by the names of `GAIN_TERMS`, in % of GDP a year; empty if it played no part.
    """

    year: float
    event: str
    country: str = ""
    flashpoint: str = ""
    before: str = ""
    after: str = ""
    cause: str = ""
    value: float | None = None
    change: float | None = None
    gains: Mapping[str, float] = MappingProxyType({})
