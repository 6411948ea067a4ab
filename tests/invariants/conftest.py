"""The cases of these tests are generated, so their numbers are resolved values and not what a user has typed."""

from __future__ import annotations

import pytest

from sim.scenario.validation.ambiguity import accept_resolved_input

TYPED_AS_BY_USERS = ("test_printed_words_are_accepted.py", "test_routes_agree.py")


@pytest.fixture(autouse=True, scope="module")
def generated_input(request):
    if request.path.name in TYPED_AS_BY_USERS:
        yield
        return
    with accept_resolved_input():
        yield
