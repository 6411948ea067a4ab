"""What new users try without reading the manual: `plot()`, a quick sweep and "Article 9"."""

import pytest
from figure_values import read_words

import sim
from sim.extras.web.explorer.controls import build_explorer_controls
from sim.output.inputs.evidence_lookup import look_up_evidence

SMALL = {"until": 2028, "workers": 1}
VARY = {"tariff": [0, 20]}


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("make", "lead"),
    [
        (lambda: sim.compare("status_quo", "us_retreat", replicates=4, **SMALL), "paths"),
        (lambda: sim.run("status_quo", replicates=1, **SMALL), "story"),
        (lambda: sim.sweep("status_quo", vary=VARY, replicates=2, **SMALL), "response"),
        (lambda: sim.ask("balance", scenario="status_quo"), "balance"),
    ],
    ids=["comparison", "single run", "sweep", "analysis"],
)
def test_plot_draws_the_leading_figure(make, lead):
    study = make()
    assert read_words(study.plot()) == read_words(study.figure(lead))


def test_plot_passes_its_arguments_to_figure(monkeypatch):
    monkeypatch.setattr(sim.Study, "figure", lambda _, *given, **options: (given, options))
    options = {"countries": "Japan", "outcome": "trust", "headline": False, "title": "Trust"}
    assert sim.Study(None).plot("alignment", 1, **options) == (("alignment", 1), options)


@pytest.mark.parametrize("text", ["Article 9", "article9", "Japan's Article Nine"])
def test_evidence_finds_article_9(evidence, text):
    assert [entry["id"] for entry in look_up_evidence(evidence, text)] == ["duty_ceiling"]


def test_evidence_does_not_take_article_5_for_it(evidence):
    found = [entry["id"] for entry in look_up_evidence(evidence, "Article 5")]
    assert "duty_as_deemed" in found
    assert "duty_ceiling" not in found


@pytest.mark.parametrize("name", ["article_9", "Japan.article_9"])
def test_article_9_as_a_name_leads_to_the_parameter(evidence, name):
    with pytest.raises(sim.InputError, match="duty_ceiling"):
        look_up_evidence(evidence, name)
    with pytest.raises(sim.InputError, match="duty_ceiling"):
        sim.load_scenario("status_quo", sets=[f"{name}=1"])


@pytest.mark.slow
def test_page_finds_article_9(evidence):
    controls = build_explorer_controls(evidence, ["JPN"], sim.load_scenario("status_quo").resolved())
    assert "countries.JPN.duty_ceiling" in controls["numbers"]
    assert "article_9" in controls["searchWords"]["duty_ceiling"]
