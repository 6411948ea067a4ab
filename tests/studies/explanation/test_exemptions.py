"""An exemption from a new tariff raises nobody's exports above the baseline's."""

import pytest

import sim


@pytest.mark.slow
def test_exemption_of_members_is_not_called_higher_exports():
    study = sim.compare("asian_nato", "asian_nato_members_exempt", runs=60, until=2028, workers=1)
    text = " ".join(str(sim.explain(study, outcome="pact_in_force.ten_years")).split())
    assert "mostly through US tariffs and market" in text
    assert "higher exports" not in text
