"""Validating YAML entries with pydantic reports every error with its location and keeps the valid fields."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from sim.common.parsing.field_types import NameList, Number, NumberOrNone, Text, make_context_choice_validator
from sim.common.parsing.validation import StrictYamlModel, YamlMappingValidator
from sim.common.parsing.yaml_reader import parse_yaml
from sim.errors import InputProblem


class TreatyEntry(StrictYamlModel):
    title: Text
    kind: Annotated[Text, make_context_choice_validator("kinds")]
    depth: NumberOrNone
    members: NameList = ()
    shares: dict[str, Number] = Field(default_factory=dict)


def validate(text: str, required: tuple[str, ...] = ()) -> tuple[TreatyEntry, list[str]]:
    problems: list[InputProblem] = []
    entry = YamlMappingValidator(parse_yaml(text, "f"), ("treaty",), problems)
    fields = entry.validate(TreatyEntry, required=required, kinds=("pact", "forum"))
    return fields, sorted(map(str, problems))


def test_valid_entry_has_no_problems() -> None:
    fields, problems = validate("{title: 2025-04-02, kind: pact, depth: 1 000, members: [JPN, KOR]}")
    assert problems == []
    assert (fields.title, fields.depth, fields.members) == ("2025-04-02", 1000.0, ("JPN", "KOR"))


def test_all_errors_are_reported_and_valid_values_are_kept() -> None:
    fields, problems = validate("titel: Quad\nkind: pakt\ndepth:\nmembers: [JPN, KOR, JPN]\nshares: {JPN: 1, KOR: '2'}")
    assert problems == [
        "f:1:1: treaty.titel: unknown key; did you mean 'title'?",
        "f:2:7: treaty.kind: must be one of pact, forum, not 'pakt'; did you mean 'pact'?",
        "f:3:7: treaty.depth: must not be empty",
        "f:4:21: treaty.members[2]: 'JPN' is listed twice",
        "f:5:23: treaty.shares.KOR: must be a number; write 2, without quotes",
    ]
    assert dict(fields) == {"title": "", "kind": "", "depth": None, "members": ("JPN", "KOR"), "shares": {"JPN": 1.0}}


def test_caller_can_require_an_optional_key() -> None:
    _, problems = validate("{title: Quad, kind: forum, depth: 0.2}", required=("members",))
    assert problems == ["f:1:1: treaty: 'members' is missing"]
