"""Build the candidate scenario for a setting of the levers."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import product

from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree, yaml_node_from_data
from sim.errors import InputError, InputProblem, SourceLocation, collect_input_errors
from sim.evidence.loader import Evidence
from sim.extras.analyses.advice.levers import OFF, ON, Lever, LeverSearchSpace, Setting
from sim.scenario.comparison.held_values import hold_one_sided_ranges
from sim.scenario.files.inheritance import merge_child_into_parent_scenario
from sim.scenario.files.search import is_built_in_scenario_file
from sim.scenario.models import Scenario
from sim.scenario.overrides.apply import set_scenario_entry
from sim.scenario.validation.ambiguity import reject_ambiguous_input
from sim.scenario.validation.units import explain_ambiguous_values
from sim.scenario.validation.validate import validate_scenario
from sim.scenario.validation.value_warnings import describe_combined_values


@dataclass(frozen=True)
class AdviceScenarioFactory:
    """Applies settings of the levers to a baseline scenario.

    Attributes:
        baseline: The scenario with no lever applied.
        space: The levers.
        evidence: The evidence that candidates are validated against.
    """

    baseline: Scenario
    space: LeverSearchSpace
    evidence: Evidence

    def build_scenario(self, setting: Setting) -> Scenario:
        """Return the baseline with the lever file's policies added and the levers set.

        Raises:
            InputError: If the resulting scenario is invalid.
        """
        problems: list[InputProblem] = []
        return validate_scenario(self._build_tree(setting, problems), self.baseline.name, self.evidence, problems)

    def _build_tree(self, setting: Setting, problems: list[InputProblem], typed: Lever | None = None) -> YamlNode:
        """Return the content of a candidate. The lever `typed` has its largest number as it was typed instead."""
        tree = _build_resolved_node(self.baseline.resolved(), SourceLocation(self.baseline.name))
        if self.space.policies is not None:
            additions = replace(tree, children={"policies": self.space.policies})
            tree = merge_child_into_parent_scenario(tree, additions, problems)
        policies = tree.child("policies")
        policy_ids = [entry.get_text("id") for entry in policies.child_nodes()] if policies else []

        disabled = []
        for lever, value in zip(self.space.levers, self.space.normalise(setting), strict=True):
            if lever.is_switch:
                if lever.policy_id not in policy_ids:
                    message = "neither the scenario nor this file has a policy with this id"
                    problems.append(InputProblem(lever.location, lever.path, message))
                elif value == OFF:
                    disabled.append(lever.policy_id)
            elif value is not None:
                entry = (lever is typed and lever.largest) or _build_resolved_node(value, lever.location)
                with collect_input_errors(problems):
                    tree = set_scenario_entry(tree, lever.path_parts, entry)
        return _remove_policies(tree, disabled)

    def reject_ambiguous_levers(self) -> None:
        """Raise the error that a scenario file would for the file's policies, or a sweep for the values of a lever."""
        if is_built_in_scenario_file(self.space.path, "levers"):
            return
        for typed, end in product(self.space.levers, (0, -1)):
            ranges = zip(self.space.levers, self.space.list_ranges().values(), strict=True)
            setting = tuple(ON if lever.is_switch else values[end] for lever, values in ranges)
            problems: list[InputProblem] = []
            tree = self._build_tree(setting, problems, typed)
            try:
                scenario = validate_scenario(tree, self.baseline.name, self.evidence, problems)
            except InputError:
                continue  # levers can constrain each other, and `prepare` reports invalid values
            path = ".".join(typed.path_parts)
            if typed.written and (message := explain_ambiguous_values(typed.written, path, "", scenario)):
                raise InputError([InputProblem(typed.location, typed.path, message)])
            reject_ambiguous_input(tree, scenario, self.evidence)

    def prepare(self) -> AdviceScenarioFactory:
        """Check every value of every lever, and return a factory whose baseline holds what a candidate fixes.

        Levers can constrain each other, so a value is accepted if it is valid either with the first values or with the
        last values of all other levers.

        Raises:
            InputError: If a value is valid with neither, or is ambiguous.
        """
        ranges = list(self.space.list_ranges().values())
        first_values = tuple(values[0] for values in ranges)
        last_values = tuple(values[-1] for values in ranges)

        variants = [self.baseline]
        problems: list[InputProblem] = []
        for index, values in enumerate(ranges):
            for value in values:
                errors = []
                for others in (first_values, last_values):
                    try:
                        variants.append(self.build_scenario((*others[:index], value, *others[index + 1 :])))
                    except InputError as error:
                        errors.append(error)
                if len(errors) == 2:
                    problems += errors[0].problems
        if problems:
            raise InputError(problems)
        self.reject_ambiguous_levers()
        (baseline,) = hold_one_sided_ranges([self.baseline], [variants])
        return replace(self, baseline=baseline)

    def list_warnings(self) -> list[str]:
        """Return warnings about values that the first or the last values of all levers do not give as stated."""
        known = set(describe_combined_values(self.baseline))
        warnings: list[str] = []
        for end in (0, -1):
            with suppress(InputError):  # levers can constrain each other
                scenario = self.build_scenario(tuple(values[end] for values in self.space.list_ranges().values()))
                warnings += describe_combined_values(scenario)
        return [f"in some candidates, {warning}" for warning in dict.fromkeys(warnings) if warning not in known]


def _build_resolved_node(data: object, location: SourceLocation) -> YamlNode:
    return replace_in_tree(yaml_node_from_data(data, location), is_resolved=True)


def _remove_policies(tree: YamlNode, policy_ids: Collection[str | None]) -> YamlNode:
    """Return a scenario tree without the policies that have the given ids."""
    policies = tree.child("policies")
    if not policies or not policy_ids:
        return tree
    remaining = [entry for entry in policies.child_nodes() if entry.get_text("id") not in policy_ids]
    children = dict(tree.children or {})
    children["policies"] = policies.with_items(remaining)
    return replace(tree, children=children)
