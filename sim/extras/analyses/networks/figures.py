"""Draw the figures of the `landscape`, `balance` and `stability` commands."""

from __future__ import annotations

from collections.abc import Sequence

from matplotlib.figure import Figure

from sim.common.schema.provenance import format_study_provenance
from sim.common.utils.formatting import add_article_to_country_name, format_count, format_percent, join_words
from sim.extras.analyses.networks.actors import choose_name_list_separator
from sim.extras.analyses.networks.headings import describe_network_source
from sim.extras.analyses.networks.ring_chart import (
    StyledEdgeGroup,
    compute_ring_radius,
    draw_circular_network,
    make_edge_legend_handle,
    make_node_legend_handle,
    place_actors_on_arc,
)
from sim.model.numerics import Floats
from sim.output.plotting.charts import add_text_annotation, create_matrix_chart, draw_horizontal_bar
from sim.output.plotting.style import GAIN_COLOUR, LOSS_COLOUR, pick_contrasting_text_colour
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

_MAX_NAMES_IN_TITLE = 3  # per camp

# Landscape
_MAX_MINIMA = 10
_ROW_HEIGHT = 0.27  # inches
_CELL_COLOURS = {1: "#1c7ab8", 2: "#e08e4f"}  # by camp

# Balance
_CAMP_GAP = 14  # degrees left empty at each end of each camp
_CAMP_COLOURS = {1: "#1c7ab8", 2: "#d55e00", 0: "#c9ccd1"}
_FRIEND_COLOUR = "#a9cfe6"
_RIVAL_COLOUR = "#efbf9a"

# Stability. The first two are darker and lighter than LOSS_COLOUR, so that all three differ in greyscale.
_SAFE_COLOUR = "#102a4c"
_VULNERABLE_TO_ALLIES_COLOUR = "#f0b98d"
_NEEDED_ALLIANCE_COLOUR = "#102a4c"
_UNNEEDED_ALLIANCE_COLOUR = "#8f969e"


def draw_landscape_minima(results: StudyResults) -> dict[str, Figure]:
    """Draw the camp of each actor in the lowest local minima, with the size of each minimum's basin."""
    actors = _read_actor_rows(results)
    codes = [row["actor"] for row in actors]
    minima = _read_result_table_rows(results, "minima")
    shown_minima = minima[:_MAX_MINIMA]
    separator = choose_name_list_separator(codes)
    second_camps = [row["camp_2"].split(separator) for row in shown_minima]

    camp_1 = [code for code in codes if code not in second_camps[0]]
    camp_2 = [code for code in codes if code in second_camps[0]]
    title = f"Countries tend to form {_describe_camps(results, camp_1, camp_2)}"
    noun = "random division" if "samples" in results.manifest.options else "division"
    caption = (
        f"{_format_network_source_caption(results)}. {format_count(len(minima), 'local minimum', 'local minima')}, "
        "in which no country fits better into the other camp (Axelrod and Bennett 1993). "
        f"Left: the share of {format_count(len(results.tables['landscape']), noun)} "
        "that lead to each minimum when countries change camps one by one (its basin)."
    )
    figure, axes = create_matrix_chart(
        title,
        caption,
        format_study_provenance(results.manifest),
        [format_percent(row["basin"]) for row in shown_minima],
        [row["name"] for row in actors],
        _ROW_HEIGHT,
        legend={f"camp {camp}": colour for camp, colour in _CELL_COLOURS.items()},
    )
    for row, second_camp in enumerate(second_camps):
        for column, code in enumerate(codes):
            camp = 2 if code in second_camp else 1
            colour = _CELL_COLOURS[camp]
            draw_horizontal_bar(axes, row + 0.5, column, 0.97, colour, "", 0.92)
            add_text_annotation(
                axes,
                str(camp),
                (column + 0.5, row + 0.5),
                size=8,
                ha="center",
                color=pick_contrasting_text_colour(colour),
            )
    return {"landscape": figure}


def draw_structural_balance(results: StudyResults) -> dict[str, Figure]:
    """Draw friends and rivals in their best division into two camps, highlighting the frustrated ties."""
    camps = {row["actor"]: int(row["camp"]) for row in _read_actor_rows(results)}
    left = [code for code, camp in camps.items() if camp != 2]
    right = [code for code, camp in camps.items() if camp == 2]
    ties = _read_result_table_rows(results, "pairs")
    triads = _read_result_table_rows(results, "triads")

    frustrated_count = sum(row["against"] for row in ties)
    unbalanced_count = sum(not row["balanced"] for row in triads)
    bound = "At most " if results.manifest.options.get("samples") else ""
    verb = "is" if frustrated_count == 1 else "are"
    caption = (
        f"{_format_network_source_caption(results)}. "
        f"{bound}{frustrated_count} of {format_count(len(ties), 'tie')} {verb} frustrated by this division "
        "(frustration index). "
        f"{format_count(len(triads), 'triad')}, {unbalanced_count} unbalanced. Area: strength, where it is known."
    )
    legend = [
        make_node_legend_handle(_CAMP_COLOURS[1], "camp 1"),
        make_node_legend_handle(_CAMP_COLOURS[2], "camp 2"),
        make_edge_legend_handle(_FRIEND_COLOUR, 1.4, "-", "friends"),
        make_edge_legend_handle(_RIVAL_COLOUR, 1.4, "--", "rivals"),
        make_edge_legend_handle(GAIN_COLOUR, 2.6, "-", "friends apart"),
        make_edge_legend_handle(LOSS_COLOUR, 2.6, "--", "rivals together"),
    ]
    if 0 in camps.values():
        legend.append(make_node_legend_handle(_CAMP_COLOURS[0], "no ties"))

    def select_ties(sign: int, *, frustrated: bool) -> list[Row]:
        return [row for row in ties if row["value"] == sign and row["against"] == frustrated]

    figure = draw_circular_network(
        results,
        title=f"Friends and rivals form {_describe_camps(results, left, right)}",
        caption=caption,
        positions=_place_camps_on_ring(left, right),
        colours={code: _CAMP_COLOURS[camp] for code, camp in camps.items()},
        edge_groups=[
            StyledEdgeGroup(select_ties(1, frustrated=False), _FRIEND_COLOUR, 1.0, "-"),
            StyledEdgeGroup(select_ties(-1, frustrated=False), _RIVAL_COLOUR, 1.0, "--"),
            StyledEdgeGroup(select_ties(1, frustrated=True), GAIN_COLOUR, 2.6, "-"),
            StyledEdgeGroup(select_ties(-1, frustrated=True), LOSS_COLOUR, 2.6, "--"),
        ],
        legend=legend,
    )
    return {"balance": figure}


def draw_alliances_and_vulnerable_countries(results: StudyResults) -> dict[str, Figure]:
    """Draw the alliances of a network and the countries that are vulnerable to attack."""
    alliances = _read_result_table_rows(results, "pairs")
    needed = [row for row in alliances if not row["against"]]
    unneeded = [row for row in alliances if row["against"]]

    successful_attacks = [row for row in _read_result_table_rows(results, "attacks") if row["succeeds"]]
    vulnerable_colours = {row["target"]: _VULNERABLE_TO_ALLIES_COLOUR for row in successful_attacks}
    vulnerable_colours |= {row["target"]: LOSS_COLOUR for row in successful_attacks if not row["allied"]}

    # Put the countries with allies side by side, so that no line passes behind an unrelated country.
    with_allies = {row["first"] for row in alliances} | {row["second"] for row in alliances}
    codes = [row["actor"] for row in _read_actor_rows(results)]
    codes.sort(key=lambda code: code not in with_allies)

    gamma = results.manifest.options["gamma"]
    comparison = "stronger than" if gamma == 1.0 else f"more than {gamma:g} times as strong as"
    caption = (
        f"{_format_network_source_caption(results)}. A country is vulnerable if another with its "
        f"allies is {comparison} it and "
        "those of its allies that do not join the attack (Jackson and Nei 2015). Area: strength. "
        f"{format_count(len(alliances), 'alliance')}; one of the two would gain by ending {len(unneeded)}."
    )
    figure = draw_circular_network(
        results,
        title=f"{len(vulnerable_colours)} of {format_count(len(codes), 'country', 'countries')} vulnerable to attack",
        caption=caption,
        positions=place_actors_on_arc(codes, 90, 450, compute_ring_radius(len(codes))),
        colours=dict.fromkeys(codes, _SAFE_COLOUR) | vulnerable_colours,
        edge_groups=[
            StyledEdgeGroup(needed, _NEEDED_ALLIANCE_COLOUR, 1.8, "-"),
            StyledEdgeGroup(unneeded, _UNNEEDED_ALLIANCE_COLOUR, 1.8, "--"),
        ],
        legend=[
            make_node_legend_handle(LOSS_COLOUR, "vulnerable"),
            make_node_legend_handle(_VULNERABLE_TO_ALLIES_COLOUR, "to allies only"),
            make_node_legend_handle(_SAFE_COLOUR, "not vulnerable"),
            make_edge_legend_handle(_NEEDED_ALLIANCE_COLOUR, 1.8, "-", "alliance both need"),
            make_edge_legend_handle(_UNNEEDED_ALLIANCE_COLOUR, 1.8, "--", "alliance one would end"),
        ],
    )
    return {"stability": figure}


def _read_result_table_rows(results: StudyResults, table: str) -> list[Row]:
    """Return the rows of a result table. Empty tables are not saved, so a missing one has no rows."""
    if table not in results.tables:
        return []
    return list(dataframe_to_dicts(results.tables[table]))


def _read_actor_rows(results: StudyResults) -> list[Row]:
    """Return the rows of the table `actors` in the order of the network."""
    return sorted(_read_result_table_rows(results, "actors"), key=lambda row: row["order"])


def _place_camps_on_ring(left: Sequence[str], right: Sequence[str]) -> dict[str, Floats]:
    """Place two camps on opposite arcs of a ring, each as long as its share of the actors."""
    actor_count = len(left) + len(right)
    radius = compute_ring_radius(actor_count)
    available = 360 - 4 * _CAMP_GAP
    left_arc = available * len(left) / actor_count if right else 360.0
    right_arc = available - left_arc
    left_positions = place_actors_on_arc(left, 180 - left_arc / 2, 180 + left_arc / 2, radius)
    right_positions = place_actors_on_arc(right, -right_arc / 2, right_arc / 2, radius)
    return left_positions | right_positions


def _describe_camps(results: StudyResults, camp_1: Sequence[str], camp_2: Sequence[str]) -> str:
    """Describe two camps for a title, such as "two camps: China and Malaysia against the other 12"."""
    smaller, larger = sorted((camp_1, camp_2), key=len)
    if not smaller:
        return "a single camp"
    if len(smaller) > _MAX_NAMES_IN_TITLE:
        return f"two camps, of {len(larger)} and {len(smaller)}"

    names = {row["actor"]: str(row["name"]) for row in _read_actor_rows(results)}

    def list_members(camp: Sequence[str]) -> str:
        return join_words([add_article_to_country_name(names[code]) for code in camp])

    opponents = f"the other {len(larger)}" if len(larger) > _MAX_NAMES_IN_TITLE else list_members(larger)
    return f"two camps: {list_members(smaller)} against {opponents}"


def _format_network_source_caption(results: StudyResults) -> str:
    """Describe the source of a study's network for a caption."""
    manifest = results.manifest
    paths = [entry["file"] for entry in manifest.options.get("files", {}).values()]
    file_names = [path.replace("\\", "/").split("/")[-1] for path in paths]  # The study may come from Windows.
    title = results.scenario_title(manifest.names[0]) if manifest.names else ""
    return describe_network_source(title, manifest.options, file_names)
