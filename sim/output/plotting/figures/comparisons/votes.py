"""The `votes` figure: who is willing to sign a pact, and why others refuse.

A "vote" is a row of the `pact_votes` table: how often one country is willing to sign, and what signing is worth to it.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from matplotlib.figure import Figure

from sim.common.utils.formatting import format_signed
from sim.common.utils.messages import capitalize_first
from sim.output.compare.answer.votes import list_relevant_pact_vote_terms, needs_hub_consent
from sim.output.plotting.colours import TERM_COLOURS
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import PERCENT_SCALE, Entry, RowPanel, build_share_entry, draw_rows
from sim.output.shared.changes import is_before_after
from sim.output.shared.figure_titles import name_series
from sim.output.shared.pacts import read_hub_share
from sim.studies.analysis.results import Row, StudyResults


def plot_pact_signing_utility(results: StudyResults) -> dict[str, Figure]:
    """Draw the votes of each scenario that offers a pact. A scenario before and after a change has one figure."""
    votes = group_pact_votes_by_scenario(results)
    if len(votes) == 1 or (len(votes) == 2 and is_before_after(results)):
        return {"votes": _draw_votes(results, votes)}
    return {f"votes-{scenario}": _draw_votes(results, {scenario: rows}) for scenario, rows in votes.items()}


def group_pact_votes_by_scenario(results: StudyResults) -> Mapping[str, Sequence[Row]]:
    """Return the votes of each scenario that offers a pact, with the country that gains most first."""
    votes_by_scenario = {}
    for scenario in results.scenarios:
        if votes := results.scenario_rows("pact_votes", scenario):
            votes_by_scenario[scenario] = sorted(votes, key=lambda vote: -float(vote["worth"]))
    return votes_by_scenario


def _draw_votes(results: StudyResults, votes: Mapping[str, Sequence[Row]]) -> Figure:
    terms = list_relevant_pact_vote_terms([vote for rows in votes.values() for vote in rows])
    hub = capitalize_first(results.insert_power_names("{hub} (ratifies)"))
    has_hub = any(needs_hub_consent(results, scenario) for scenario in votes)
    shares = []
    utilities = []
    for scenario, series in name_series(results, votes).items():
        n_runs = int(votes[scenario][0]["worlds"])
        for vote in votes[scenario]:
            name = results.manifest.country(vote["country"])
            parts = {results.term_label(term): vote[term] for term in terms}
            shares.append(build_share_entry(name, vote["signs"], n_runs, series))
            utilities.append(Entry(name, vote["worth"], format_signed(vote["worth"]), series=series, parts=parts))
        share = read_hub_share(results, scenario, "hub_consents")
        if has_hub and not math.isnan(share):
            shares.append(build_share_entry(hub, share, n_runs, series))

    notes = ["Dots: gains minus losses.", "Bars cover all runs, so the largest cost in a typical refusal can differ."]
    colours = {results.term_label(term): TERM_COLOURS[term] for term in terms}
    return draw_rows(
        Chart(results, "Answers to the first offer", notes, colours, list(votes)),
        [RowPanel("Willing to sign", "% of runs", shares, "bar", PERCENT_SCALE)],
        [RowPanel("Mean gains and losses from signing", "% of GDP a year", utilities)],
    )
