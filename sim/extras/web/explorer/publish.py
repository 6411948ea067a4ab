"""Write the explorer page of a stored comparison, with its answers for each combination of beliefs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote, urljoin, urlsplit

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.repeating import used_own_evidence
from sim.common.storage.output_files import check_output_file, write_output_file
from sim.common.storage.studies import StoredStudy
from sim.common.utils.messages import Message, join_list, join_sentences
from sim.errors import InputError
from sim.evidence.loader import Evidence, load_evidence
from sim.extras.reports.public_command import format_public_command
from sim.extras.reports.question import compose_scenario_question
from sim.extras.web.explorer.belief_answers import (
    MIN_VIEW_WORLDS,
    WorldsMatchingBeliefs,
    WorldSubsetAnalyser,
    build_belief_table_cell,
    choose_belief_table_outcome,
    list_world_subsets_by_belief,
)
from sim.extras.web.explorer.bundle import build_browser_model_archive
from sim.extras.web.explorer.link_preview import render_link_preview_image
from sim.extras.web.explorer.page import (
    build_explorer_and_dashboard_data,
    build_scenario_display_texts,
    encode_base85,
    render_explorer_page,
)
from sim.extras.web.explorer.reasons import (
    FinalYearChoiceExplainer,
    StageProgress,
    WarningCallback,
    rerun_to_record_final_choices,
)
from sim.extras.web.explorer.translations import describe_unused_translations
from sim.extras.web.first_screen import compose_headline, find_headline_mark, serialize_overview, serialize_results
from sim.extras.web.live_options import serialize_options
from sim.extras.web.run_story import serialize_story
from sim.extras.web.series import SERIES_TABLES, build_yearly_series
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.parts import ScenarioSummary
from sim.output.compare.details.option_tables import find_selected_options
from sim.output.shared.beliefs import (
    BELIEF_STEPS,
    DisputedParameterDraws,
    Ints,
    list_disputed_parameters,
    list_significant_parameters,
)
from sim.output.shared.phrases import get_great_power_names
from sim.pipeline.saved.rerun import OTHER_EVIDENCE
from sim.scenario.wording.titles import label_scenarios
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.runs.selection import select_run
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories

SCENARIO_COUNT_RANGE = 2, 5
"""Smallest and largest number of scenarios that the page can compare."""

MAX_PAGE_WORLDS = 1000
"""Largest number of worlds whose postures and crises are stored in the page."""

WAR_SEVERITY = 3
"""Severity of a crisis that is a war."""

_REQUIRED_TABLES = ("countries", "flashpoints", "comparison", "postures")

Bytes = NDArray[np.uint8]


class PublishedPageUrls(NamedTuple):
    """The URLs at which a page and its preview image will be published."""

    page: str
    picture: str


def check_explorer_supports_study(study: StoredStudy) -> None:
    """Raise an InputError if the explorer page cannot show a study."""
    minimum, maximum = SCENARIO_COUNT_RANGE
    if study.manifest.kind != "compare":
        problem = f"is a study of kind '{study.manifest.kind}'"
    elif not minimum <= len(study.scenarios) <= maximum:
        problem = f"compares {len(study.scenarios)} scenarios"
    elif missing := [name for name in _REQUIRED_TABLES if not study.has_table(name)]:
        problem = f"has no table '{missing[0]}'"
    else:
        return
    requirement = f"this page shows comparisons of {minimum} to {maximum} scenarios, as made by `pactsim compare`"
    raise InputError.at(study.manifest.study, f"{problem}; {requirement}")


def write_explorer_page(
    study: StoredStudy,
    output: Path,
    evidence: Evidence,
    warn: WarningCallback,
    progress: StageProgress,
    address: str | None = None,
    runtime: str = "",
    words: Path | None = None,
) -> list[Path]:
    """Write the explorer page of a comparison.

    Args:
        study: The comparison.
        output: Path of the HTML file.
        evidence: The current evidence, used to simulate the worlds again for the countries' reasons.
        warn: Receives warnings about anything that the page leaves out.
        progress: Receives progress updates.
        address: URL at which the page will be published. If given, a preview image is written beside the page.
        runtime: URL of the folder from which browsers load Python; by default that of the Pyodide project.
        words: A CSV file with the user's own translations.

    Returns:
        The paths of the files written.
    """
    check_explorer_supports_study(study)
    _check_evidence_belongs_to_study(study, evidence)
    check_output_file(output, "the page", "explorer.html")
    image_path = output.with_suffix(".png")
    link = None if address is None else _build_published_urls(address, image_path)
    bundle = build_browser_model_archive(evidence.root, study.manifest.scenarios[study.scenarios[0]])

    progress("reading the runs", 0, 1)
    results = load_stored_study_results(study)
    worlds = StoredWorldTrajectories(study)
    data = build_explorer_and_dashboard_data(results, evidence, words, is_public=True)

    subsets = WorldSubsetAnalyser(results, worlds)
    has_enough_worlds = len(subsets.replicates) >= BELIEF_STEPS * MIN_VIEW_WORLDS
    beliefs = list_disputed_parameters(worlds, subsets.replicates, results) if has_enough_worlds else []
    world_ids, arrays = _pack_displayed_worlds(worlds, beliefs, subsets.replicates)
    choices = rerun_to_record_final_choices(study, evidence, world_ids, warn, progress)
    views = list_world_subsets_by_belief(beliefs, len(subsets.replicates))
    panels = {table: worlds.panel(table) for table in SERIES_TABLES if study.has_table(table)}
    summaries = [build_summary(results, name) for name in results.scenarios[1:]]
    data |= {
        "storedOptions": _serialize_selected_options(results),
        "worlds": len(world_ids),
        "series": build_yearly_series(
            panels,
            attacked=sorted({war.attacked for summary in summaries for war in summary.wars}),
        ),
        "marks": [None, *(find_headline_mark(results, summary) for summary in summaries)],
        "stories": [None, *(_tell_typical_run(study, name, world_ids) for name in results.scenarios[1:])],
        "overviews": [None, *(serialize_overview(results, summary) for summary in summaries)],
        "fullWorlds": len(world_ids),
        "isPreview": False,
        "scenarios": [build_scenario_display_texts(results, name) for name in results.scenarios],
        **_serialize_belief_questions(subsets, beliefs),
        "views": _serialize_results_per_view(subsets, summaries, views, choices, progress),
    }
    if words is not None:
        warn(describe_unused_translations(words, {**data, "languages": None}))

    page = render_explorer_page(
        results,
        data,
        arrays,
        link=link,
        rests=_describe_model_assumptions(results, worlds),
        command=format_public_command(results.manifest),
        runtime=runtime,
        model=encode_base85(bundle),
    )
    files = {output: page.encode()}
    if link is not None:
        progress("drawing", 0, 1)
        files[image_path] = _render_preview_image(results)
    for path, content in files.items():
        write_output_file(path, content)
    return list(files)


def _check_evidence_belongs_to_study(study: StoredStudy, evidence: Evidence) -> None:
    """Raise `InputError` unless the evidence is the study's, or today's version of the built-in evidence."""
    if evidence.fingerprint == study.manifest.seeds_fingerprint:
        return
    if used_own_evidence(study.manifest):
        raise InputError.at(study.path, OTHER_EVIDENCE)
    if evidence.fingerprint != load_evidence().fingerprint:
        raise InputError.at(study.path, "was not made with this evidence; omit --evidence (evidence= in Python)")


def _build_published_urls(address: str, image_path: Path) -> PublishedPageUrls:
    """Build the URLs of the page and its preview image. Sites that show previews need an absolute image URL."""
    parts = urlsplit(address)
    if parts.scheme not in ("http", "https") or not parts.netloc:
        problem = f"'{address}' is not an absolute URL; expected a URL such as https://example.org/explorer.html"
        raise InputError.at("--address", problem)
    return PublishedPageUrls(address, urljoin(address, quote(image_path.name)))


def _render_preview_image(results: StudyResults) -> bytes:
    """Render the preview image for the first scenario after the baseline."""
    scenario = results.scenarios[1]
    question = compose_scenario_question(results, scenario)
    headline, number = compose_headline(build_summary(results, scenario))
    return render_link_preview_image(results, scenario, question, headline, number)


def _serialize_selected_options(results: StudyResults) -> dict[str, Any] | None:
    """Return the table of a study's `--country`, with the names that the page gives the scenarios."""
    labels = label_scenarios(results.manifest)
    scenarios = {name: {**resolved, "title": labels[name]} for name, resolved in results.manifest.scenarios.items()}
    manifest = results.manifest.model_copy(update={"scenarios": scenarios})
    options = find_selected_options(replace(results, manifest=manifest))
    return serialize_options(options) if options else None


def _tell_typical_run(study: StoredStudy, scenario: str, world_ids: Ints) -> dict[str, Any] | None:
    """Return the run that `pactsim story` tells by default, with its story. None if the study or the page lacks it."""
    if not study.has_table("events"):
        return None
    run = select_run(study, scenario=scenario)
    if run.baseline is None or run.replicate not in world_ids:
        return None
    story = serialize_story(study.manifest, scenario, run.history.events, run.baseline.events)
    return {"world": world_ids.tolist().index(run.replicate), "story": story}


def _serialize_belief_questions(
    subsets: WorldSubsetAnalyser, beliefs: Sequence[DisputedParameterDraws]
) -> dict[str, Any]:
    """Return the questions on beliefs and, for each scenario, the table's title and the beliefs that it may show."""
    results = subsets.results
    questions = [
        {
            "name": belief.parameter,
            "ask": Message(belief.question.text, **get_great_power_names(results)),
            "steps": belief.question.steps,
            "means": belief.step_descriptions,
        }
        for belief in beliefs
    ]
    parameters = [belief.parameter for belief in beliefs]
    # The first entry of each list belongs to the baseline, which has no answer.
    orders: list[list[int]] = [[]]
    significant: list[list[int]] = [[]]
    titles = [""]
    for scenario in results.scenarios[1:]:
        measure = choose_belief_table_outcome(results, scenario)
        names = list_significant_parameters(subsets.rank_belief_trends(scenario, measure))
        indices = [parameters.index(name) for name in names if name in parameters]
        significant.append(indices)
        orders.append(list(dict.fromkeys([*indices, *range(len(parameters))])))
        titles.append(measure.title)
    return {"beliefs": questions, "order": orders, "significantBeliefs": significant, "titles": titles}


def _serialize_results_per_view(
    subsets: WorldSubsetAnalyser,
    stored: Sequence[ScenarioSummary],
    views: Sequence[WorldsMatchingBeliefs],
    choices: FinalYearChoiceExplainer | None,
    progress: StageProgress,
) -> dict[str, Any]:
    """Return, for each view, its number of worlds and each scenario's summary, table cell and reasons."""
    scenarios = subsets.results.scenarios[1:]
    measures = {scenario: choose_belief_table_outcome(subsets.results, scenario) for scenario in scenarios}
    rerun_indices = np.searchsorted(subsets.replicates, [] if choices is None else choices.ids)
    data = {}
    for done, view in enumerate(views):
        progress("answers", done, len(views))
        rerun_mask = view.chosen[rerun_indices]
        results: StudyResults = subsets.results
        if view.steps:
            pact_tables = {} if choices is None else choices.build_pact_tables(rerun_mask)
            # A subset must not have a part that the whole study lacks.
            pact_tables = {name: rows for name, rows in pact_tables.items() if name in subsets.results.tables}
            results = subsets.select_worlds(view.chosen, pact_tables)

        # The first entry of both lists belongs to the baseline, which has no answer.
        summaries: list[Any] = [None]
        cells: list[Any] = [None]
        for scenario, whole in zip(scenarios, stored, strict=True):
            summaries.append(serialize_results(results, build_summary(results, scenario, is_view=True), whole))
            cell = build_belief_table_cell(results, scenario, measures[scenario])
            cells.append([cell.text, cell.beside, round(cell.size, 2)])
        data[view.key] = {"count": int(view.chosen.sum()), "say": summaries, "cells": cells}
        if choices is not None:
            data[view.key]["why"] = choices.explain_all_postures(rerun_mask)
    return data


def _pack_displayed_worlds(
    worlds: StoredWorldTrajectories, beliefs: Sequence[DisputedParameterDraws], replicates: Ints
) -> tuple[Ints, list[Bytes]]:
    """Select the worlds that the page shows, and pack what it needs of each into bytes.

    Returns:
        The numbers of the worlds, and three arrays: the tercile of each belief, shape (beliefs, worlds); the postures,
        shape (scenarios, countries, worlds, years); and the severity of crises, shape (scenarios, flashpoints, worlds,
        years).
    """
    countries = worlds.panel("countries")
    shown = np.flatnonzero(countries.present.all(axis=0))[:MAX_PAGE_WORLDS]
    world_ids = countries.replicates[shown].astype(np.int64)

    positions = np.searchsorted(replicates, world_ids)
    terciles = np.empty((len(beliefs), len(shown)), np.uint8)
    for index, belief in enumerate(beliefs):
        terciles[index] = belief.tercile[positions]

    postures = sum(index * countries.indicator("posture", name) for index, name in enumerate(worlds.postures))
    severities = worlds.panel("flashpoints").to_array("severity")
    arrays = [np.asarray(values)[:, shown].transpose(0, 3, 1, 2).astype(np.uint8) for values in (postures, severities)]
    return world_ids, [terciles, *arrays]


def _describe_model_assumptions(results: StudyResults, worlds: StoredWorldTrajectories) -> str:
    """Summarise the model in a paragraph, with the numbers of this study."""
    flashpoints = worlds.panel("flashpoints")
    places = join_list([f"the {results.manifest.flashpoint(code)}" for code in flashpoints.units])
    baseline_severity = flashpoints.to_array("severity")[0]
    crisis_count = int((baseline_severity > 0).sum())
    war_count = int((baseline_severity == WAR_SEVERITY).sum())
    if war_count:
        crises_per_war = round(crisis_count / war_count)
        crises = Message("Crises break out at {places}; 1 in {number} is a war.", places=places, number=crises_per_war)
    else:
        crises = Message("Crises break out at {places}.", places=places)

    if drawn_count := len(worlds.draws.columns):
        uncertainty = Message("{number} parameters are uncertain and are sampled for each run.", number=drawn_count)
    else:
        uncertainty = Message("All parameters are fixed.")

    governments = Message(
        "{number} government chooses every year where to stand between {challenger} and {hub}."
        if len(results.countries) == 1
        else "{number} governments choose every year where to stand between {challenger} and {hub}.",
        number=len(results.countries),
        **get_great_power_names(results),
    )
    motives = Message("The choice depends on security, independence, trade, defence costs and domestic politics.")
    pairing = Message("Every scenario uses the same random draws, so differences are due to policy.")
    return join_sentences([governments, motives, crises, uncertainty, pairing])
