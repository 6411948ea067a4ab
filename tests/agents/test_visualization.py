"""Mesa's SolaraViz shows, steps and resets a `PactModel`."""

from __future__ import annotations

import inspect

import pytest

import sim


def test_every_argument_can_be_passed_by_keyword() -> None:
    """SolaraViz refuses any other model."""
    kinds = {parameter.kind for parameter in inspect.signature(sim.PactModel.__init__).parameters.values()}
    assert kinds.isdisjoint({inspect.Parameter.POSITIONAL_ONLY, inspect.Parameter.VAR_POSITIONAL})


@pytest.mark.filterwarnings("ignore")  # those of Solara and its widgets
def test_page_steps_and_resets_the_model() -> None:
    solara = pytest.importorskip("solara")
    from ipyvuetify import Btn
    from mesa.visualization import SolaraViz, make_plot_component

    model = solara.reactive(sim.PactModel("asian_nato", seed=1))
    slider = {"type": "SliderFloat", "value": 0.4, "min": 0, "max": 1, "step": 0.1}
    page = SolaraViz(model, components=[make_plot_component("mean_trust")], model_params={"Japan.trust_in_us": slider})
    _, context = solara.render(solara.AppLayout(children=[page]), handle_error=False)

    years = []
    for button in ("Step", "Reset", "Step"):
        context.find(Btn, children=[button]).widget.click()
        years.append(model.value.year)
    context.close()
    assert years == [2027, 2026, 2027]
    assert (model.value.seed, model.value.pact_offered, model.value.countries[3].trust_in_us) == (1, True, 0.4)
