"""No policy reverses the effect of another, unless `support/policy_relations/known_reversals.py` gives the reason."""

from itertools import combinations

import pytest
from policy_relations.effects import LOWERS
from policy_relations.known_reversals import EFFORT, KNOWN_REVERSALS, REFUSED_PAIRS, KnownReversal
from policy_relations.options import POLICY_TYPES
from policy_relations.paired_policies import POLICIES, draw_policy
from policy_relations.pairs import Reversal, build_variant, find_effects, find_reversals

SEEDS = range(6)
"""Each has its own sizes of the policies, and its own runs."""


@pytest.mark.release
@pytest.mark.generated(1)
@pytest.mark.parametrize("seed", SEEDS)
def test_every_reversed_effect_has_a_reason(seed):
    refused, reversals = set(), []
    for first, second in combinations(POLICIES, 2):
        if build_variant((first, second), seed).is_accepted():
            reversals += find_reversals(first, second, seed) + find_reversals(second, first, seed)
        else:
            refused.add((first, second))
    assert refused == REFUSED_PAIRS
    assert reversals
    unexplained = [reversal for reversal in reversals if not any(known.excuses(reversal) for known in KNOWN_REVERSALS)]
    assert not unexplained, "\n".join(map(str, unexplained))


@pytest.mark.release
@pytest.mark.parametrize("known", KNOWN_REVERSALS, ids=lambda known: f"{known.policy}-{known.beside}-{known.column}")
def test_known_reversal_still_occurs_in_each_of_its_places(known):
    reversals = [reversal for seed in SEEDS for reversal in find_reversals(known.policy, known.beside, seed)]
    assert {reversal.place for reversal in reversals if known.excuses(reversal)} == set(known.places)


# --- The test itself ----------------------------------------------------------------------------------------------
def test_every_builtin_type_is_paired():
    paired = {entry["type"] for entry in POLICIES.values()}
    assert paired == set(POLICY_TYPES), "enter each type in POLICIES of policy_relations/paired_policies.py"


@pytest.mark.release
def test_every_policy_has_an_effect_that_could_be_reversed():
    assert [name for name in POLICIES if not find_effects(name, seed=0)] == []


def test_each_seed_has_its_own_sizes():
    assert len({draw_policy("tariff", seed)["change"] for seed in SEEDS}) == len(SEEDS)


@pytest.mark.parametrize(
    "other",
    [
        {"policy": "troop cut"},
        {"beside": "tariff"},
        {"column": "countries.trust"},
        {"place": "KOR"},
        {"effect_alone": -0.4, "effect_beside": 0.4},
    ],
    ids=str,
)
def test_known_reversal_excuses_only_its_own_case(other):
    known = KnownReversal("exit", "demand", LOWERS, EFFORT, ("JPN",))
    reversal = Reversal("exit", "demand", EFFORT, "JPN", effect_alone=0.4, effect_beside=-0.4)
    assert known.excuses(reversal)
    assert not known.excuses(reversal._replace(**other))
