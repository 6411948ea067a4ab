"""The `overview` of a pact on offer: its bars are the stored numbers, and its headings match them."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from legible import RenderedFigure
from matplotlib.colors import to_hex
from matplotlib.patches import Rectangle
from matplotlib.text import Text
from other_terms import compute_other_terms

import sim
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style

pytestmark = pytest.mark.slow

SIZE = {"replicates": 100, "until": 2030, "workers": 1}
WILLINGNESS, TERMS, MOVES, TRADE_OFF = range(4)
TRACK = "#eef0f2"
GREY = "#c9ccd1"


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    with compute_other_terms():
        return sim.compare("status_quo", "asian_nato", **SIZE)


def draw(study, **tables):
    """Draw the overview with some tables replaced, or removed if they are None."""
    merged = {name: table for name, table in {**study.material.tables, **tables}.items() if table is not None}
    with use_figure_style():
        return draw_figure_by_name("overview", StudyAnswer(replace(study.material, tables=merged)))["overview"]


def list_texts(artist) -> list[str]:
    texts = artist.findobj(Text) if artist.figure is artist else artist.texts
    return [text.get_text().replace("\n", " ") for text in texts]


def read_heading(figure, panel: int) -> str:
    return list_texts(figure.axes[panel])[0]


def read_rows(axes) -> dict[str, tuple[Rectangle, list[str]]]:
    """Return each row's bar and the texts that are level with it, by label."""
    rows = {}
    for bar in axes.patches:
        if to_hex(bar.get_facecolor()) != TRACK:
            beside = [text for text in axes.texts if text.get_position()[1] == pytest.approx(bar.get_center()[1])]
            label, *texts = (text.get_text().replace("\n", " ") for text in beside)
            rows[label] = (bar, texts)
    return rows


def assert_bars_show(axes, expected: dict[str, float], factor: int, tolerance: float) -> None:
    """Check the numbers beside the bars, and that the bars have one scale."""
    rows = read_rows(axes)
    assert set(rows) == set(expected)
    largest = max(expected, key=expected.__getitem__)
    scale = rows[largest][0].get_width() / expected[largest]
    assert scale > 0
    for label, (bar, texts) in rows.items():
        number = float(texts[0].replace("\N{MINUS SIGN}", "-").strip("%?"))
        assert number == pytest.approx(factor * expected[label], abs=tolerance)
        assert bar.get_width() == pytest.approx(scale * expected[label])


def set_chances(study, offered: float, others: dict[str, float]):
    table = study.table("pact_changes").assign(joins=offered)
    for change, chance in others.items():
        table.loc[table["change"] == change, "joins"] = chance
    return table


def set_effects(study, effects: dict[tuple[str, str], tuple[float, float]]):
    """Replace the effects by the given differences and half-widths, and all others by zero."""
    table = study.table("pact_effects").assign(difference=0.0, ci_low=0.0, ci_high=0.0)
    for (outcome, scope), (change, error) in effects.items():
        rows = (table["outcome"] == outcome) & (table["scope"] == scope)
        table.loc[rows, ["difference", "ci_low", "ci_high"]] = (change, change - error, change + error)
    return table


def test_drawn_numbers_are_those_of_the_tables(study) -> None:
    figure = study.figure("overview")
    name = study.manifest.country
    formed = study.table("theatre").query("scenario == 'asian_nato'").groupby("replicate")["pact_in_force"].any()
    assert figure.texts[0].get_text().startswith(f"The pact forms by 2030 in {formed.sum()}% of runs")

    votes = study.table("pact_votes")
    willing = dict(zip(map(name, votes["country"]), votes["signs"], strict=True))
    assert_bars_show(figure.axes[WILLINGNESS], {**willing, "The US": votes["hub_consents"].iloc[0]}, 100, 0.5)
    assert read_rows(figure.axes[WILLINGNESS])["Japan"][1][1] == "Article 9 of its constitution"

    terms = read_rows(figure.axes[TERMS])
    chances = study.table("pact_changes").query("country == 'all'").set_index("change")["joins"]
    assert [texts[0].strip("%?") for _, texts in terms.values()] == [
        f"{100 * chance:.0f}" for chance in (formed.mean(), *sorted(chances[chances > formed.mean()]))
    ]

    effects = study.table("pact_effects")
    moves = effects.query("outcome == 'alignment.end' and kind == 'country'")
    assert_bars_show(
        figure.axes[MOVES], dict(zip(map(name, moves["scope"]), moves["difference"], strict=True)), 1, 0.0051
    )

    regional = effects.query("scope == 'all'").set_index("outcome")[["without", "in_force"]]
    texts = list_texts(figure.axes[TRADE_OFF])
    assert "{:.1%} \N{RIGHTWARDS ARROW} {:.1%}".format(*regional.loc["flashpoint_deterrence.mean"]) in texts
    assert "{:.1f} \N{RIGHTWARDS ARROW} {:.1f}".format(*regional.loc["crises.sum"]) in texts
    assert "not a forecast" in " ".join(list_texts(figure))
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []
    drawn = " ".join(text for text, _ in rendered.boxes)
    assert len(re.findall("[A-Za-z]+", drawn)) <= 210
    assert "_" not in drawn


@pytest.mark.parametrize(
    ("signs", "hub", "heading"),
    [
        ({"AUS": 0.6, "JPN": 0.9, "PHL": 0.1}, 0.5, "At first, the Philippines is the least willing"),
        ({"AUS": 0.2, "JPN": 0.9, "PHL": 0.9}, 0.25, "At first, Australia and the US are the least willing"),
        ({"AUS": 0.5, "JPN": 0.52, "PHL": 0.5}, 0.5, "No country is clearly the least willing"),
        ({"AUS": 1.0, "JPN": 0.96, "PHL": 1.0}, 1.0, "All are nearly always willing"),
    ],
)
def test_only_a_clear_laggard_is_named_alone(study, signs: dict[str, float], hub: float, heading: str) -> None:
    votes = study.table("pact_votes")
    votes = votes.assign(signs=[signs[code] for code in votes["country"]], hub_consents=hub)
    assert read_heading(draw(study, pact_votes=votes), WILLINGNESS) == heading


@pytest.mark.release
def test_large_pact_blames_no_dispensable_country_and_names_no_members_move() -> None:
    study = sim.compare("status_quo", "pact_of_seven", replicates=40, until=2035, workers=1)
    figure = study.figure("overview")
    title = figure.texts[0].get_text()
    assert "refused by India" in title.replace("\n", " ")
    assert "Taiwan" not in title
    assert next(iter(read_rows(figure.axes[WILLINGNESS]))) == "India"
    assert read_heading(figure, WILLINGNESS).startswith("Any 4 of the 7 invited are enough")


def test_terms_that_help_are_drawn_with_labels_that_stand_alone(study) -> None:
    others = {
        "if it replaces the treaties and two are enough": 0.84,
        "if two are enough": 0.2,
        "if members only consult each other": 0.05,
    }
    figure = draw(study, pact_changes=set_chances(study, 0.17, others))
    assert read_heading(figure, TERMS) == "Only a threat to end treaties clearly raises the chance"
    best = "Two are enough; refusing ends a US treaty"
    unclear = "Two members are enough"
    assert_bars_show(figure.axes[TERMS], {"As offered": 0.17, unclear: 0.2, best: 0.84}, 100, 0.5)
    bar, texts = read_rows(figure.axes[TERMS])[unclear]
    assert (to_hex(bar.get_facecolor()), texts) == (GREY, ["20%?"])


def test_heading_gives_the_best_chance_without_a_threat_to_the_treaties(study) -> None:
    others = {"if it replaces the treaties and two are enough": 0.84, "if two are enough": 0.6}
    figure = draw(study, pact_changes=set_chances(study, 0.17, others))
    assert read_heading(figure, TERMS) == "Other terms reach 60% without a threat to end treaties"


@pytest.mark.parametrize(("willing", "has_cost"), [(0.89, True), (0.9, False)])
def test_cost_is_named_only_below_90_per_cent(study, willing: float, has_cost: bool) -> None:
    votes = study.table("pact_votes").assign(signs=willing)
    _, texts = read_rows(draw(study, pact_votes=votes).axes[WILLINGNESS])["Australia"]
    assert ("trade with China" in texts) == has_cost


def test_noise_does_not_raise_the_chance(study) -> None:
    figure = draw(study, pact_changes=set_chances(study, 0.17, {"if two are enough": 0.2}))
    assert read_heading(figure, TERMS) == "No other terms tested clearly raise the chance"


@pytest.mark.parametrize(
    ("moves", "finding"),
    [
        ({"AUS": 0.2, "JPN": 0.1, "PHL": 0.1, "IND": -0.05}, "members are closer to the US; some others are further"),
        ({"JPN": -0.1, "IND": 0.05, "SGP": -0.05}, "some members are further from the US; some others differ in both"),
        ({"JPN": 0.01}, "no country clearly changes"),
    ],
)
def test_heading_of_the_moves_matches_the_bars(study, moves: dict[str, float], finding: str) -> None:
    effects = set_effects(study, {("alignment.end", code): (move, 0.001) for code, move in moves.items()})
    assert read_heading(draw(study, pact_effects=effects), MOVES).startswith(f"If all join, {finding}")


@pytest.mark.parametrize(
    ("crises", "finding"),
    [
        ((1.0, 0.1), "but there are more crises"),
        ((-1.0, 0.1), "and there are fewer crises"),
        ((1.0, 2.0), "and crises do not clearly change"),
    ],
)
def test_heading_of_the_trade_off_matches_its_numbers(study, crises: tuple[float, float], finding: str) -> None:
    effects = set_effects(study, {("flashpoint_deterrence.mean", "all"): (0.03, 0.001), ("crises.sum", "all"): crises})
    assert read_heading(draw(study, pact_effects=effects), TRADE_OFF) == f"If all join, more clashes are won, {finding}"


def test_reversal_is_named_below_its_number(study) -> None:
    reversal = {"verdict": "reverses", "parameter": "parameters.provocation", "side": "below", "turning_point": 0.5}
    table = study.table("pact_reversals").query("outcome == 'crises.sum' and scope == 'all'")
    figure = draw(study, pact_reversals=table.assign(**reversal, sign=1, candidates=9, reversed_difference=-1.0))
    assert (
        list_texts(figure.axes[TRADE_OFF])[-1]
        == "But fewer crises if this assumption is low: How easily China is provoked"
    )


def test_panel_is_left_out_without_its_table(study) -> None:
    headings = [read_heading(draw(study), panel) for panel in (WILLINGNESS, MOVES, TRADE_OFF)]
    older = study.table("pact_changes").assign(joins=float("nan"))
    for table in (None, older):
        assert [list_texts(axes)[0] for axes in draw(study, pact_changes=table, pact_chances=None).axes] == headings
    bare = draw(study, pact_changes=None, pact_chances=None, pact_effects=None)
    assert [list_texts(axes)[0] for axes in bare.axes] == headings[:1]


@pytest.mark.release
def test_run_of_a_pact_with_few_runs_states_no_finding() -> None:
    with compute_other_terms():
        figure = sim.run("asian_nato", replicates=4, until=2028, workers=1).figure("overview")
    assert [list_texts(axes)[0][:12] for axes in figure.axes] == ["Too few runs"] * 4


@pytest.mark.release
@pytest.mark.parametrize("scenario", ["pact_of_seven", "nato_1949"])
def test_large_pact_is_legible(scenario: str) -> None:
    figure = sim.run(scenario, replicates=30, workers=1).figure("overview")
    assert len(read_rows(figure.axes[WILLINGNESS])) >= 7
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []
