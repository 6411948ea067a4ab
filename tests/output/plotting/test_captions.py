"""A figure states the study's changes and caveats once, and the units that its panels have no room for."""

from __future__ import annotations

import pytest

import sim

pytestmark = pytest.mark.slow

SIZE = {"replicates": 2, "until": 2028, "workers": 1}


def read_caption(figure) -> str:
    return " ".join(word for text in figure.texts for word in text.get_text().split())


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("others", "name"),
    [(["us_retreat"], "overview"), (["asian_nato"], "overview"), (["us_retreat", "asian_nato"], "ranking")],
)
def test_figure_with_notes_of_its_own_has_the_context_once(others, name) -> None:
    options = {"rank": "crises"} if name == "ranking" else {}
    study = sim.compare("status_quo", *others, sets=["China.tariff=60"], quick=True, **options, **SIZE)
    caption = read_caption(study.figure(name))
    assert [caption.count(text) for text in ("60%", "winners probably gain more")] == [1, 1]


@pytest.mark.release
def test_sweep_of_one_country_says_that_its_gdp_is_a_total() -> None:
    sweep = sim.sweep("status_quo", vary={"Vietnam.tariff": [0, 50]}, replicates=30, until=2028, workers=1)
    assert "total of all years, in % of a year's GDP" in read_caption(sweep.figure("response"))


def test_caption_keeps_the_braces_in_a_name() -> None:
    scenario = {"extends": "asian_nato", "countries": {"JPN": {"name": "Land {hub}"}}}
    assert "Changed: Land {hub}: " in read_caption(sim.run(scenario, quick=True, **SIZE).figure("votes"))


@pytest.mark.slow
def test_overview_of_a_pact_with_another_subject_draws_that_subject() -> None:
    scenario = {"name": "mine", "extends": "asian_nato", "subject": "alignment.end of Thailand"}
    figure = sim.compare("status_quo", scenario, quick=True, **{**SIZE, "replicates": 30}).figure("overview")
    assert "Thailand" in figure.texts[0].get_text()
    assert "Thailand" in [text.get_text() for text in figure.axes[-1].texts]
