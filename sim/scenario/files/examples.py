"""The valid examples that follow an error in the structure of a scenario file."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputProblem, format_key_path
from sim.policy.builtin import find_policy_class

EXAMPLES = {
    "title": "title: My idea",
    "extends": "extends: status_quo",
    "horizon": "horizon: 2040",
    "replicates": "replicates: 200",
    "seed": "seed: 42",
    "include": "include: [AUS, JPN, KOR, PHL, TWN]",
    "policies": (
        "policies:\n  - {type: tariff, rate: 25%, start: 2027}\n  - {type: formal_pact, invited: [AUS, JPN, PHL]}"
    ),
    "countries": "countries:\n  Japan: {trust_in_us: 0.3, trade_dependence: 25%}",
}
"""An example of each section, by its key. They are valid alone and together."""

WHOLE_FILE = tuple(EXAMPLES[key] for key in ("title", "extends", "horizon", "seed", "policies", "countries"))
"""Shown if it is not clear which section the author meant."""


def attach_examples(problems: Iterable[InputProblem], tree: YamlNode, keys: Collection[str]) -> list[InputProblem]:
    """Give an example to each problem that concerns the structure of a file.

    Args:
        problems: The problems of a scenario.
        tree: The scenario.
        keys: The valid top-level keys.
    """
    malformed = _find_malformed_policies(tree) | _find_malformed_countries(tree)
    attached = []
    for problem in problems:
        examples: tuple[str, ...] = ()
        if problem.path in malformed:
            examples = (malformed[problem.path],)
        elif problem.path not in keys and tree.child(problem.path):
            examples = (EXAMPLES[problem.nearest],) if problem.nearest in EXAMPLES else WHOLE_FILE
        attached.append(replace(problem, examples=examples))
    return attached


def _find_malformed_policies(tree: YamlNode) -> dict[str, str]:
    """Return an example for `policies` if it is no list, or else for each entry of no known type, by path."""
    policies = tree.child("policies")
    if policies is None or not policies.is_list:
        return {"policies": EXAMPLES["policies"]}
    indices = [index for index, entry in enumerate(policies.child_nodes()) if find_policy_class(entry) is None]
    return {format_key_path(("policies", index)): EXAMPLES["policies"] for index in indices}


def _find_malformed_countries(tree: YamlNode) -> dict[str, str]:
    """Return an example for `countries`, or for each of its entries, that is no mapping, by path."""
    countries = tree.child("countries")
    if countries is None or not countries.is_mapping:
        return {"countries": EXAMPLES["countries"]}
    codes = [code for code, entry in countries.get_mapping().items() if not entry.is_mapping]
    return {f"countries.{code}": EXAMPLES["countries"] for code in codes}
