"""What the panels of the `network` figure show, and how they differ from the baseline's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import format_count, format_percent, join_words
from sim.output.wording.figure_titles import describe_compared_scenarios, is_finding, name_cause
from sim.output.wording.pacts import NEAR_CERTAIN
from sim.output.wording.phrases import MIN_HEADLINE_EFFECT, format_country_name, format_run_share
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

Pair = tuple[str, str]

PACT = "pact"

MIN_DRAWN_SHARE = 0.05
"""A treaty, partnership or pact is drawn if it exists in at least this share of a panel's runs."""

MIN_MARKED_CHANGE = 0.03
"""Smallest difference from the baseline, in the depth of a tie or in cooperation, that is marked."""

MAX_NEAR_TIE = 0.1
"""A country keeps the baseline's colour unless another posture leads by this share of runs."""

_MIN_VISIBLE_SHIFT = 0.1
"""Smallest change in a country's mean side that makes two panels differ."""

_MAX_NAMED_COUNTRIES = 3
_MAX_TITLE_CLAUSES = 2


class LinkDepth(NamedTuple):
    """The mean depth of a link, and its difference from the baseline if that is significant and large enough."""

    depth: float
    change: float = 0.0


@dataclass(frozen=True, slots=True)
class NetworkPanel:
    """The network at the end of a scenario's runs.

    Attributes:
        scenario: Name of the scenario.
        postures: The share of runs in each posture, by country code and posture.
        pact_pairs: The share of runs in which both countries of a pair are pact members.
        ties: The ties between countries. In a study that did not record them, those of the base year.
        cooperation: Each country's cooperation with the hub. Empty in such a study.
    """

    scenario: str
    postures: Mapping[str, Mapping[str, float]]
    pact_pairs: Mapping[Pair, float]
    ties: Mapping[Pair, LinkDepth]
    cooperation: Mapping[str, LinkDepth]

    @property
    def total_change(self) -> float:
        """The sum of the sizes of all marked changes."""
        return sum(abs(link.change) for link in (*self.ties.values(), *self.cooperation.values()))

    def find_modal_posture(self, code: str) -> str:
        """Return a country's most common posture."""
        shares = self.postures[code]
        return max(shares, key=lambda posture: shares[posture])

    def choose_drawn_posture(self, code: str, baseline: NetworkPanel) -> str:
        """Return the most common posture, or the baseline's if it is nearly as common, so that a near tie stays put.

        Membership and conquest are what a scenario is about, so they are never hidden.
        """
        modal, usual = self.find_modal_posture(code), baseline.find_modal_posture(code)
        if modal in (PACT, CONQUERED):
            return modal
        shares = self.postures[code]
        return usual if shares[modal] - shares.get(usual, 0.0) < MAX_NEAR_TIE else modal


def list_network_panels(results: StudyResults) -> list[NetworkPanel]:
    """Return a panel for each scenario. Empty if the study lacks the data."""
    if "postures" not in results.tables or "levels" not in results.tables or results.manifest.facts.hub is None:
        return []
    return [_build_panel(results, scenario) for scenario in results.scenarios]


def has_distinct_networks(results: StudyResults) -> bool:
    """Return whether the figure is worth drawing: it has one scenario, or panels that visibly differ."""
    panels = list_network_panels(results)
    if len(results.scenarios) == 1 or any(panel.total_change for panel in panels):
        return True
    if any(_list_pact_members(panel, results.countries) for panel in panels):
        return True
    rows = [row for b in results.scenarios[1:] for row in results.effect_rows("side.end", b, "country").values()]
    return any(abs(row["difference"]) >= _MIN_VISIBLE_SHIFT and is_finding(row, len(rows)) for row in rows)


def _build_panel(results: StudyResults, scenario: str) -> NetworkPanel:
    postures = {
        code: dict(zip(results.postures, shares, strict=True))
        for code, shares in results.final_posture_shares(scenario).items()
    }
    links = results.scenario_rows("links", scenario)
    pact_pairs = {(row["first"], row["second"]): row["value"] for row in links if row["kind"] == PACT}
    return NetworkPanel(scenario, postures, pact_pairs, *_read_final_links(results, scenario))


def _read_final_links(results: StudyResults, scenario: str) -> tuple[dict[Pair, LinkDepth], dict[str, LinkDepth]]:
    """Return the ties and the cooperation with the hub in the last year."""
    if "ties" not in results.tables:
        return {tie.pair: LinkDepth(tie.value) for tie in results.manifest.facts.ties}, {}
    frame = results.frame("ties")
    rows = dataframe_to_dicts(frame[(frame["scenario"] == scenario) & (frame["year"] == results.years[-1])])
    candidate_count = len(rows) * max(len(results.scenarios) - 1, 1)

    def read_depth(row: Row) -> LinkDepth:
        is_marked = abs(row["difference"]) >= MIN_MARKED_CHANGE and is_finding(row, candidate_count)
        return LinkDepth(row["depth"], row["difference"] if is_marked else 0.0)

    ties = {(row["first"], row["second"]): read_depth(row) for row in rows if row["kind"] == "tie"}
    return ties, {row["second"]: read_depth(row) for row in rows if row["kind"] == "cooperation"}


# --- The title ---


def format_network_title(results: StudyResults, panels: Sequence[NetworkPanel], codes: Sequence[str]) -> str:
    """State how the network of the given countries differs from the baseline's, or else what it consists of."""
    others = [panel for panel in panels if panel.scenario != results.scenarios[0]]
    if not others:
        subject = f"{results.scenario_title(results.scenarios[0])} in {results.last_year}"
        return f"{subject}: {_count_postures(results, panels[0], codes)}"

    if len(others) == 1:
        (panel,) = others
        pact = _describe_pact(results, panel, panels[0], codes)
        ties = _describe_tie_changes(results, panel, codes)
        conquests = _describe_conquests(results, panel, codes)
        # A conquered country stops cooperating, which is no choice.
        cooperation = _describe_cooperation_changes(results, panel, [code for code in codes if code not in conquests])
        clauses = [*conquests.values(), pact, ties, cooperation]
        if stated := list(filter(None, clauses))[:_MAX_TITLE_CLAUSES]:
            return f"{name_cause(results, panel.scenario)}: {'; '.join(stated)}"
    return f"The alliance network in {results.last_year}: {describe_compared_scenarios(results)}"


def _count_postures(results: StudyResults, panel: NetworkPanel, codes: Sequence[str]) -> str:
    """Say how many countries most often have a treaty with the hub, and how many side with it otherwise."""
    postures = {posture.name: posture for posture in results.manifest.facts.postures}
    held = [postures[name] for name in map(panel.find_modal_posture, codes) if name in postures]
    members = sum(posture.name == PACT for posture in held)
    allies = sum(posture.treaty and posture.name != PACT for posture in held)
    partners = sum(posture.side > 0 for posture in held) - members - allies
    counts = [format_count(allies, "ally", "allies"), format_count(partners, "partner")]
    clause = results.insert_power_names("{hub} has ") + join_words(counts)
    if conquered := [code for code in codes if panel.find_modal_posture(code) == CONQUERED]:
        clause += f"; {_name_countries(results, conquered)} {'is' if len(conquered) == 1 else 'are'} conquered"
    return f"the pact has {format_count(members, 'member')}; besides, {clause}" if members else clause


def _list_pact_members(panel: NetworkPanel, codes: Sequence[str]) -> list[str]:
    """List the countries that are drawn as members of the pact."""
    return [code for code in sorted(codes) if panel.postures[code].get(PACT, 0) >= MIN_DRAWN_SHARE]


def _name_countries(results: StudyResults, codes: Sequence[str]) -> str:
    if len(codes) > _MAX_NAMED_COUNTRIES:
        return f"{len(codes)} countries"
    return join_words([format_country_name(results, code) for code in codes])


def _describe_conquests(results: StudyResults, panel: NetworkPanel, codes: Sequence[str]) -> dict[str, str]:
    """Return a clause for each country that is conquered clearly more or less often than in the baseline, by code."""
    rows = results.effect_rows("conquered.end", panel.scenario, "country")
    clauses = {}
    for code, row in rows.items():
        if code in codes and abs(row["difference"]) >= MIN_HEADLINE_EFFECT and is_finding(row, len(rows)):
            frequency = f"{format_run_share(row['level_b'])}, instead of {format_percent(row['level_a'])}"
            clauses[code] = f"{format_country_name(results, code)} is conquered in {frequency}"
    return clauses


def _describe_pact(results: StudyResults, panel: NetworkPanel, baseline: NetworkPanel, codes: Sequence[str]) -> str:
    """Name the countries that a pact links in the drawing, unless it links the same in the baseline's."""
    members = _list_pact_members(panel, codes)
    if len(members) < 2 or members == _list_pact_members(baseline, codes):
        return ""
    is_certain = all(panel.postures[code][PACT] >= NEAR_CERTAIN for code in members)
    return f"a pact {'links' if is_certain else 'can link'} {_name_countries(results, members)}"


def _describe_tie_changes(results: StudyResults, panel: NetworkPanel, codes: Sequence[str]) -> str:
    """Count the ties that deepen and those that weaken, and name the pair if there is only one."""
    changes = {pair: tie.change for pair, tie in panel.ties.items() if tie.change and set(pair) <= set(codes)}
    if len(changes) == 1:
        ((pair, change),) = changes.items()
        return f"the tie between {_name_countries(results, pair)} is {'deeper' if change > 0 else 'weaker'}"
    deeper = sum(change > 0 for change in changes.values())
    counts = {"deeper": deeper, "weaker": len(changes) - deeper}
    stated = [(count, word) for word, count in counts.items() if count]
    if not stated:
        return ""
    (count, word), *rest = sorted(stated, reverse=True)
    return join_words([f"{format_count(count, 'tie is', 'ties are')} {word}", *(f"{n} {other}" for n, other in rest)])


def _describe_cooperation_changes(results: StudyResults, panel: NetworkPanel, codes: Sequence[str]) -> str:
    """Say who cooperates more or less with the hub, starting with the direction of the largest change."""
    changes = {code: link.change for code, link in panel.cooperation.items() if link.change and code in codes}
    if not changes:
        return ""
    largest = max(changes.values(), key=abs)
    same_way = [code for code, change in changes.items() if change * largest > 0]
    direction, opposite = ("more", "less") if largest > 0 else ("less", "more")
    verb = "cooperates" if len(same_way) == 1 else "cooperate"
    clause = f"{_name_countries(results, same_way)} {verb} {direction} with {results.insert_power_names('{hub}')}"
    other_count = len(changes) - len(same_way)
    return f"{clause}, {format_count(other_count, 'other')} {opposite}" if other_count else clause
