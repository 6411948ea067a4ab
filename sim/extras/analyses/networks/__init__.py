"""Network analyses of states: landscape theory, structural balance and stability against war.

The commands are in `landscape`, `balance` and `stability`, and their algorithms in `energy_landscape`,
`structural_balance` and `war_stability`. A network comes from files (`io`) or from a simulated world (`relations`).
"""

from __future__ import annotations

from sim.common.schema.columns import (
    define_boolean_column,
    define_float_column,
    define_fraction_column,
    define_integer_column,
    define_table,
    define_text_column,
)
from sim.common.schema.figures import FigureSpec
from sim.common.schema.registry import QuestionSpec

_FIRST_ACTOR = define_text_column("first", "actor")
_SECOND_ACTOR = define_text_column("second", "actor")

TABLES = (
    define_table(
        "actors",
        "one actor of the network",
        "actor",
        define_text_column("actor", "code or name"),
        define_text_column("name", "full name"),
        define_integer_column("order", "position among the actors, from 0"),
        define_float_column(
            "strength", "strength; for a simulated network, capability in bn mixed USD a year", "own", 0
        ),
        define_float_column("side", "side taken in the model: -1 with China, +1 with the US", "signed_share", -1, 1),
        define_integer_column(
            "camp",
            "1 or 2, in the lowest minimum or in the division with the fewest frustrated ties; otherwise 0",
            0,
            2,
        ),
    ),
    define_table(
        "pairs",
        "the relation between two actors",
        "first second",
        _FIRST_ACTOR,
        _SECOND_ACTOR,
        define_text_column("kind", "propensity, tie or alliance"),
        define_float_column("value", "propensity to work together, sign of the tie, or 1"),
        define_boolean_column(
            "against", "the tie is frustrated; for an alliance, one of the two would gain by ending it"
        ),
    ),
    define_table(
        "landscape",
        "one division of the actors into two camps",
        "configuration",
        define_integer_column("configuration", "number"),
        define_text_column("camps", "camp of each actor, a digit for each in their order"),
        define_float_column("energy", "sum of the frustrations"),
        define_boolean_column("minimum", "no single move lowers the energy"),
        define_integer_column("ends", "number of the minimum in which steepest descent ends", 1),
        extra_columns=define_float_column("", "frustration of the actor named after `frustration.`"),
    ),
    define_table(
        "minima",
        "one local minimum of the landscape",
        "minimum",
        define_integer_column("minimum", "number, 1 for the lowest", 1),
        define_float_column("energy", "sum of the frustrations"),
        define_fraction_column("basin", "share of configurations from which steepest descent ends here", missing=True),
        define_text_column("camp_1", "actors"),
        define_text_column("camp_2", "actors"),
        define_fraction_column(
            "agreement", "share of aligned actors whose camp matches their simulated side", missing=True
        ),
    ),
    define_table(
        "triads",
        "three actors with ties between all of them",
        "first second third",
        _FIRST_ACTOR,
        _SECOND_ACTOR,
        define_text_column("third", "actor"),
        define_text_column("signs", "signs of the ties first-second, first-third, second-third"),
        define_integer_column("negative", "negative ties", 0, 3),
        define_boolean_column("balanced", "the product of the signs is positive"),
    ),
    define_table(
        "attacks",
        "the strongest attack of one actor on another",
        "target leader",
        define_text_column("target", "actor that is attacked"),
        define_text_column("leader", "actor that leads the attack, with its allies"),
        define_text_column("coalition", "all attackers"),
        define_float_column("ratio", "ratio of attacking to defending strength", "ratio", 0),
        define_boolean_column("allied", "the leader is an ally of the target"),
        define_boolean_column("succeeds", "the ratio exceeds the defender's advantage (gamma)"),
    ),
    define_table(
        "changes",
        "one alliance whose formation or termination violates stability",
        "change first second",
        define_text_column("change", "make or end"),
        _FIRST_ACTOR,
        _SECOND_ACTOR,
        define_text_column("victims", "actors that would then be vulnerable; for an ended alliance, among the two"),
        define_text_column("gainers", "which of the two gain by the change itself"),
    ),
)

SPEC = QuestionSpec(
    tables=TABLES,
    figures=(
        FigureSpec(
            "landscape",
            "sim.extras.analyses.networks.figures:draw_landscape_minima",
            "locally stable divisions into two camps",
            kinds=("landscape",),
            table="landscape",
        ),
        FigureSpec(
            "balance",
            "sim.extras.analyses.networks.figures:draw_structural_balance",
            "friends and rivals in the division with the fewest frustrated ties",
            kinds=("balance",),
            table="actors",
        ),
        FigureSpec(
            "stability",
            "sim.extras.analyses.networks.figures:draw_alliances_and_vulnerable_countries",
            "alliances, and the countries that are vulnerable to attack",
            kinds=("stability",),
            table="attacks",
        ),
    ),
)
