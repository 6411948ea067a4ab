"""The `overview` figure after changes to one country: its paths in the baseline and in the scenario."""

from __future__ import annotations

from dataclasses import replace

from matplotlib.figure import Figure

from sim.output.compare.answer.build import warn_of_few_runs
from sim.output.compare.answer.focus import find_selected_country
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.figures.comparisons.yearly import read_mean_paths
from sim.output.plotting.figures.level_panels import LevelPanel, choose_styles_with_baseline, draw_level_panels
from sim.output.plotting.figures.overviews.overview_subtitle import describe_simulation, name_compared_scenarios
from sim.output.plotting.panel_grid import build_year_axis
from sim.output.plotting.quantities import find_yearly_quantity
from sim.output.shared.figure_titles import name_scenario

_PANEL_TITLES = {
    "alignment": "Alignment ({challenger} \N{MINUS SIGN}1, {hub} +1)",
    "trust": "Trust in {hub}, 0 to 1",
    "export_share": "Exports to {challenger}, %",
    "capability": "Forces, billion US dollars a year",
    "effort": "Defence spending, % of GDP",
}
"""By the column of the yearly table."""


def draw_country_overview(answer: StudyAnswer) -> Figure | None:
    """Draw the subject in a large panel, and the country's other paths below. None unless one country is changed."""
    results, summary = answer.results, answer.summary
    focus = summary.headline.focus
    if not (summary.baseline and focus and focus.rule == "changed"):
        return None
    panels = {}
    for column, title in _PANEL_TITLES.items():
        quantity = find_yearly_quantity(results, f"countries.{column}")
        if (means := read_mean_paths(results, quantity).get(focus.country)) is not None:
            outcome = replace(quantity.definition, decimals=quantity.decimals)
            panels[column] = LevelPanel(results.insert_power_names(title), outcome, means)
    subject = panels.pop(focus.selected.outcome.column, None)
    if subject is None or find_selected_country(results.manifest) not in (None, focus.country):
        return None

    country = results.manifest.country(focus.country)
    title, *findings = summary.headline.sentences
    sentences = [*findings, name_compared_scenarios(results), *describe_simulation(answer)]
    sentences += [*answer.context.state_notes(), *summary.reactions, *summary.caveats]
    names = [name_scenario(results, scenario) for scenario in results.scenarios]
    figure = draw_level_panels(
        results,
        f"{country}, year by year" if warn_of_few_runs(results) else title.removesuffix("."),
        " ".join([*sentences, "Means of runs, not a forecast."]),
        build_year_axis(results.years),
        list(zip(names, choose_styles_with_baseline(len(names)), strict=True)),
        {"": [subject], country: list(panels.values())},
    )
    figure.has_changes = True
    figure.has_caveats = True
    return figure
