"""What several modules of cases need, besides `paired_runs`."""

import pytest
from paired_runs import Runs, build_factory, policy

RUNS = 1000


def missed(reason):
    """Mark a case that is outside its range. The test fails if the case comes into range, or cannot be run."""
    return pytest.mark.xfail(strict=True, raises=AssertionError, reason=reason)


def run_recording(columns, *policies, end, **options):
    """Return the runs of a case that reads other columns than `run_case` records."""
    return Runs(*policies, runs=RUNS, end=end, columns=columns, **options)


def step_to_first_offer(*policies, end, **options):
    """Return a model of all runs, whose `signing_terms` are those of the pact's first offer."""
    (model,) = build_factory(policies, end=end, **options).build_models(range(RUNS))
    while model.signing_terms is None:
        model.step()
    return model


def setting(parameter, value, year):
    return policy("set_parameter", year, parameter=parameter, value=value)


def sign_treaty(code, year):
    """Return the policies by which the US offers a country a treaty, and it signs."""
    return policy("treaty_offer", year, countries=[code]), policy("decision", year, country=code, posture="ally")


def war(flashpoint, year, us_response="stays_out", **fields):
    return policy("war", year, flashpoints=[flashpoint], us_response=us_response, **fields)
