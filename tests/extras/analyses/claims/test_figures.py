"""Tests of the scoreboard figure."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
from legible import RenderedFigure
from matplotlib.colors import to_hex
from study_folders import load_and_analyse_study

import sim
from sim.extras.analyses.claims.figures import VERDICT_STYLES
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style


@pytest.mark.slow
@pytest.mark.release
def test_figure_groups_and_counts_claims_by_verdict(tmp_path: Path) -> None:
    ids = ["C011", "C014", "C087", "C121", "C130", "T01"]
    results = load_and_analyse_study(sim.ask("claims", ids, replicates=4).to_folder(tmp_path, figures=False))
    board = results.tables["scoreboard"]
    verdicts = board[board["deciding"]].set_index("claim")["verdict"].to_dict()
    with use_figure_style():
        (figure,) = draw_figure_by_name("scoreboard", StudyAnswer(results)).values()
        legibility = RenderedFigure(figure)
        repeated = pd.concat([board.assign(claim=f"C{k:03}") for k in range(30)])
        crowded_results = replace(results, tables={**results.tables, "scoreboard": repeated})
        (crowded,) = draw_figure_by_name("scoreboard", StudyAnswer(crowded_results)).values()
        crowded_legibility = RenderedFigure(crowded)
    assert legibility.cut_off == legibility.covered == []
    assert crowded_legibility.cut_off == crowded_legibility.covered == []
    (axes,) = figure.axes
    del verdicts["T01"]  # theories are not shown with claims
    colours = [to_hex(box.get_facecolor()) for box in axes.patches]
    assert sorted(colours) == sorted(VERDICT_STYLES[verdict].colour for verdict in verdicts.values())
    labels = {text.get_text() for text in axes.texts}
    assert len(labels & {*board["question"]}) >= min(3, len(verdicts))
    assert {f"{VERDICT_STYLES[kind].label}: {[*verdicts.values()].count(kind)}" for kind in verdicts.values()} <= labels
    supported = sum(verdict == "supported" for verdict in verdicts.values())
    assert f"supports {supported or 'none'} of 5 claims" in legibility.boxes[0][0].replace("\n", " ")
