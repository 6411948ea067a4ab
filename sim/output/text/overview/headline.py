"""The answer in a few sentences: the war, the pact and the largest effects."""

from __future__ import annotations

from collections import Counter

from sim.output.text.compact_layout import shorten_to_width, wrap_lines
from sim.output.text.country_tables import label_posture_column, read_final_posture_shares
from sim.output.text.headlines import build_scenario_summary_sentences, find_leading_effect
from sim.output.text.overview.countries import find_most_common_posture
from sim.output.text.overview.pact import describe_pact_formation
from sim.output.text.overview.sections import OverviewSection, SectionPriority, list_leading_parts
from sim.output.text.pacts import describe_pact_prospects
from sim.output.text.phrases import MIN_HEADLINE_EFFECT, format_country_name, format_run_share
from sim.output.text.small_effects import explain_small_effect
from sim.output.text.wars import describe_wars_started_by_scenario
from sim.studies.analysis.results import StudyResults

_MAX_SENTENCES = 4
_MAX_EFFECTS = 3

_SENTENCES_PER_WAR = 2
"""Who holds out and who helps. The comparisons with published estimates that follow are left to `--details`."""


def list_headline_sentences(results: StudyResults, scenario: str) -> list[str]:
    """List the sentences that answer a scenario, most important first. Signatures are left to their table."""
    war = describe_wars_started_by_scenario(results, scenario)
    formation = describe_pact_formation(results, scenario)
    covered = [*war, *describe_pact_prospects(results, scenario)]
    effects = [sentence for sentence in build_scenario_summary_sentences(results, scenario) if sentence not in covered]
    if effects and (war or formation):
        leading_effect = find_leading_effect(results, scenario)
        has_large_effect = leading_effect is not None and leading_effect.size >= MIN_HEADLINE_EFFECT
        effects = effects[:1] if has_large_effect else []
    sentences = [*war[:1], *formation, *war[1:_SENTENCES_PER_WAR], *effects[:_MAX_EFFECTS]]
    return sentences[:_MAX_SENTENCES] or [_count_countries_by_posture(results, scenario)]


def _count_countries_by_posture(results: StudyResults, scenario: str) -> str:
    """Count the countries by their most common final posture, and name the one whose posture is least certain."""
    shares = read_final_posture_shares(results, scenario)
    postures = {code: find_most_common_posture(results, shares[code]) for code in shares}
    counts = Counter(label_posture_column(results, posture) for posture in postures.values())
    listed = ", ".join(f"{label} {count}" for label, count in counts.most_common())
    sentence = f"Countries by their most common posture in {results.last_year}: {listed}."
    code = min(shares, key=lambda code: shares[code][postures[code]])
    share = shares[code][postures[code]]
    if share == 1:
        return sentence
    posture = label_posture_column(results, postures[code])
    country = format_country_name(results, code)
    return f"{sentence} The least certain is {country} ({posture} in {format_run_share(share)})."


def build_headline_section(results: StudyResults) -> OverviewSection:
    """Answer a run or a comparison of two scenarios."""
    scenario = results.scenarios[-1]
    parts = [wrap_lines(text) for text in list_headline_sentences(results, scenario)]
    has_war_and_pact = bool(results.scenario_rows("wars", scenario) and describe_pact_formation(results, scenario))
    return OverviewSection(list_leading_parts(parts, 2 if has_war_and_pact else 1), SectionPriority.ESSENTIAL)


def build_small_effect_section(results: StudyResults) -> OverviewSection:
    """Say why a change of parameters has little effect, if that is so."""
    sentences = explain_small_effect(results, results.scenarios[-1]) if results.is_comparison else []
    versions = list_leading_parts([wrap_lines(text) for text in sentences], minimum=2)
    return OverviewSection(versions, SectionPriority.ESSENTIAL, is_attached=True)


def build_scenario_key_section(results: StudyResults, scenarios: list[str]) -> OverviewSection:
    """Give the letter, the title and the first two sentences of the answer for each of three or more scenarios."""
    titles = {name: results.scenario_title(name) for name in scenarios}
    titles[scenarios[0]] += " (baseline)"
    prefixes = {name: f"{results.manifest.letter(name)}  " for name in scenarios}
    sentences = {name: list_headline_sentences(results, name) for name in scenarios[1:]}

    def format_lines(count: int) -> list[str]:
        texts = {name: f"{titles[name]}. {' '.join(sentences[name][:count])}" for name in sentences}
        return [line for name in scenarios for line in wrap_lines(texts.get(name, titles[name]), prefixes[name])]

    versions = [format_lines(2), format_lines(1), [shorten_to_width(prefixes[name] + titles[name]) for name in titles]]
    if omitted := len(results.scenarios) - len(scenarios):
        for lines in versions:
            lines.append(f"For the other {omitted}, see --details or summary.md.")
    return OverviewSection(versions, SectionPriority.ESSENTIAL)
