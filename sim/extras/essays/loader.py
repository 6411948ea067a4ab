"""Read and validate the experiment definitions in `scenarios/claims/`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field, create_model, model_validator

from sim.common.parsing.files import display_path
from sim.common.parsing.yaml_reader import read_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.outcomes import UNIT_COLUMNS
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.label_reader import OutcomeLabelReader
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.errors import InputError, InputProblem, KeyPath, SourceLocation, format_key_path, suggest_similar_name
from sim.evidence.loader import Evidence
from sim.evidence.records import EssayClaim
from sim.policy.base import CountryName, FlashpointName, make_known_name_validator
from sim.scenario.comparison.held_values import hold_one_sided_ranges
from sim.scenario.files.claims import find_claims_folder
from sim.scenario.files.search import locate_scenario_file
from sim.scenario.loader import load_inline_scenario, load_scenario
from sim.scenario.models import Scenario
from sim.scenario.names.country_resolvers import build_evidence_resolver
from sim.scenario.validation.error_messages import validate_yaml_node
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver
from sim.studies.simulation.provenance import extract_evidence_for_analysis

THEORY = "theory"
"""Document id of the claims that come from the theoretical literature instead of an essay."""

UntestedReason = Literal["figure", "institution", "history", "outside"]

UNTESTED_REASONS: Mapping[str, str] = {
    "figure": "a statistic, which is checked against the evidence",
    "institution": "what exists or was agreed",
    "history": "what has happened or was said",
    "outside": "outside the scope of the model",
}
"""Display text for each reason why a claim has no experiment."""

_SCOPE_KEYS = {"country": "countries", "flashpoint": "flashpoints"}
"""The key of an expectation that lists places, by the kind of place for which an outcome is measured."""

NonEmptyText = Annotated[str, Field(min_length=1)]


class _StrictClaimSchemaBase(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True, allow_inf_nan=False)


class ClaimOutcomeThreshold(_StrictClaimSchemaBase):
    """A threshold on the level of an outcome, with exactly one of `above` and `below`."""

    above: float | None = None
    below: float | None = None

    @model_validator(mode="after")
    def _check_single_bound(self) -> ClaimOutcomeThreshold:
        if (self.above is None) == (self.below is None):
            raise ValueError("must have either 'above' or 'below'")
        return self


class ClaimPrediction(_StrictClaimSchemaBase):
    """A prediction that follows from a claim. It sets exactly one of `change`, `level`, `order` and `exceeds`.

    Attributes:
        outcome: Name of the outcome.
        countries: Countries over which the outcome is averaged; by default the regional outcome is used.
        flashpoints: Flashpoints over which the outcome is averaged.
        change: Expected direction of the paired difference, treatment minus control.
        by: Margin that the difference must exceed, or stay within for `unchanged`, in the outcome's unit.
        level: Threshold on the level in the treatment scenario.
        order: Countries or flashpoints in expected order, highest first.
        exceeds: Outcomes that are expected to be lower in the treatment scenario, for the same places.
        of: Whether `order` ranks levels in the treatment scenario or changes.
    """

    outcome: str
    countries: tuple[CountryName, ...] | None = Field(None, min_length=1)
    flashpoints: tuple[FlashpointName, ...] | None = Field(None, min_length=1)
    change: Literal["higher", "lower", "unchanged"] | None = None
    by: float = Field(0.0, ge=0)
    level: ClaimOutcomeThreshold | None = None
    order: tuple[str, ...] | None = Field(None, min_length=2)
    exceeds: tuple[str, ...] | None = Field(None, min_length=1)
    of: Literal["level", "change"] = "level"

    @model_validator(mode="after")
    def _check_field_combination(self) -> ClaimPrediction:
        if sum(kind is not None for kind in (self.change, self.level, self.order, self.exceeds)) != 1:
            raise ValueError("must have exactly one of 'change', 'level', 'order' and 'exceeds'")
        if self.by and self.change is None:
            raise ValueError("'by' requires 'change'")
        if self.change == "unchanged" and not self.by:
            raise ValueError("'change: unchanged' needs 'by', the largest difference that counts as no change")
        if self.of == "change" and self.order is None:
            raise ValueError("'of' requires 'order'")
        if self.countries is not None and self.flashpoints is not None:
            raise ValueError("cannot have both 'countries' and 'flashpoints'")
        if self.order is not None and (self.countries is not None or self.flashpoints is not None):
            raise ValueError("'order' cannot be combined with 'countries' or 'flashpoints'")
        return self

    @property
    def paired(self) -> bool:
        """Whether the expectation compares two scenarios, so that the experiment needs a control."""
        return self.change is not None or self.of == "change"

    @property
    def scopes(self) -> tuple[str, ...]:
        """The countries or flashpoints over which the outcome is averaged; empty for the whole region."""
        return self.countries or self.flashpoints or ()


class _UntestedClaimSchema(_StrictClaimSchemaBase):
    untested: UntestedReason
    why: NonEmptyText


class _ExperimentEntrySchema(_StrictClaimSchemaBase):
    """The text fields of an experiment. Its scenarios and expectations are validated separately."""

    question: NonEmptyText
    because: NonEmptyText
    assumption: NonEmptyText | None = None
    expect: tuple[Any, ...] = Field(min_length=1)


class _TheoreticalClaimSchema(_StrictClaimSchemaBase):
    """The additional fields of an experiment that states its own claim."""

    holds: NonEmptyText
    source: tuple[Annotated[str, make_known_name_validator("sources")], ...] = Field(min_length=1)


# `with` is a Python keyword, so these fields cannot be declared in a class body.
_ARM_FIELDS: dict[str, Any] = {"with": (Any, ...), "without": (Any, None)}
_ESSAY_MODEL: type[BaseModel] = create_model("EssayExperiment", __base__=_ExperimentEntrySchema, **_ARM_FIELDS)
_THEORY_MODEL: type[BaseModel] = create_model(
    "TheoryExperiment", __base__=(_ExperimentEntrySchema, _TheoreticalClaimSchema), **_ARM_FIELDS
)


@dataclass(frozen=True)
class ClaimExperimentArm:
    """The control or the treatment scenario of an experiment.

    Attributes:
        scenario: The validated scenario.
        scenario_name: The name that `pactsim compare` accepts; None if the scenario is embedded in the experiment.
    """

    scenario: Scenario
    scenario_name: str | None


@dataclass(frozen=True)
class ClaimExperiment:
    """An experiment that tests a claim.

    Attributes:
        claim: The claim. For a theoretical claim, its `document` is `THEORY`.
        question: The question put to the model.
        because: How the claim was translated into the experiment, and what that omits.
        without: The control scenario; None if only levels are tested.
        with_: The treatment scenario.
        expect: The expectations, all of which must hold.
        address: Location of the definition.
        assumption: A clause naming the coefficient or policy that builds the claim into the model; None if none does.
    """

    claim: EssayClaim
    question: str
    because: str
    without: ClaimExperimentArm | None
    with_: ClaimExperimentArm
    expect: tuple[ClaimPrediction, ...]
    address: SourceLocation
    assumption: str | None = None

    @property
    def arms(self) -> tuple[ClaimExperimentArm, ...]:
        """The control scenario, if there is one, followed by the treatment scenario."""
        return (self.with_,) if self.without is None else (self.without, self.with_)


@dataclass(frozen=True)
class UntestedClaim:
    """A claim that has no experiment.

    Attributes:
        claim: The claim.
        reason: A key of `UNTESTED_REASONS`.
        why: An explanation for this claim.
        address: Location of the entry.
    """

    claim: EssayClaim
    reason: str
    why: str
    address: SourceLocation


ClaimEntry = ClaimExperiment | UntestedClaim


def load_claim_experiments(evidence: Evidence, folder: Path | None = None) -> dict[str, ClaimEntry]:
    """Read the entry for every claim, by id: first the claims in the evidence, in order, then the theoretical ones.

    Raises:
        InputError: With every error found.
    """
    root = folder or find_claims_folder()
    problems: list[InputProblem] = []
    entries: dict[str, ClaimEntry] = {}
    documents = (*evidence.documents, THEORY)
    for document in documents:
        entries |= _ClaimsFileReader(root / f"{document}.yaml", document, evidence, problems).read_entries()
    for path in sorted(root.glob("*.yaml")):
        if path.stem not in documents:
            message = "is not named after a document in the evidence"
            location = SourceLocation(display_path(path))
            problems.append(InputProblem(location, "", message, suggest_similar_name(path.stem, documents)))
    if problems:
        raise InputError(problems)
    theory_ids = sorted(set(entries) - set(evidence.claims))
    return {claim_id: entries[claim_id] for claim_id in (*evidence.claims, *theory_ids)}


class _ClaimsFileReader:
    """Reads the file for one document. Errors are appended to `problems`, and invalid entries are read as None."""

    def __init__(self, path: Path, document: str, evidence: Evidence, problems: list[InputProblem]) -> None:
        self.path = path
        self.document = document
        self.evidence = evidence
        self.problems = problems
        self.claims = {claim_id: claim for claim_id, claim in evidence.claims.items() if claim.document == document}
        self.outcomes = build_outcome_catalogue(evidence.postures)
        flashpoints = {key: flashpoint.name for key, flashpoint in evidence.flashpoints.items()}
        countries = build_evidence_resolver(evidence)
        facts = extract_evidence_for_analysis(evidence, ())
        labels = OutcomeLabelReader(build_outcome_catalogue(evidence.postures, facts), facts, countries, None)
        self.resolver = OutcomeResolver(self.outcomes, countries, flashpoints, labels)
        self.context = {
            "countries": tuple(evidence.countries),
            "flashpoints": tuple(evidence.flashpoints),
            "sources": (*evidence.sources, *evidence.documents),
        }

    def read_entries(self) -> dict[str, ClaimEntry]:
        """Return the valid entries of the file, by claim id."""
        try:
            tree = read_yaml(self.path, self.problems)
        except InputError as error:
            self.problems += error.problems
            return {}
        if not tree.is_mapping:
            self._report(tree.value_location, (), "must be a mapping of claims to experiments")
            return {}

        read_entry = self._read_theory_entry if self.document == THEORY else self._read_essay_entry
        entries = {claim_id: read_entry(claim_id, node) for claim_id, node in tree.get_mapping().items()}
        if missing := [claim_id for claim_id in self.claims if claim_id not in entries]:
            message = f"has no entry for {', '.join(missing)}: each needs an experiment, or 'untested' and 'why'"
            self._report(SourceLocation(display_path(self.path)), (), message)
        return {claim_id: entry for claim_id, entry in entries.items() if entry is not None}

    def _report(self, location: SourceLocation, path: KeyPath, message: str, suggestion: str | None = None) -> None:
        self.problems.append(InputProblem(location, format_key_path(path), message, suggestion))

    def _read_essay_entry(self, claim_id: str, node: YamlNode) -> ClaimEntry | None:
        """Read the entry for a claim that is defined in the evidence."""
        path = (claim_id,)
        if claim_id not in self.claims:
            if other := self.evidence.claims.get(claim_id):
                self._report(node.key_location, path, f"is a claim of {other.document}")
            else:
                suggestion = suggest_similar_name(claim_id, self.claims)
                self._report(node.key_location, path, f"{self.document} has no claim with this id", suggestion)
            return None

        claim = self.claims[claim_id]
        if node.child("untested") is not None or node.child("why") is not None:
            entry = validate_yaml_node(node, _UntestedClaimSchema, path, self.context, self.problems)
            return UntestedClaim(claim, entry.untested, entry.why, node.key_location) if entry else None
        content = validate_yaml_node(node, _ESSAY_MODEL, path, self.context, self.problems)
        return self._read_experiment(claim, node, content)

    def _read_theory_entry(self, claim_id: str, node: YamlNode) -> ClaimEntry | None:
        """Read an experiment that states its own claim and sources."""
        if not re.fullmatch(r"T\d\d", claim_id):
            self._report(node.key_location, (claim_id,), "must be 'T' followed by two digits, such as T01")
            return None
        content = validate_yaml_node(node, _THEORY_MODEL, (claim_id,), self.context, self.problems)
        text = ""
        source_titles: list[str] = []
        if isinstance(content, _TheoreticalClaimSchema):
            sources = {**self.evidence.sources, **self.evidence.documents}
            text = content.holds
            source_titles = [sources[source].title for source in content.source]
        claim = EssayClaim(
            id=claim_id,
            document=THEORY,
            actor=(),
            kind=THEORY,
            text=text,
            bears_on=(),
            note="; ".join(source_titles),
            address=node.key_location,
        )
        return self._read_experiment(claim, node, content)

    def _read_experiment(self, claim: EssayClaim, node: YamlNode, content: BaseModel | None) -> ClaimExperiment | None:
        """Read the scenarios and expectations of an experiment; `content` holds its validated text fields."""
        n_earlier_problems = len(self.problems)
        control = self._read_arm(claim, node, "without")
        treatment = self._read_arm(claim, node, "with")
        expectations = self._read_expectations(claim, node, treatment)

        if node.child("without") is None and any(expectation.paired for expectation in expectations):
            message = "'without' is missing: 'change' requires a control scenario"
            self._report(node.key_location, (claim.id,), message)
        if control and treatment and not _can_pair_scenario_runs(control.scenario, treatment.scenario):
            message = "the two scenarios differ in horizon, step or countries, so their runs cannot be paired"
            self._report(node.key_location, (claim.id,), message)

        if (
            len(self.problems) > n_earlier_problems
            or not isinstance(content, _ExperimentEntrySchema)
            or treatment is None
        ):
            return None
        if control:
            without, with_ = hold_one_sided_ranges((control.scenario, treatment.scenario))
            control = replace(control, scenario=without)
            treatment = replace(treatment, scenario=with_)
        return ClaimExperiment(
            claim,
            content.question,
            content.because,
            control,
            treatment,
            expectations,
            node.key_location,
            content.assumption,
        )

    def _read_arm(self, claim: EssayClaim, experiment: YamlNode, key: str) -> ClaimExperimentArm | None:
        """Load the scenario under `with` or `without`, which is either named or embedded."""
        node = experiment.child(key)
        if node is None:
            return None
        path = (claim.id, key)
        if not node.is_mapping and not isinstance(node.value, str):
            self._report(node.value_location, path, "must be a scenario name or an inline scenario")
            return None

        try:
            if node.is_mapping:
                arm = ClaimExperimentArm(
                    load_inline_scenario(node, self.path, f"{claim.id}.{key}", self.evidence), None
                )
            else:
                file = locate_scenario_file(node.value, self.path.parent, node.value_location)
                arm = ClaimExperimentArm(load_scenario(file, evidence=self.evidence), node.value)
        except InputError as error:
            for problem in error.problems:
                problem_path = (*path, problem.path) if node.is_mapping and problem.path else path
                self.problems.append(replace(problem, path=format_key_path(problem_path), examples=()))
            return None
        if arm.scenario.draws == "central":
            self._report(node.key_location, path, "a verdict needs randomly drawn parameters; remove 'draws: central'")
        return arm

    def _read_expectations(
        self, claim: EssayClaim, experiment: YamlNode, treatment: ClaimExperimentArm | None
    ) -> tuple[ClaimPrediction, ...]:
        """Read the entries under `expect`, skipping those that do not match the schema."""
        entries = experiment.child("expect")
        if entries is None or not entries.is_list:
            return ()
        resolver = build_scenario_outcome_resolver(treatment.scenario) if treatment else self.resolver
        expectations = []
        for index, node in enumerate(entries.child_nodes()):
            path = (claim.id, "expect", index)
            expectation = validate_yaml_node(node, ClaimPrediction, path, self.context, self.problems)
            if expectation is not None and (expectation := self._resolve_names(expectation, node, path, resolver)):
                self._check_scopes(expectation, node, path)
                expectations.append(expectation)
        return tuple(expectations)

    def _resolve_names(
        self, expectation: ClaimPrediction, node: YamlNode, path: KeyPath, resolver: OutcomeResolver
    ) -> ClaimPrediction | None:
        """Return an expectation with the full names of its outcomes. A scope in `outcome` becomes its places."""
        names: dict[KeyPath, str] = {("outcome",): expectation.outcome}
        names |= {("exceeds", index): name for index, name in enumerate(expectation.exceeds or ())}
        resolved = []
        for keys, name in names.items():
            location = (node.get(keys) or node).value_location
            try:
                selected = resolver.resolve(name, location)
            except InputError as error:
                self._report(location, (*path, *keys), error.problems[0].sentence, error.problems[0].nearest)
                continue
            if selected.members and (keys != ("outcome",) or expectation.scopes or expectation.order):
                self._report(location, (*path, *keys), "the places are given once, for the whole expectation")
                continue
            resolved.append(selected)
        if len(resolved) < len(names):
            return None

        main, *others = resolved
        update: dict[str, Any] = {"outcome": main.outcome.name}
        if others:
            update["exceeds"] = tuple(other.outcome.name for other in others)
        if main.members:
            update[_SCOPE_KEYS[main.kind]] = main.members
        return expectation.model_copy(update=update)

    def _check_scopes(self, expectation: ClaimPrediction, node: YamlNode, path: KeyPath) -> None:
        """Check that an expectation names only places for which its outcome is measured."""
        outcome = expectation.outcome
        place_kind = UNIT_COLUMNS[self.outcomes[outcome].table]
        for index, other in enumerate(expectation.exceeds or ()):
            if UNIT_COLUMNS[self.outcomes[other].table] != place_kind:
                message = f"'{other}' is not measured for the same scope (region, country or flashpoint) as '{outcome}'"
                self._report(node.key_location, (*path, "exceeds", index), message)

        for kind, key in _SCOPE_KEYS.items():
            places = node.child(key)
            if places is not None and kind != place_kind:
                self._report(places.key_location, (*path, key), f"'{outcome}' is not measured for {key}")

        order = node.child("order")
        if order is None:
            return
        valid_places = self.context[_SCOPE_KEYS[place_kind]] if place_kind in _SCOPE_KEYS else ()
        for index, item in enumerate(order.child_nodes()):
            place = str(item.value)
            if place not in valid_places:
                message = f"'{outcome}' is not measured for '{place}'"
                self._report(
                    item.value_location, (*path, "order", index), message, suggest_similar_name(place, valid_places)
                )


def _can_pair_scenario_runs(first: Scenario, second: Scenario) -> bool:
    return all(getattr(first, name) == getattr(second, name) for name in ("start", "end", "step", "include"))
