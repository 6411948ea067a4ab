"""A published page names none of the user's own policy types."""

import json
from typing import Literal

import pytest

from sim.extras.web.explorer import controls
from sim.policy import builtin
from sim.policy.base import Policy, bounded_number_field
from sim.scenario.loader import load_scenario


@pytest.mark.slow
def test_own_policy_type_is_named_only_on_the_dashboard(evidence, monkeypatch):
    class SecretDeal(Policy):
        """A deal."""

        example = "{type: secret_deal, start: 2028, change: 10%}"
        type: Literal["secret_deal"]
        change: float = bounded_number_field(-1, 5, "relative", "relative change")

        def apply(self, levers, grid):
            levers.commitment *= 1 + self.change * grid.cover(self.span)

    monkeypatch.setitem(builtin._REGISTRY, "secret_deal", SecretDeal)
    baseline = load_scenario("status_quo")
    for is_public in (False, True):
        data = controls.build_explorer_controls(evidence, baseline.include, baseline.resolved(), is_public=is_public)
        assert ("secret_deal" in json.dumps(data)) != is_public
