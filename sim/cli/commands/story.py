"""The `pactsim story` command."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.terminal import TerminalProgressBar, print_json, print_study_page, print_unwrapped_lines, print_warnings
from sim.common.parsing.files import display_path
from sim.errors import EXIT_OK, InputError
from sim.output.plotting.options import DEFAULT_FORMATS, FORMATS, FigureOptions
from sim.pipeline.options import DEFAULT_RESULTS_DIR, DEFAULT_STUDY, ResultsOption, StudyArgument, make_cli_value_option
lazy from sim.cli.footer import format_story_footer
lazy from sim.common.storage.layout import is_study_folder
lazy from sim.common.storage.output_files import check_output_folder, read_file_extension
lazy from sim.common.storage.staging import stage_output_files
lazy from sim.common.storage.studies import find_study_folder, list_latest_study_folders, open_study
lazy from sim.common.utils.quoting import format_shell_command
lazy from sim.output.plotting.figures.explanations.story import draw_story
lazy from sim.output.plotting.files import save_study_figure
lazy from sim.output.plotting.style import use_figure_style
lazy from sim.output.story.story_page import RunStory
lazy from sim.output.terminal import render_story
lazy from sim.pipeline.question import QuestionSession, find_registered_question
lazy from sim.pipeline.reporter import ProgressReporter
lazy from sim.pipeline.stages.execute import run_question_and_save
lazy from sim.scenario.files.search import find_scenario_files, resolve_built_in_name, suggest_scenario
lazy from sim.studies.analysis.runs.selection import KINDS_WITH_STORIES, select_run

EXAMPLES = {
    "story": ("pactsim story", "pactsim story latest --run 7", 'pactsim story latest --where "pact_in_force.end > 0"')
}

DEFAULT_SCENARIOS = ("status_quo", "asian_nato")
DEFAULT_RUNS = 200


def tell_story_of_run(
    study: StudyArgument = DEFAULT_STUDY,
    *,
    run: Annotated[
        int | None, make_cli_value_option("--run", "N", "Number of the run, from 1. [default: a typical one]")
    ] = None,
    where: Annotated[
        str | None, make_cli_value_option("--where", "CONDITION", "Take a typical run among those that meet this.")
    ] = None,
    scenario: Annotated[
        str | None, make_cli_value_option("--scenario", "NAME", "Scenario to follow. [default: the last]")
    ] = None,
    details: Annotated[bool, typer.Option("--details", help="Also list the minor events.")] = False,
    no_figures: Annotated[bool, typer.Option("--no-figures", help="Do not draw the figure.")] = False,
    output: Annotated[
        Path | None,
        typer.Option("--output", "-o", metavar="PATH", help="Folder or file for the figure. [default: STUDY/figures]"),
    ] = None,
    results: ResultsOption = None,
    json: Annotated[bool, typer.Option("--json", help="Print the story and its events as JSON.")] = False,
) -> int:
    """Follow one run year by year: who moves, when and why.

    Lists the events of one run of a saved run or comparison, and draws story.png. In a
    comparison, it shows where the scenario parts from the first one. If no such study
    has been saved, status_quo and asian_nato are compared first.

    --where takes comparisons of outcomes, joined by "and", such as "wars > 0" or
    "alignment.Japan < 0.5 and CHANGE(crises) > 0". Write a share as 0.004 or 0.4%.
    """
    extension = read_file_extension(output, FORMATS)
    stored = open_study(_find_or_create_study(study, results or DEFAULT_RESULTS_DIR, as_json=json))
    selected = select_run(stored, run, where, scenario)
    print_warnings(selected.notes)
    story = RunStory(stored.manifest, selected)
    if not json:
        print_study_page(render_story(story, details=details))
    if no_figures and output is not None:
        print_warnings(["--output has no effect with --no-figures"])
    figure = None if no_figures else _save_figure(story, output or stored.path / "figures", extension)
    if json:
        print_json({"path": display_path(stored.path), "figure": figure and display_path(figure), **story.to_dict()})
    else:
        print_unwrapped_lines(format_story_footer(story, stored.path, figure, details=details))
    return EXIT_OK


def _find_or_create_study(study: str, results_dir: Path, *, as_json: bool) -> Path:
    """Return the folder of the study. For `latest`, a comparison is created if there is no run or comparison."""
    is_study_missing = not list_latest_study_folders(results_dir, KINDS_WITH_STORIES)
    if study == DEFAULT_STUDY and is_study_missing and not is_study_folder(Path(study)):
        return _compare_default_scenarios(results_dir.absolute(), as_json=as_json)
    scenario = study
    try:
        folder = find_study_folder(study, results_dir, *KINDS_WITH_STORIES)
    except InputError:
        files = find_scenario_files()
        scenario = resolve_built_in_name(scenario)
        if scenario not in files and " " in scenario:  # a title
            scenario = suggest_scenario(scenario, files) or scenario
        if scenario not in files:
            raise
        folder = Path(study)
    if not folder.is_dir() and folder.suffix in ("", ".yaml", ".yml"):
        command = format_shell_command(["pactsim", "run", scenario, "--runs", "1"])
        raise InputError.at(study, f"is a scenario, not a saved study; to follow one run of it, use: {command}")
    return folder


def _compare_default_scenarios(results_dir: Path, *, as_json: bool) -> Path:
    class Reporter(ProgressReporter):
        def progress_bar(self, total: int, description: str) -> TerminalProgressBar:
            return TerminalProgressBar(total, description, silent=as_json)

        def warn(self, lines: Iterable[str]) -> None:
            print_warnings(lines)

    command = ("pactsim", "compare", *DEFAULT_SCENARIOS, "--runs", str(DEFAULT_RUNS))
    print_warnings([f"no run or comparison has been saved yet, so this is run first: {' '.join(command)}"])
    results_dir = check_output_folder(results_dir, "results")
    session = QuestionSession(Reporter(), lookup_dir=results_dir, output_dir=results_dir)
    options = {"scenarios": list(DEFAULT_SCENARIOS), "replicates": DEFAULT_RUNS}
    saved = run_question_and_save(
        find_registered_question("compare"), session, (), options, figures=False, command=command
    )
    if saved.interrupted:
        raise KeyboardInterrupt
    assert saved.folder is not None
    return saved.folder


def _save_figure(story: RunStory, target: Path, extension: str) -> Path:
    """Save the figure in a file with an extension, or in a folder, where only a typical run's is called `story`."""
    manifest, run = story.manifest, story.run
    stem = "story"
    if run.history.scenario != manifest.names[-1]:
        stem += f"-{manifest.letter(run.history.scenario)}"
    if (run.condition or not run.n_candidates) and manifest.replicates > 1:
        stem += f"-run{story.number}"
    file = target if extension else check_output_folder(target, "figures") / f"{stem}.png"
    options = FigureOptions(formats=(extension,) if extension else DEFAULT_FORMATS)
    with stage_output_files(file.parent, "figures") as staging_dir, use_figure_style():
        saved = save_study_figure(draw_story(story), staging_dir, stem, manifest, options)
        saved[0].replace(staging_dir / file.name)
    return file
