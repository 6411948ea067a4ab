"""Compose the answer to a comparison in a few sentences, with the largest effect first.

The terminal, the brief, the summary, the report and the explorer all use these sentences. This module selects and
orders them; `effects`, `pacts` and `wars` hold their templates. Every number is read from the tables of a study.
"""

from __future__ import annotations

from collections.abc import Sequence

from sim.common.schema.outcomes import ALL
from sim.common.utils.messages import Message, join_semicolons, make_sentence, split_sentence_at_semicolon
from sim.output.text.effects import (
    PACT_FORMATION_OUTCOMES,
    ScenarioEffect,
    find_largest_within_posture_drift,
    has_significant_difference,
    list_effects_except_imposed_events,
    list_ranked_effects_of_scenario,
)
from sim.output.text.pacts import (
    NEAR_CERTAIN,
    describe_pact_effects,
    describe_pact_prospects,
)
from sim.output.text.phrases import (
    MIN_HEADLINE_EFFECT,
)
from sim.output.text.wars import (
    describe_attack_risk_changes,
    describe_attack_risk_with_pact,
    describe_wars_started_by_scenario,
)
from sim.studies.analysis.results import StudyResults

MAX_NAMED_COUNTRIES = 3
"""Maximum number of sentences about countries that change their posture."""

_INTERMEDIATE_OUTCOMES = ("trust.mean",)
"""Outcomes that matter through their consequences, and are reported only if nothing else changes."""


def build_scenario_summary_sentences(results: StudyResults, scenario: str) -> list[str]:
    """Summarise a scenario: the war and the pact that it brings, its largest effects, and what the pact would do.

    A study without a baseline has no effects, so only the war and the pact are described.
    """
    war = describe_wars_started_by_scenario(results, scenario)
    pact = describe_pact_prospects(results, scenario)

    # If the scenario all but guarantees the pact, the pact's effects are already those of the scenario.
    pact_effects = []
    pact_risks = []
    formation_rows = results.comparison_rows(PACT_FORMATION_OUTCOMES[0], scenario).values()
    if not any(row["difference"] >= NEAR_CERTAIN for row in formation_rows):
        pact_effects = describe_pact_effects(results, scenario)
        pact_risks = [] if war else describe_attack_risk_with_pact(results, scenario)

    effects = []
    if results.is_comparison:
        risks = [] if war or pact_risks else describe_attack_risk_changes(results, scenario)
        drift = find_largest_within_posture_drift(results, scenario)
        further = [make_sentence(drift.sentence), *risks] if drift else risks
        effects = _describe_largest_effects(results, scenario, further, has_war=bool(war), has_pact=bool(pact))
    return [*war, *pact, *effects, *pact_effects, *pact_risks]


def find_leading_effect(results: StudyResults, scenario: str) -> ScenarioEffect | None:
    """Return the effect that a scenario's summary names first, apart from its war and pact, if it names any."""
    covered = PACT_FORMATION_OUTCOMES if results.scenario_rows("pact_votes", scenario) else ()
    effects = [
        effect for effect in list_effects_except_imposed_events(results, scenario) if effect.outcome not in covered
    ]
    final = [effect for effect in effects if effect.outcome not in _INTERMEDIATE_OUTCOMES]
    intermediate = [effect for effect in effects if effect.outcome in _INTERMEDIATE_OUTCOMES]
    for effect in (*final, *intermediate):
        if effect.size >= MIN_HEADLINE_EFFECT:
            return effect
    return find_largest_within_posture_drift(results, scenario) or next(iter(final), None)


def compose_scenario_headlines(results: StudyResults, scenario: str) -> list[str]:
    """Return `build_scenario_summary_sentences` with its first sentence split at a semicolon, to fit in large type."""
    first, *others = build_scenario_summary_sentences(results, scenario)
    return [*split_sentence_at_semicolon(first), *others]


def find_headline_number_span(sentence: str) -> tuple[int, int]:
    """Return the start and end of the number that a headline is about, or `(0, 0)` if it has none."""
    highlight = sentence.highlight if isinstance(sentence, Message) else None
    if highlight is None or highlight not in sentence:
        return 0, 0
    start = sentence.index(highlight)
    return start, start + len(highlight)


def _describe_largest_effects(
    results: StudyResults, scenario: str, further: Sequence[str], *, has_war: bool, has_pact: bool
) -> list[str]:
    """Describe the largest effects that the sentences on war and pact do not cover, or say that little changes.

    The sentences in `further`, on alignment and the risk of attack, follow the largest effects.
    """
    covered = [*_INTERMEDIATE_OUTCOMES]
    if has_pact:
        covered += PACT_FORMATION_OUTCOMES
    if has_war:
        covered.append("conquered.end")
    effects = [
        effect for effect in list_effects_except_imposed_events(results, scenario) if effect.outcome not in covered
    ]
    if effects and effects[0].size >= MIN_HEADLINE_EFFECT:
        sentences = [make_sentence(effect.sentence) for effect in _select_main_effect_per_topic(effects)]
        return [*sentences, *further]

    # These outcomes are left out beside larger effects, but must not be reported as small.
    omitted = _INTERMEDIATE_OUTCOMES if has_pact else (*_INTERMEDIATE_OUTCOMES, PACT_FORMATION_OUTCOMES[0])
    sentences = [
        make_sentence(effect.sentence)
        for effect in list_ranked_effects_of_scenario(results, scenario)
        if effect.outcome in omitted and effect.size >= MIN_HEADLINE_EFFECT
    ]
    sentences += further

    follows_others = bool(has_war or has_pact or sentences)
    remainder: str = Message("other effects are small" if follows_others else "all effects are small")
    if effects:
        remainder = join_semicolons([remainder, Message("the largest: {change}", change=effects[0].sentence)])
    elif not has_significant_difference(results, scenario):
        remainder = Message(
            "no other change is statistically significant"
            if follows_others
            else "no change is statistically significant"
        )
    return [*sentences, make_sentence(remainder)]


def _classify_effect_topic(effect: ScenarioEffect) -> str:
    """Return whether an effect concerns the `region`, a country's `nuclear` status or its `posture`."""
    if effect.scope == ALL:
        return "region"
    return "nuclear" if effect.outcome == "nuclear.end" else "posture"


def _select_main_effect_per_topic(effects: Sequence[ScenarioEffect]) -> list[ScenarioEffect]:
    """Select the first large effect on the region, on nuclear weapons and on postures, keeping their order.

    Further changes of posture are included if they are at least half as large as the first.
    """
    selected = []
    by_topic: dict[str, list[ScenarioEffect]] = {"region": [], "nuclear": [], "posture": []}
    for effect in effects:
        if effect.size < MIN_HEADLINE_EFFECT:
            continue
        topic = _classify_effect_topic(effect)
        earlier = by_topic[topic]
        has_room = topic == "posture" and len(earlier) < MAX_NAMED_COUNTRIES
        if not earlier or (has_room and effect.size >= earlier[0].size / 2):
            earlier.append(effect)
            selected.append(effect)
    return selected
