"""Compose the answer to a comparison in a few sentences, starting with the largest effect and the countries targeted.

The terminal, the brief, the summary, the report and the explorer all use these sentences. This module selects and
orders them; `effects`, `pacts` and `wars` hold their templates. Every number is read from the tables of a study.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sim.common.schema.outcomes import ALL
from sim.common.utils.messages import Message, join_list, join_semicolons, make_sentence, split_sentence_at_semicolon
from sim.output.text.effects import (
    PACT_FORMATION_OUTCOMES,
    ScenarioEffect,
    describe_alignment_change,
    find_largest_within_posture_drift,
    get_alignment_changes,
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
    MIN_REPORTED_EFFECT,
    format_country_name,
    is_significant_row,
)
from sim.output.text.targets import COST_OUTCOMES, list_cost_effects, list_targeted_countries
from sim.output.text.wars import (
    describe_attack_risk_changes,
    describe_attack_risk_with_pact,
    describe_wars_started_by_scenario,
)
from sim.studies.analysis.results import StudyResults

MAX_NAMED_COUNTRIES = 3
"""Maximum number of sentences about countries that change their posture."""

MAX_NAMED_TARGETS = 2
"""Maximum number of sentences about countries that a policy targets."""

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
        effects = _describe_largest_effects(results, scenario, risks, has_war=bool(war), has_pact=bool(pact))
    return [*war, *pact, *effects, *pact_effects, *pact_risks]


def find_leading_effect(results: StudyResults, scenario: str) -> ScenarioEffect | None:
    """Return the effect that a scenario's summary names first, apart from its war, its pact and a country's costs."""
    covered = PACT_FORMATION_OUTCOMES if results.scenario_rows("pact_votes", scenario) else ()
    effects = _rank_effects(results, scenario, covered)
    final = [effect for effect in effects if effect.outcome not in _INTERMEDIATE_OUTCOMES]
    intermediate = [effect for effect in effects if effect.outcome in _INTERMEDIATE_OUTCOMES]
    for effect in (*final, *intermediate):
        if effect.size >= MIN_HEADLINE_EFFECT:
            return effect
    on_targets = _find_effects_on_targets(results, scenario, final)
    return next(iter([*(effect for effect in on_targets if effect.outcome not in COST_OUTCOMES), *final]), None)


def _rank_effects(results: StudyResults, scenario: str, covered: Collection[str]) -> list[ScenarioEffect]:
    """List a scenario's effects, with the largest drift in alignment, by decreasing weight. Skip `covered`."""
    drift = find_largest_within_posture_drift(results, scenario)
    effects = [*list_effects_except_imposed_events(results, scenario), *([drift] if drift else [])]
    return sorted((effect for effect in effects if effect.outcome not in covered), key=lambda effect: -effect.weight)


def _find_effects_on_targets(
    results: StudyResults, scenario: str, effects: Sequence[ScenarioEffect]
) -> list[ScenarioEffect]:
    """Return the largest effect on each of the targeted countries that change most, however small.

    The sentences on a pact or a war already cover the countries that are invited or attacked.
    """
    covered = {vote["country"] for vote in results.scenario_rows("pact_votes", scenario)}
    covered.update(row["attacked"] for row in results.scenario_rows("wars", scenario))
    alignments = get_alignment_changes(results, scenario)
    largest = []
    for code in list_targeted_countries(results, scenario):
        candidates = [effect for effect in effects if effect.scope == code]
        candidates += list_cost_effects(results, scenario, code)
        row = alignments.get(code)
        if row and is_significant_row(row) and abs(row["difference"]) >= MIN_REPORTED_EFFECT:
            candidates.append(describe_alignment_change(results, row))
        if candidates and code not in covered:
            largest.append(max(candidates, key=lambda effect: effect.weight))
    return sorted(largest, key=lambda effect: -effect.weight)[:MAX_NAMED_TARGETS]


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

    The targeted countries follow the largest effect. The sentences in `further`, on the risk of attack, come last.
    """
    covered = [*_INTERMEDIATE_OUTCOMES]
    if has_pact:
        covered += PACT_FORMATION_OUTCOMES
    if has_war:
        covered.append("conquered.end")
    effects = _rank_effects(results, scenario, covered)
    on_targets = _find_effects_on_targets(results, scenario, effects)

    def describe(effect: ScenarioEffect) -> str:
        is_diluted = has_pact and effect.scope == ALL
        return Message("over all runs, {change}", change=effect.sentence) if is_diluted else effect.sentence

    if effects and effects[0].size >= MIN_HEADLINE_EFFECT:
        largest, *others = _select_main_effect_per_topic(effects)
        ordered = dict.fromkeys([largest, *on_targets, *others])
        return [*(make_sentence(describe(effect)) for effect in ordered), *further]

    # These outcomes are left out beside larger effects, but must not be reported as small.
    omitted = _INTERMEDIATE_OUTCOMES if has_pact else (*_INTERMEDIATE_OUTCOMES, PACT_FORMATION_OUTCOMES[0])
    sentences = [
        make_sentence(describe(effect))
        for effect in list_ranked_effects_of_scenario(results, scenario)
        if effect.outcome in omitted and effect.size >= MIN_HEADLINE_EFFECT
    ]
    follows_others = bool(has_war or has_pact or sentences or further) or any(
        effect.size >= MIN_HEADLINE_EFFECT for effect in on_targets
    )
    sentences += [*(make_sentence(effect.sentence) for effect in on_targets), *further]

    remainder: str = Message("other effects are small" if follows_others else "all effects are small")
    targets = [] if follows_others or on_targets else list_targeted_countries(results, scenario)
    if targets:
        names = join_list([format_country_name(results, code) for code in targets])
        remainder = Message("all effects are small, also on {countries}", countries=names)
    if effects and effects[0].outcome not in {effect.outcome for effect in on_targets}:
        remainder = join_semicolons([remainder, Message("the largest: {change}", change=describe(effects[0]))])
    elif not has_significant_difference(results, scenario):
        remainder = Message(
            "no other change is statistically significant"
            if follows_others
            else "no change is statistically significant"
        )
    return [*sentences, make_sentence(remainder)]


def _classify_effect_topic(effect: ScenarioEffect) -> str:
    """Return whether an effect concerns the `region`, or a country's `nuclear` status, `alignment` or `posture`."""
    if effect.scope == ALL:
        return "region"
    return {"nuclear.end": "nuclear", "alignment.end": "alignment"}.get(effect.outcome, "posture")


def _select_main_effect_per_topic(effects: Sequence[ScenarioEffect]) -> list[ScenarioEffect]:
    """Select the first large effect on each topic, keeping their order.

    Further changes of posture are included if they are at least half as large as the first.
    """
    selected = []
    by_topic: dict[str, list[ScenarioEffect]] = {}
    for effect in effects:
        if effect.size < MIN_HEADLINE_EFFECT:
            continue
        topic = _classify_effect_topic(effect)
        earlier = by_topic.setdefault(topic, [])
        has_room = topic == "posture" and len(earlier) < MAX_NAMED_COUNTRIES
        if not earlier or (has_room and effect.size >= earlier[0].size / 2):
            earlier.append(effect)
            selected.append(effect)
    return selected
