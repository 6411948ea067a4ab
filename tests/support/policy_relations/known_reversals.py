"""The reversals that have a reason, and the pairs that are refused. The reasons are model-labelled.

Enter a reversal only once its mechanism is traced, for example by switching that off. Repair a wrong sign instead.
"""

from __future__ import annotations

from typing import NamedTuple

from .effects import LOWERS, RAISES
from .pairs import Reversal

ALIGNMENT = "countries.alignment"
EFFORT = "countries.effort"
HAZARD = "flashpoints.hazard"


class KnownReversal(NamedTuple):
    """A policy that, beside another one, moves a column in some places in a direction opposite to its own."""

    policy: str
    beside: str
    direction: int
    column: str
    places: tuple[str, ...]

    def excuses(self, reversal: Reversal) -> bool:
        """Return whether a reversal is this one, in one of its places."""
        is_same_effect = (reversal.policy, reversal.beside, reversal.column) == (self.policy, self.beside, self.column)
        return is_same_effect and reversal.place in self.places and reversal.effect_beside * self.direction > 0


REASONS = {
    "A demand reaches only countries on the US side. One that leaves it saves more than it adds for lost protection.": [
        KnownReversal("exit", "demand", LOWERS, EFFORT, ("IND", "JPN", "PHL", "TWN", "VNM")),
        KnownReversal("partial exit", "demand", LOWERS, EFFORT, ("VNM",)),
        KnownReversal("Philippines hedges", "demand", LOWERS, EFFORT, ("PHL",)),
    ],
    "China's restraint makes US protection worth less, and so weakens the `leverage` of a demand.": [
        KnownReversal("bargain", "demand", LOWERS, EFFORT, ("PHL",)),
    ],
    "A guarantee makes US protection worth more, and so strengthens the `leverage` of a demand.": [
        KnownReversal("guarantee", "demand", RAISES, EFFORT, ("TWN",)),
    ],
    "A bargain costs US protection and lowers the threat. Where protection is already lost, only the latter acts.": [
        KnownReversal("bargain", "exit", LOWERS, EFFORT, ("KOR", "PHL", "TWN")),
        KnownReversal("bargain", "partial exit", LOWERS, EFFORT, ("KOR", "PHL", "TWN")),
        KnownReversal("bargain", "treaty ends", LOWERS, EFFORT, ("KOR",)),
    ],
    "Pressure drives a country to a protector. Without a credible one, it gives in to China or is conquered.": [
        KnownReversal("assertiveness", "exit", LOWERS, ALIGNMENT, ("PHL", "TWN", "VNM")),
        KnownReversal("assertiveness", "partial exit", LOWERS, ALIGNMENT, ("PHL", "TWN", "VNM")),
        KnownReversal("assertiveness", "bargain", LOWERS, ALIGNMENT, ("TWN",)),
    ],
    "A safer country needs the US less. Once the US has left, it gives in to China or is conquered less often.": [
        KnownReversal("slow China", "exit", RAISES, ALIGNMENT, ("PHL", "TWN")),
        KnownReversal("bargain", "exit", RAISES, ALIGNMENT, ("PHL", "TWN", "VNM")),
    ],
    "After an exit, a country that must hedge cannot give in to China.": [
        KnownReversal("Philippines hedges", "exit", RAISES, ALIGNMENT, ("PHL",)),
    ],
    "A pact provokes and deters. Reassurance removes most of the provocation, and none of the deterrence.": [
        KnownReversal("pact", "reassurance", LOWERS, HAZARD, ("east_china_sea",)),
    ],
    "A treaty provokes and deters. A US that has partly left deters too little to make up for the `provocation`.": [
        KnownReversal("treaty", "partial exit", RAISES, HAZARD, ("taiwan_strait",)),
    ],
}
"""The known reversals, by their reason."""

KNOWN_REVERSALS = [known for reversals in REASONS.values() for known in reversals]

REFUSED_PAIRS = {
    ("pact", "Philippines hedges"),  # both fix the posture of the Philippines
    ("treaty", "exit"),  # both fix a treaty
    ("treaty ends", "exit"),
}
"""The pairs that no scenario may hold, each in the order of `POLICIES`."""
