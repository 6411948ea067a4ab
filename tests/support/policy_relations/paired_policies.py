"""The policies that the test of pairs combines, and their sizes. Every built-in type must have one."""

from __future__ import annotations

import random
from typing import NamedTuple

from paired_runs import ALLIES, FOUNDERS, policy

from .options import Entry


class Size(NamedTuple):
    """The value of an option under seed 0, and the range from which any other seed draws it."""

    usual: float
    low: float
    high: float


POLICIES = {
    "pact": policy("formal_pact", invited=FOUNDERS, in_force=True, preparedness=Size(0.6, 0.3, 0.9)),
    "ties": policy("minilateral", members=FOUNDERS, depth=Size(0.9, 0.4, 1)),
    "deeper Quad": policy("institution", institution="quad", depth=Size(2, 1.3, 3), invite=["KOR"]),
    "reassurance": policy("reassurance", challenger=Size(0.3, 0.1, 0.8)),
    "dialogue": policy("dialogue", strength=Size(0.4, 0.1, 0.7)),
    "tariff": policy("tariff", change=Size(25, 10, 60)),
    "tariff on China": policy("tariff", countries=["CHN"], change=Size(40, 15, 120)),
    "US market opens": policy("trade_access", change=Size(0.3, 0.1, 0.6)),
    "China's market closes": policy("trade_access", power="challenger", change=Size(-0.4, -0.8, -0.1)),
    "troop cut": policy("troop_change", change=Size(-0.7, -1, -0.2)),
    "base veto": policy("base_veto", countries=["JPN"], share=Size(0.8, 0.3, 1)),
    "fewer US forces": policy("commitment", change=Size(-0.4, -0.8, -0.15)),
    "guarantee": policy("security_guarantee", countries=["TWN"], change=Size(0.7, 0.2, 1)),
    "treaty": policy("treaty_offer", countries=["TWN", "VNM"]),
    "treaty ends": policy("treaty_offer", countries=["KOR"], ended=True),
    "demand": policy("burden_demand", target=Size(5, 3, 7)),
    "arms": policy("arms_and_technology", countries=ALLIES, change=Size(0.4, 0.1, 1)),
    "lost trust": policy("credibility_shock", size=Size(-1.5, -3, -0.5)),
    "bargain": policy(
        "grand_bargain",
        countries=["TWN"],
        reassurance=Size(0.4, 0.1, 0.7),
        restraint=Size(0.2, 0.1, 0.5),
        guarantee=Size(-0.5, -1, -0.2),
        trust=Size(-1, -2, -0.3),
    ),
    "partial exit": policy("hub_exit", share=Size(0.5, 0.2, 0.9)),
    "exit": policy("hub_exit"),
    "coercion": policy("coercion", strength=Size(3, 1.5, 8)),
    "embargo": policy("embargo", countries=[*ALLIES, "TWN"], share=Size(0.6, 0.2, 1)),
    "export controls": policy("export_controls", countries=ALLIES, share=Size(0.3, 0.1, 0.8)),
    "inducement": policy("inducement", strength=Size(10, 4, 20)),
    "assertiveness": policy("assertiveness", strength=Size(1.7, 1.2, 2.5)),
    "war": policy("war", 2030, flashpoints=["taiwan_strait"]),
    "conquest": policy("conquest", 2030, countries=["TWN"]),
    "slow China": policy("growth", power="challenger", change=Size(-2, -3, -0.5)),
    "slow US": policy("growth", power="hub", change=Size(-1.5, -2.5, -0.5)),
    "America First": policy("administration", holder="america_first"),
    "eroded democracy": policy("regime_change", change=Size(-0.3, -0.6, -0.1)),
    "Korea turns": policy("government", countries=["KOR"], orientation=Size(-0.7, -1, -0.3)),
    "Philippines hedges": policy("decision", country="PHL", posture="hedge"),
    "Japan doubts": policy(
        "set_parameter", parameter="countries.JPN.hub_trust", value=Size(0.15, 0.05, 0.3), base_year=True
    ),
}


def draw_policy(name: str, seed: int) -> Entry:
    """Return a policy with the sizes of a seed. They do not depend on the other policies."""
    rng = random.Random(f"{name}.{seed}")
    entry = dict(POLICIES[name])
    for option, size in entry.items():
        if isinstance(size, Size):
            entry[option] = round(rng.uniform(size.low, size.high), 2) if seed else size.usual
    return entry
