"""Regenerate the snapshot of headlines: `python tests/support/headlines.py`.

Read each line that changes beside its table from `pactsim compare` or `pactsim sweep`, with the same number of runs.
If it misses the result, adjust the order or a threshold in `sim/output/compare/answer/title.py`.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import sim
from sim.extras.web.endpoint import simulate_web_request
from sim.output.compare.answer.build import build_summary
from sim.output.sweep.summary import build_sweep_summary
from sim.scenario.loader import load_scenario
from sim.studies.analysis.results import StudyResults

ROOT = Path(__file__).parents[2]
SNAPSHOT = ROOT / "tests" / "output" / "headlines.txt"

COMPARISON_RUNS = 200
SWEEP_RUNS = 100

_HEDGERS_TARIFF = {
    "type": "tariff",
    "change": 25,
    "while": "posture == hedging",
    "announced": True,
    "countries": ["IDN", "MYS", "PHL", "SGP", "THA", "VNM"],
}

TWEAKS: dict[str, dict[str, Any]] = {
    "Japan's trust is 0.3": {"extends": "asian_nato", "countries": {"JPN": {"trust_in_us": 0.3}}},
    "two members suffice": {"extends": "asian_nato", "policies": [{"id": "pact", "quorum": 2}]},
    "Japan's median age is 60": {"extends": "status_quo", "countries": {"JPN": {"median_age": 60}}},
    "Korea's trade dependence is 40%": {"extends": "status_quo", "countries": {"KOR": {"trade_dependence": 40}}},
    "a demand for 5% of GDP": {
        "extends": "status_quo",
        "policies": [{"type": "burden_demand", "target": "5%", "countries": ["allies"]}],
    },
    "a tariff on hedgers": {"extends": "status_quo", "policies": [_HEDGERS_TARIFF]},
}

SWEEPS: list[tuple[str, dict[str, Any]]] = [
    ("asian_nato", {"allies.tariff": "0:50"}),
    ("asian_nato", {"pact.start": [2027, 2032, 2037]}),
    ("asian_nato", {"Japan.trust_in_us": [0.2, 0.5, 0.8], "Australia.trade_dependence": [10, 60]}),
    ("status_quo", {"Japan.trust_in_us": [0.2, 0.5, 0.8]}),
    ("status_quo", {"Japan.median_age": [40, 50, 60]}),
    ("us_retreat", {"commitment.change": [-0.8, -0.4, 0]}),
]


def _compare(baseline: str | dict[str, Any], scenario: str | dict[str, Any]) -> StudyResults:
    """Compare as the page does, which simulates a baseline only once and stores nothing."""
    request = {"against": baseline, "scenario": scenario, "worlds": COMPARISON_RUNS, "explain": False}
    return simulate_web_request(request)[0]


def iter_comparisons() -> Iterator[tuple[str, StudyResults]]:
    """Yield the label and the results of every present-day scenario, and of the tweaks."""
    present = load_scenario("status_quo").start
    for name in sorted(path.stem for path in (ROOT / "scenarios").glob("*.yaml")):
        scenario = load_scenario(name)
        if scenario.start == present:
            baseline = {"extends": "status_quo", "include": list(scenario.include)}
            yield name, _compare(baseline, name)
    for label, tweak in TWEAKS.items():
        yield f"{tweak['extends']}, {label}", _compare(tweak["extends"], tweak)


def iter_sweeps() -> Iterator[tuple[str, StudyResults]]:
    """Yield the label and the results of each sweep."""
    for name, vary in SWEEPS:
        yield f"sweep {name} {' '.join(vary)}", sim.sweep(name, vary=vary, replicates=SWEEP_RUNS, workers=1).material


def list_headlines() -> list[str]:
    """Return the lines of the snapshot."""
    lines = [f"{label}: {build_summary(results).headline.text}" for label, results in iter_comparisons()]
    return lines + [f"{label}: {' '.join(build_sweep_summary(results).findings)}" for label, results in iter_sweeps()]


if __name__ == "__main__":
    SNAPSHOT.write_text("\n".join(list_headlines()) + "\n", encoding="utf-8", newline="\n")
    print(f"Updated {SNAPSHOT.relative_to(ROOT)}")
