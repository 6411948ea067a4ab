"""Translate pydantic's validation errors into messages with a file, line, column and suggestion."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any, NamedTuple, get_args

from pydantic import BaseModel
from pydantic.fields import FieldInfo
from pydantic_core import ErrorDetails

from sim.common.parsing.scalars import suggest_percent_sign, suggest_value_notation
from sim.common.parsing.yaml_errors import advise_space_after_colon
from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputProblem, KeyPath, SourceLocation, format_key_path, suggest_similar_name

_KEY_MARKER = "[key]"  # ends pydantic's location of an error in the key of a mapping
_SUGGESTION_PREFIX = "; did you mean '"
_MAX_QUOTED_LENGTH = 60

_MAPPING = "a mapping"
_LIST = "a list"
_DATE = "a date as YYYY-MM-DD"
_INTEGER = "a whole number"
_EXPECTED_TYPES = {
    "int_type": _INTEGER,
    "int_from_float": _INTEGER,
    "int_parsing_size": "a whole number of moderate size",
    "float_type": "a number",
    "finite_number": "a finite number",
    "string_type": "text",
    "bool_type": "true or false",
    "list_type": _LIST,
    "tuple_type": _LIST,
    "dict_type": _MAPPING,
    "model_type": _MAPPING,
    "model_attributes_type": _MAPPING,
    "date_type": _DATE,
    "date_parsing": _DATE,
    "date_from_datetime_parsing": _DATE,
    "date_from_datetime_inexact": _DATE,
}
"""Description of the expected type, by pydantic's error type."""

_NOTATION_KINDS = {"list": "list", "date": "date", "whole": "int", "number": "float"}
"""The `kind` argument of `suggest_value_notation`, by a word in the description of the expected type."""

_BOUNDS = {
    "greater_than_equal": "at least",
    "greater_than": "above",
    "less_than_equal": "at most",
    "less_than": "below",
}


class ErrorWithSuggestion(NamedTuple):
    """An error message and, if there is one, the valid name that the author probably meant."""

    message: str
    suggestion: str | None = None


def make_error_with_suggestion(message: str, suggestion: str | None = None) -> ValueError:
    """Create the error that a pydantic validator raises, with a suggestion for `ValidationErrorConverter`."""
    if suggestion:
        return ValueError(f"{message}{_SUGGESTION_PREFIX}{suggestion}'?")
    return ValueError(message)


def find_nested_pydantic_model(annotation: Any) -> type[BaseModel] | None:
    """Return the pydantic model in a field's annotation, which may be a union, or None if there is none."""
    for member in get_args(annotation) or (annotation,):
        cls = getattr(member, "__origin__", member)
        if isinstance(cls, type) and issubclass(cls, BaseModel):
            return cls
    return None


class ValidationErrorConverter:
    """Converts the errors from validating a YAML node into located problems.

    Subclasses add advice for a particular kind of file; see `sim.scenario.validation.error_messages`.

    Attributes:
        model: The model that the node was validated against; None for a value of another type.
        root: The validated node. All paths are relative to it.
    """

    def __init__(self, model: type[BaseModel] | None, root: YamlNode) -> None:
        self.model = model
        self.root = root

    def translate(self, errors: Iterable[ErrorDetails], prefix: Sequence[str | int] = ()) -> list[InputProblem]:
        """Return one problem for each invalid or missing value.

        Args:
            errors: The result of `ValidationError.errors()`.
            prefix: The path of the root node in its file, which is prepended to the path of each problem.
        """
        groups = self.group_errors(errors)
        problems = [self.build_problem(path, missing_key, group) for (path, missing_key), group in groups.items()]

        # A misspelt key is reported as unknown, and not as missing too.
        misspelt = {(problem.path.rpartition(".")[0], f"'{problem.nearest}' is missing") for problem in problems}
        return [
            _add_prefix(prefix, problem) for problem in problems if (problem.path, problem.sentence) not in misspelt
        ]

    def group_errors(self, errors: Iterable[ErrorDetails]) -> dict[tuple[KeyPath, str], list[ErrorDetails]]:
        """Group errors by path and missing key. A union gives one error for each of its members."""
        groups: dict[tuple[KeyPath, str], list[ErrorDetails]] = {}
        for error in errors:
            path, missing_key = self.find_path(error)
            if error["type"] == "too_short" and len(self.get_node(path).child_nodes()) >= error["ctx"]["min_length"]:
                continue  # pydantic does not count invalid items, which are reported separately
            groups.setdefault((path, missing_key), []).append(error)
        return groups

    def find_path(self, error: ErrorDetails) -> tuple[KeyPath, str]:
        """Return the path of the node that an error refers to, and the name of the missing key, if any."""
        parts = list(error["loc"])
        missing_key = str(parts.pop()) if error["type"] == "missing" else ""
        path: KeyPath = ()
        node = self.root
        for part in parts:
            # Parts that are not in the file name the member of a union.
            child = node.child(part)
            if child is not None:
                path = (*path, part)
                node = child
        return path, missing_key

    def get_node(self, path: KeyPath) -> YamlNode:
        """Return the node at a path, or the root if there is none."""
        return self.root.get(path) or self.root

    def get_fields(self, path: KeyPath) -> Mapping[str, FieldInfo]:
        """Return the fields that the mapping at a path may have, by their key in the file."""
        fields = _get_fields_by_key(self.model)
        for part in path:
            field = fields.get(str(part))
            if field is None:
                return {}
            fields = _get_fields_by_key(find_nested_pydantic_model(field.annotation))
        return fields

    def get_unit(self, path: KeyPath) -> str:
        """Return the unit of the number at a path, or an empty string if it is not known."""
        return ""

    def build_problem(self, path: KeyPath, missing_key: str, errors: list[ErrorDetails]) -> InputProblem:
        """Combine the errors of one node into a problem."""
        node = self.get_node(path)
        if missing_key:
            return InputProblem(node.key_location, format_key_path(path), f"'{missing_key}' is missing")
        if errors[0]["type"] == "extra_forbidden":
            diagnosis = self._diagnose_key_syntax(path) or self.diagnose_unknown_key(path)
            return InputProblem(node.key_location, format_key_path(path), *diagnosis)
        location = self.locate_error(node, errors[0])
        return InputProblem(location, format_key_path(path), *self._diagnose_value(path, errors))

    def locate_error(self, node: YamlNode, error: ErrorDetails) -> SourceLocation:
        """Return the location to report for an invalid node."""
        if error["loc"][-1:] == (_KEY_MARKER,):
            return node.key_location
        return node.value_location

    def diagnose_unknown_key(self, path: KeyPath) -> ErrorWithSuggestion:
        """Describe a key that the model does not have."""
        close_match = suggest_similar_name(str(path[-1]), self.get_fields(path[:-1]))
        return ErrorWithSuggestion("unknown key", close_match or self.find_only_missing_key(path[:-1]))

    def find_only_missing_key(self, path: KeyPath) -> str | None:
        """Return the required key that a mapping lacks, if it lacks just one and has just one unknown key."""
        mapping = self.get_node(path)
        fields = self.get_fields(path)
        missing = [key for key, field in fields.items() if field.is_required() and mapping.child(key) is None]
        unknown = mapping.get_mapping().keys() - fields.keys()
        return missing[0] if len(missing) == len(unknown) == 1 else None

    def _diagnose_key_syntax(self, path: KeyPath) -> ErrorWithSuggestion | None:
        """Recognise a key that is a by-product of YAML syntax, as in `{gdp: 375,5}` or `{seed:1}`."""
        key = str(path[-1])
        node = self.get_node(path)
        if key.rstrip("% ").isdigit() and node.value is None:
            siblings = self.get_node(path[:-1]).get_mapping()
            for previous_key, next_key in pairwise(siblings):
                previous_value = siblings[previous_key].value
                if next_key == key and type(previous_value) is int:
                    advice = suggest_value_notation(f"{previous_value},{key}", "float", "")
                    return ErrorWithSuggestion(f"the comma ends the number before it; {advice}")
        if node.data is None and (advice := advise_space_after_colon(key)):
            return ErrorWithSuggestion(advice)
        return None

    def _diagnose_value(self, path: KeyPath, errors: list[ErrorDetails]) -> ErrorWithSuggestion:
        """Describe an invalid value. For a union, prefer the error of a member that accepted the value's type."""
        value = self.get_node(path).value
        constraint_errors = [error for error in errors if error["type"] not in _EXPECTED_TYPES]
        error_type = (constraint_errors or errors)[0]["type"]
        may_expect_collection = error_type == "value_error" or _EXPECTED_TYPES.get(error_type) in (_MAPPING, _LIST)
        if may_expect_collection and (advice := advise_space_after_colon(str(value))):
            return ErrorWithSuggestion(advice)
        if constraint_errors:
            diagnosis = self.diagnose_constraint(constraint_errors[0], value)
            advice = suggest_percent_sign(value, self.get_unit(path), self.get_node(path).text)
            if advice and error_type in _BOUNDS:
                return ErrorWithSuggestion(f"{diagnosis[0]}; {advice}")
            return diagnosis
        return ErrorWithSuggestion(self._describe_wrong_type(path, errors))

    def _describe_wrong_type(self, path: KeyPath, errors: list[ErrorDetails]) -> str:
        """Name the types that a value may have, and how to write it if that is clear."""
        node = self.get_node(path)
        types = list(dict.fromkeys(_EXPECTED_TYPES[error["type"]] for error in errors))
        if _DATE in types and _INTEGER in types:
            types[types.index(_INTEGER)] = "a year"
        expected = " or ".join(types)
        if expected == _LIST and any(key.startswith("-") for key in node.get_mapping()):
            return "must be a list; a space is missing after the dash"
        if advice := self.advise_on_type(path, expected):
            return f"must be {expected}; {advice}"
        if isinstance(node.value, str):
            return f"must be {expected}, not {_quote(node.value)}"
        return f"must be {expected}"

    def advise_on_type(self, path: KeyPath, expected: str) -> str:
        """Say how to write a value so that it has the expected type, or return an empty string."""
        value = self.get_node(path).value
        if value is None:
            return ""
        for word, kind in _NOTATION_KINDS.items():
            if word in expected:
                return suggest_value_notation(value, kind, self.get_unit(path))
        return ""

    def diagnose_constraint(self, error: ErrorDetails, value: Any) -> ErrorWithSuggestion:
        """Describe a value that has the right type but violates a constraint."""
        context = error.get("ctx", {})
        match error["type"]:
            case error_type if error_type in _BOUNDS:
                if isinstance(value, float) and not math.isfinite(value):
                    return ErrorWithSuggestion("must be a finite number")
                bound = next(iter(context.values()))
                return ErrorWithSuggestion(
                    f"{str(value)[:40]} is out of range, must be {_BOUNDS[error_type]} {bound:,.15g}"
                )
            case "literal_error":
                return describe_invalid_choice(value, re.findall(r"'([^']*)'", str(context["expected"])))
            case "value_error":
                message, _, suggestion = str(context["error"]).partition(_SUGGESTION_PREFIX)
                return ErrorWithSuggestion(message, suggestion.removesuffix("'?") or None)
            case "too_short":
                return ErrorWithSuggestion(f"must have at least {context['min_length']} entries")
            case "too_long":
                return ErrorWithSuggestion(f"must have at most {context['max_length']} entries")
            case "string_too_long":
                return ErrorWithSuggestion(f"has {len(value)} characters; the maximum is {context['max_length']}")
            case "string_too_short":
                return ErrorWithSuggestion("must not be empty; leave it out instead")
            case "string_pattern_mismatch":
                return ErrorWithSuggestion(f"'{value}' may contain letters, digits, '_', '-' and '.' only")
        return ErrorWithSuggestion(error["msg"][:1].lower() + error["msg"][1:])


def describe_invalid_choice(value: object, choices: Iterable[str]) -> ErrorWithSuggestion:
    """Describe a value that is not one of the allowed choices."""
    allowed = list(choices)
    return ErrorWithSuggestion(
        f"must be one of {', '.join(allowed)}, not {_quote(value)}", suggest_similar_name(str(value), allowed)
    )


def _quote(value: object) -> str:
    return repr(value)[:_MAX_QUOTED_LENGTH]


def _get_fields_by_key(model: type[BaseModel] | None) -> dict[str, FieldInfo]:
    if model is None:
        return {}
    return {field.alias or name: field for name, field in model.model_fields.items()}


def _add_prefix(prefix: Sequence[str | int], problem: InputProblem) -> InputProblem:
    needs_dot = prefix and problem.path and not problem.path.startswith("[")
    separator = "." if needs_dot else ""
    return replace(problem, path=format_key_path(prefix) + separator + problem.path)
