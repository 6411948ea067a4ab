"""Render the classroom's pages: the three live pages, the printed cards and the debrief."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

from markupsafe import Markup

from sim.common.schema.labels import label_posture
from sim.common.utils.formatting import add_article_to_country_name
from sim.common.utils.messages import capitalize_first
from sim.evidence.loader import load_evidence
from sim.extras.classroom.deck import ActionCard, ClassroomGameMaterials
from sim.extras.reports.templating import EXPLORER_PACKAGE, read_template_asset, render_template
from sim.extras.web.explorer.theme import build_theme_css, posture_theme_colours
from sim.extras.web.javascript import bundle_javascript_file
from sim.output.plotting.basemap import BORDERS_NOTE, build_basemap
from sim.scenario.loader import load_scenario
from sim.studies.simulation.provenance import extract_evidence_for_analysis

CLASSROOM_PACKAGE = "sim.extras.classroom"
PAGE_TITLES = {"phone": "Your seat", "projector": "A class plays the world", "teacher": "Teacher"}

_MAP_MARGIN = 220
"""Map units that the projector shows beyond the centres of the westernmost and easternmost countries."""


def _read_page_stylesheets(name: str) -> Markup:
    """Return the common style sheet, followed by that of one page."""
    return read_template_asset(CLASSROOM_PACKAGE, "common.css") + read_template_asset(CLASSROOM_PACKAGE, f"{name}.css")


# --- live pages -------------------------------------------------------------------------------------------------------


@cache
def render_live_game_page(name: str, countries: Sequence[str] = ()) -> str:
    """Render a page that polls the server for the state of the game.

    Args:
        name: "phone", "projector" or "teacher".
        countries: Codes of the countries on the projector's map. Defaults to those of the status quo.
    """
    context = {
        "kind": name,
        "title": PAGE_TITLES[name],
        "script": bundle_javascript_file(CLASSROOM_PACKAGE, f"{name}.js"),
    }
    style = _read_page_stylesheets(name)
    if name != "projector":
        return render_template(CLASSROOM_PACKAGE, "live.html.j2", theme=build_theme_css(()), style=style, **context)

    map_context = _build_map_template_context(countries or load_scenario("status_quo").include)
    style = read_template_asset(EXPLORER_PACKAGE, "map.css") + style
    return render_template(CLASSROOM_PACKAGE, "projector.html.j2", style=style, **context, **map_context)


def _build_map_template_context(countries: Sequence[str]) -> dict[str, Any]:
    """Return the template variables of the projector's map: outlines, labels, and postures with their colours."""
    metadata = extract_evidence_for_analysis(load_evidence(), countries)
    basemap = build_basemap(metadata)
    challenger = metadata.challenger
    powers = {challenger.code: challenger} if challenger and challenger.code in basemap.shapes else {}

    labels = []
    label_xs = []
    for code, country in (metadata.countries | powers).items():
        x, y = basemap.locate_country(code, country)
        labels.append({"code": code, "x": round(x), "y": round(y), "name": country.name})
        label_xs.append(x)
    left = max(0, min(label_xs) - _MAP_MARGIN)
    right = min(basemap.width, max(label_xs) + _MAP_MARGIN)

    postures = [
        {"key": posture.name, "name": capitalize_first(label_posture(posture.name, metadata))}
        for posture in metadata.postures
    ]
    return {
        "theme": build_theme_css(posture_theme_colours(posture.name, posture.side) for posture in metadata.postures),
        "view_box": f"{left:.0f} 0 {right - left:.0f} {basemap.height}",
        "borders_note": BORDERS_NOTE,
        "shapes": basemap.shapes,
        "country_codes": set(metadata.countries),
        "power_codes": set(powers),
        "labels": labels,
        "postures": postures,
    }


# --- printed cards ----------------------------------------------------------------------------------------------------


def render_printable_role_cards(deck: ClassroomGameMaterials, hands: Mapping[str, Mapping[str, ActionCard]]) -> str:
    """Render role cards and ballots on A4 pages, for a class without phones.

    Args:
        deck: The game's deck.
        hands: The cards of the first round, by seat.
    """
    return render_template(
        CLASSROOM_PACKAGE,
        "printed.html.j2",
        theme=build_theme_css(()),
        style=_read_page_stylesheets("printed"),
        deck=deck,
        names={code: capitalize_first(add_article_to_country_name(seat.name)) for code, seat in deck.seats.items()},
        hands=hands,
        later_cards={seat: _list_later_round_cards(deck, seat, hand) for seat, hand in hands.items()},
    )


def _list_later_round_cards(
    deck: ClassroomGameMaterials, seat: str, first_hand: Mapping[str, ActionCard]
) -> list[ActionCard]:
    """Return the cards that a seat may receive after the first round, in any posture."""
    # Great powers have no posture.
    postures = ("",) if deck.seats[seat].is_power else tuple(load_evidence().postures)
    cards: dict[str, ActionCard] = {}
    for round_index in range(1, len(deck.rounds)):
        for posture in postures:
            cards.update(deck.get_playable_cards(seat, posture, round_index))
    return [card for key, card in cards.items() if key not in first_hand]


# --- debrief ----------------------------------------------------------------------------------------------------------

DISCUSSION_QUESTIONS = (
    "Which promise was broken, and what did it cost the one who broke it?",
    "Who could have had more by talking to somebody else?",
    "Did anybody do well for their country, and badly for everybody else?",
)

_DOTS_PER_COLUMN = 5
_DOT_SPACING = 9
_TIE_TOLERANCE = 0.05
"""A difference of at most this many points a year counts as a tie."""
_MIN_WORLDS = 20
"""The number of worlds by which results must differ before the debrief draws a conclusion."""


def render_debrief_page(data: Mapping[str, Any]) -> str:
    """Render the debrief of a finished game as a single file that works offline.

    Args:
        data: The debrief, as `sim.extras.classroom.debrief` computes it.
    """
    return render_template(
        CLASSROOM_PACKAGE,
        "debrief.html.j2",
        theme=build_theme_css(()),
        style=_read_page_stylesheets("debrief"),
        war_risk=_compare_war_risk_with_model(data["class"], data["model"]),
        averted_war=_describe_cards_averting_war(data["averting"]),
        seats=[_build_player_results_context(seat, data["years"]) for seat in data["seats"]],
        questions=DISCUSSION_QUESTIONS,
        **{key: data[key] for key in ("years", "war", "story", "claims", "leaves_out", "world")},
    )


def _compare_war_risk_with_model(played: Mapping[str, Any], modelled: Mapping[str, Any]) -> str:
    """Compare the number of worlds with a war under the class's decisions and under the model's."""
    extra_wars = played["war"] - modelled["war"]
    if abs(extra_wars) <= 0.03 * played["worlds"]:
        verdict = "Your decisions hardly changed the risk of war"
    elif extra_wars > 0:
        verdict = "Your decisions made war likelier"
    else:
        verdict = "Your decisions made war less likely"
    return (
        f"With your decisions and other random events, there is war in {played['war']} of {played['worlds']} runs. "
        f"Had the model decided for everybody, it would be {modelled['war']}. {verdict}."
    )


def _describe_cards_averting_war(averting: Mapping[str, Any] | None) -> str:
    """Name up to three cards that would each have prevented the war, or return "" if there was no war."""
    if averting is None:
        return ""
    cards = "; or ".join(averting["found"][:3])
    answer = f"Yes, by other cards in that round: {cards}" if cards else "Not by any other card in that round"
    return f"Could the war of {averting['year']} have been averted? {answer}."


def _build_player_results_context(seat: Mapping[str, Any], years: Sequence[Sequence[int]]) -> dict[str, Any]:
    """Return the template variables of one group's results: a dot plot of its worlds, and its decisions."""
    # A lead is the group's score minus the model's in the same world, in points a year.
    leads = sorted(seat["spread"])
    outcomes = [_classify_score_lead(lead) for lead in leads]
    # Among worlds that tie with the one that was played, the most central stands for it.
    played_rank = min(range(len(leads)), key=lambda rank: (abs(leads[rank] - seat["here"]), abs(rank - len(leads) / 2)))
    column_count = math.ceil(len(leads) / _DOTS_PER_COLUMN)
    rounds = zip(years, seat["did"], seat["model"], strict=True)
    rows = [_build_round_comparison_row(year, played, *model) for (year, _), played, model in rounds]
    acted_like_model = not any(row["differs"] for row in rows)
    return {
        "name": capitalize_first(seat["name"]),
        "goal": seat["goal"],
        "verdict": _describe_skill_and_luck(outcomes, played_rank, seat["mean"]),
        "summary": _summarize_wins_over_model(seat, outcomes),
        "benchmark": "If nobody had played" if seat["power"] else "The model",
        "width": (column_count - 1) * _DOT_SPACING,
        "height": (_DOTS_PER_COLUMN - 1) * _DOT_SPACING,
        "dots": [{"outcome": outcome, **_dot_plot_position(rank)} for rank, outcome in enumerate(outcomes)],
        "played_dot": _dot_plot_position(played_rank),
        "rounds": rows,
        "has_unexplained_lead": acted_like_model and seat["here"] != 0 and not seat["power"],
    }


def _build_round_comparison_row(
    year: int, played: str | None, model_choice: str, model_reason: str | None
) -> dict[str, Any]:
    """Return a row of the table that compares a group's decisions with the model's."""
    needs_reason = model_reason and played != model_choice
    model_text = f"{model_choice}: {model_reason}" if needs_reason else model_choice
    return {
        "year": year,
        "played": capitalize_first(played or "no card (the model)"),
        "model": capitalize_first(model_text),
        "differs": bool(played) and played != model_choice,
    }


def _classify_score_lead(lead: float) -> str:
    """Classify a lead over the model as "better", "worse" or "same"."""
    if lead > _TIE_TOLERANCE:
        return "better"
    if lead < -_TIE_TOLERANCE:
        return "worse"
    return "same"


def _dot_plot_position(rank: int) -> dict[str, int]:
    """Return the position of a world's dot. Columns are filled from left to right."""
    column, row = divmod(rank, _DOTS_PER_COLUMN)
    return {"x": column * _DOT_SPACING, "y": row * _DOT_SPACING}


def _summarize_wins_over_model(seat: Mapping[str, Any], outcomes: Sequence[str]) -> str:
    """State in how many worlds a group beat the model, and by how much on average and in its own world."""
    benchmark = "a government that keeps its course" if seat["power"] else "the model"
    better = outcomes.count("better")
    worse = outcomes.count("worse")
    mean_disagrees = (better - worse) * round(seat["mean"], 1) < 0
    opening = "Yet on average" if mean_disagrees else "On average"
    return (
        f"Better than {benchmark} in {better} of {len(outcomes)} runs, worse in {worse}. "
        f"{opening} {_format_score_lead(seat['mean'])}; in your world {_format_score_lead(seat['here'])}."
    )


def _describe_skill_and_luck(outcomes: Sequence[str], played_rank: int, mean_lead: float) -> str:
    """Rate a group's judgement by its results in all worlds, and its luck by the rank of the world that it played."""
    better = outcomes.count("better")
    worse = outcomes.count("worse")
    if better + worse < _MIN_WORLDS:
        return "You played as the model would"

    is_good = better > worse
    is_decisive = abs(better - worse) >= _MIN_WORLDS and (better - worse) * round(mean_lead, 1) > 0
    if not is_decisive:
        judgement = "No better, no worse"
    elif is_good:
        judgement = "Good judgement"
    else:
        judgement = "Poor judgement"

    quantile = played_rank / (len(outcomes) - 1)
    if 1 / 3 <= quantile <= 2 / 3:
        return judgement
    is_lucky = quantile > 1 / 2
    luck = "good luck" if is_lucky else "bad luck"
    if not is_decisive:
        return f"{judgement}, {luck}"
    conjunction = "and" if is_lucky == is_good else "but"
    return f"{judgement} {conjunction} {luck}"


def _format_score_lead(lead: float) -> str:
    """Format a lead over the model, such as "1.2 points a year better"."""
    magnitude = f"{abs(lead):.1f}"
    if magnitude == "0.0":
        return "no difference"
    direction = "better" if lead > 0 else "worse"
    return f"{magnitude} points a year {direction}"
