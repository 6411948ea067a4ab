"""The figures of the README, and the checks of its findings in sim/docs/evidence.md."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml
from manual import ROOT, read_page

from renewal.effect_sizes import measure_response_to_lost_cover
from renewal.parts import Block, Quote, format_table
from renewal.runs import measure_pact_chance, measure_paired_runs, read_figures
from sim.evidence.loader import Evidence, load_evidence
from sim.scenario.loader import ScenarioSource, load_scenario
from sim.studies.simulation.measurement import OutcomeToMeasure

README = "README.md"
EVIDENCE_PAGE = "sim/docs/evidence.md"

CRISES = OutcomeToMeasure("crises.sum")
ODDS = OutcomeToMeasure("flashpoint_deterrence.mean")
TAIWAN_RISK = OutcomeToMeasure("expected_conquests.sum", ("TWN",))
JAPAN_ALIGNMENT = OutcomeToMeasure("alignment.end", ("JPN",))
KOREA_SPENDING = OutcomeToMeasure("effort.end", ("KOR",))
PACT_BY_2035 = OutcomeToMeasure("pact_in_force.ten_years")


def impose_pact(command: str = "national", duty: str = "full") -> dict[str, Any]:
    """Return the scenario in which all join the pact. `command` says who decides on a war."""
    policy = {"id": "pact", "in_force": True, "command": command, "duty": duty}
    return {"name": f"pact_{command}_{duty.replace(' ', '_')}", "extends": "asian_nato", "policies": [policy]}


def write_minus(text: str) -> str:
    return text.replace("-", "\N{MINUS SIGN}")


# --- The README ---


def measure_chances_by_duty() -> list[float]:
    return [measure_pact_chance(f"pact.duty={duty}") for duty in ("article 5", "consult")]


def measure_added_odds_by_duty() -> list[float]:
    """Return the points of clashes that defenders gain if all join, from the strictest duty to the loosest."""
    pacts = [impose_pact(duty=duty) for duty in ("full", "article 5", "consult")]
    baseline, *odds = measure_paired_runs(["status_quo", *pacts], [ODDS])[0].mean(1)
    return [100 * (value - baseline) for value in odds]


def measure_gains() -> list[float]:
    """Return the gains of the Philippines and the US if all join, in % of GDP a year."""
    outcomes = [OutcomeToMeasure("utility.mean", ("PHL",)), OutcomeToMeasure("hub_utility.mean")]
    before, after = measure_paired_runs(["status_quo", impose_pact()], outcomes).mean(2).T
    return list(after - before)


@cache
def measure_added_crises() -> float:
    """Return the share of crises that a pact adds if all join."""
    before, after = measure_paired_runs(["status_quo", impose_pact()], [CRISES])[0].mean(1)
    return float(after / before - 1)


def measure_taiwan_risks() -> list[float]:
    """Return the risk of conquest without a pact, and if all join one."""
    return list(measure_paired_runs(["status_quo", impose_pact()], [TAIWAN_RISK])[0].mean(1))


def measure_moves_of_japan() -> tuple[float, float]:
    """Return how far tariffs lower Japan's alignment, and how far the offer of a pact raises it."""
    scenarios = ["status_quo", "tariffs_rise", "asian_nato"]
    baseline, tariffs, offer = measure_paired_runs(scenarios, [JAPAN_ALIGNMENT])[0].mean(1)
    return baseline - tariffs, offer - baseline


def read_price_for_leaving() -> list[float]:
    """Return the factor on the US price of security at which leaving Asia leads, from the guide's example."""
    return read_figures("sim/docs/gains.md", r"Asia” would lead at ([\d.]+) times")


def measure_range_of_polled_chances() -> tuple[float, float]:
    """Return the lowest and the highest chance of the pact with inputs from polls, in per cent."""
    chances = [measure_chance_with(edit) for edit in (*TRUST_EDITS.values(), use_polled_mistrust)]
    return 100 * min(chances), 100 * max(chances)


def measure_korean_bomb() -> list[float]:
    """Return the share of runs of the status quo that end with a South Korean bomb."""
    return [measure_paired_runs(["status_quo"], [OutcomeToMeasure("nuclear.end", ("KOR",))]).mean()]


def read_scores(*keys: str) -> list[int]:
    scores = json.loads(read_page("results/scorecard.json"))
    return [scores[key] for key in keys]


# --- Other inputs ---

Edit = Callable[[Path], None]
"""A function that edits a copy of `seeds/`."""

ESSAYS_FIGURES = {
    "countries/IDN": {"median_age": 29.9},
    "countries/JPN": {"export_share_challenger": 20.1, "median_age": 50},
    "countries/KOR": {"median_age": 45, "hub_troops": 28.5, "nuclear_support": 0.7},
    "countries/PHL": {"export_share_challenger": 14.7},
    "countries/TWN": {"median_age": 44, "defence_effort": 2.5, "regime": 0.83},
    "powers/USA": {"regime": 0.72},
}
"""The essays' figures that differ from the inputs. A rank becomes the nearest value that agrees with it."""

POLLED_MISTRUST = {("JPN", "AUS"): 0.13, ("JPN", "PHL"): 0.22, ("AUS", "PHL"): 0.21}
"""One less the share that trusts the other country: Lowy 2024 in Australia, and Pulse Asia 2022 in the Philippines."""

FAVOURABLE_VIEW = {
    "AUS": 0.24, "IDN": 0.29, "IND": 0.45, "JPN": 0.50, "KOR": 0.45, "MYS": 0.19,
    "NZL": 0.21, "PHL": 0.56, "SGP": 0.34, "THA": 0.36, "TWN": 0.36, "VNM": 0.72,
}  # fmt: skip
"""From Pew Research Center, which bears no responsibility for this analysis."""

US_WOULD_HELP = {"AUS": 0.63, "JPN": 0.15, "KOR": 0.60, "PHL": 0.82, "TWN": 0.38}
POLL_MARGIN = 0.13

POOLED_TRUST = {
    "AUS": (0.24, 0.45, 0.67), "IDN": (0.10, 0.34, 0.71), "IND": (0.18, 0.51, 0.83), "JPN": (0.18, 0.35, 0.56),
    "KOR": (0.31, 0.53, 0.74), "MYS": (0.06, 0.23, 0.59), "NZL": (0.12, 0.32, 0.62), "PHL": (0.47, 0.76, 0.92),
    "SGP": (0.12, 0.40, 0.76), "THA": (0.13, 0.42, 0.77), "TWN": (0.18, 0.36, 0.58),
}  # fmt: skip
"""Low, value and high: a least-squares fit of log odds to country and question in 22 polls, with its 90% interval."""


@contextmanager
def edit_yaml(path: Path) -> Iterator[dict[str, Any]]:
    content = yaml.safe_load(path.read_text(encoding="utf-8"))
    yield content
    path.write_text(yaml.safe_dump(content, sort_keys=False), encoding="utf-8")


def keep_inputs(_seeds: Path) -> None:
    """Leave the copy as it is."""


def use_essays_figures(seeds: Path) -> None:
    """Move each value to the essay's figure, together with its range."""
    for name, figures in ESSAYS_FIGURES.items():
        with edit_yaml(seeds / f"{name}.yaml") as state:
            for parameter, figure in figures.items():
                entry = state["parameters"][parameter]
                shift = figure - entry["value"]
                entry.update({key: entry[key] + shift for key in ("low", "value", "high")})


def use_polled_mistrust(seeds: Path) -> None:
    with edit_yaml(seeds / "dyads.yaml") as dyads:
        polled = [set(pair) for pair in POLLED_MISTRUST]
        dyads["mistrust"] = [entry for entry in dyads["mistrust"] if set(entry["pair"]) not in polled]
        for pair, value in POLLED_MISTRUST.items():
            entry = {"pair": list(pair), "value": value, "low": 0, "high": 1}  # runs do not sample mistrust
            dyads["mistrust"].append(entry | {"unit": "share", "provenance": "estimated"})


def use_trust(ranges: Mapping[str, tuple[float, float, float]], seeds: Path) -> None:
    for code, (low, value, high) in ranges.items():
        with edit_yaml(seeds / "countries" / f"{code}.yaml") as country:
            country["parameters"]["hub_trust"].update(low=low, value=value, high=high)


def add_margins(polls: Mapping[str, float]) -> dict[str, tuple[float, float, float]]:
    return {code: (value - POLL_MARGIN, value, value + POLL_MARGIN) for code, value in polls.items()}


TRUST_EDITS: Mapping[str, Edit] = {
    "favourable view of the US": partial(use_trust, add_margins(FAVOURABLE_VIEW)),
    "the US would help": partial(use_trust, add_margins(FAVOURABLE_VIEW | US_WOULD_HELP)),
    "pooled": partial(use_trust, POOLED_TRUST),
}


@contextmanager
def open_edited_evidence(edit: Edit) -> Iterator[Evidence]:
    """Load an edited copy of the evidence, which reads some of its files only when they are needed."""
    with TemporaryDirectory() as folder:
        seeds = Path(shutil.copytree(ROOT / "seeds", Path(folder, "seeds")))
        edit(seeds)
        yield load_evidence(seeds)


@cache
def measure_chance_with(edit: Edit) -> float:
    with open_edited_evidence(edit) as evidence:
        has_formed = measure_paired_runs(["asian_nato"], [PACT_BY_2035], "horizon.end=2035", evidence=evidence)
    return float(has_formed.mean())


def measure_findings_with(edit: Edit) -> list[str]:
    """Return a column of the table of other inputs."""
    scenarios: list[ScenarioSource] = ["status_quo", impose_pact(), "tariffs_rise"]
    drawdown = ["status_quo", "korea_drawdown"]
    with open_edited_evidence(edit) as evidence:
        crises, japan = measure_paired_runs(scenarios, [CRISES, JAPAN_ALIGNMENT], evidence=evidence).mean(2)
        (spending,) = measure_paired_runs(drawdown, [KOREA_SPENDING], "horizon.end=2033", evidence=evidence).mean(2)
    return [
        f"{measure_chance_with(edit):.0%}",
        f"{crises[1] / crises[0] - 1:+.0%}",
        f"{japan[2] - japan[0]:+.2f}",
        f"{spending[1] / spending[0] - 1:+.1%}",
    ]


def build_other_inputs_table() -> str:
    edits = {
        "built in": keep_inputs,
        "essays' figures": use_essays_figures,
        "pooled trust": TRUST_EDITS["pooled"],
        "polled mistrust": use_polled_mistrust,
    }
    labels = [
        "pact by 2035",
        "crises to 2045, if all join",
        "Japan's alignment in 2045, under `tariffs_rise`",
        "South Korea's spending in 2033, under `korea_drawdown`",
    ]
    columns = [map(write_minus, measure_findings_with(edit)) for edit in edits.values()]
    return format_table(["", *edits], zip(labels, *columns, strict=True))


def build_trust_table() -> str:
    codes = sorted(load_scenario("status_quo").include)
    rows = []
    for label, edit in {"built in": keep_inputs, **TRUST_EDITS}.items():
        with open_edited_evidence(edit) as evidence:
            values = [f"{evidence.countries[code].parameters['hub_trust'].value:.2f}" for code in codes]
        rows.append([label, *values, f"{measure_chance_with(edit):.0%}"])
    return format_table(["trust", *codes, "pact by 2035"], rows)


PARTS = (
    Quote(README, "seldom forms: in {:.0%} of runs by 2035", lambda: [measure_pact_chance()]),
    Quote(README, "a lower chance, of {:.0f} to {:.0f}%", measure_range_of_polled_chances),
    Quote(README, "in {:.0%} with NATO's wording, and in {:.0%} if members only consult", measure_chances_by_duty),
    Quote(
        README,
        "win {:.1f} points more clashes with a full duty, {:.1f} with NATO's wording and {:.1f} with consultation",
        measure_added_odds_by_duty,
    ),
    Quote(README, "there are {:.0%} more crises by 2045", lambda: [measure_added_crises()]),
    Quote(README, "the Philippines gains {:.1f}% of GDP a year and the US {:.1f}%", measure_gains),
    Quote(README, "conquest by 2045, from {:.1%} to {:.1%}", measure_taiwan_risks),
    Quote(README, "At {:.2f} times that price", read_price_for_leaving),
    Quote(README, "alignment in 2045 by {:.2f}, whereas the offer raises it by {:.2f}", measure_moves_of_japan),
    Quote(README, "builds a bomb by 2045 in {:.0%} of runs", measure_korean_bomb),
    Quote(README, "and in the model by {}", lambda: [measure_response_to_lost_cover().lstrip("+")]),
    Quote(
        README,
        "better in {} of {} tests, unclear in {} and worse in {}",
        lambda: read_scores("better", "comparisons", "doubtful", "lost"),
    ),
    Block(EVIDENCE_PAGE, "other inputs", build_other_inputs_table),
    Block(EVIDENCE_PAGE, "trust from polls", build_trust_table),
)
