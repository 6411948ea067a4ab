"""Translate the keyword arguments of `sim.ask`, which are named after a command's options, to its parameters."""

from __future__ import annotations

from collections.abc import Mapping
from inspect import Parameter
from pathlib import Path
from typing import Any, get_args, get_origin

from typer.models import OptionInfo

from sim.api.options import SharedKeywordArguments
from sim.common.utils.keywords import describe_unknown_keyword
from sim.errors import InputError
from sim.pipeline.question import QuestionCommand

SHARED_NAMES = tuple(name for name in SharedKeywordArguments.__annotations__ if name != "runs")

_PRINTING_PARAMETERS = ("json", "details", "shown_outcomes", "shown_countries")


def rename_options(question: QuestionCommand, options: Mapping[str, Any], n_positional: int) -> dict[str, Any]:
    """Return options by parameter name. Raise `InputError` if one is unknown, repeated or only changes the printing."""
    parameter_names = _map_keywords_to_parameters(question, n_positional)
    if problem := describe_unknown_keyword(options, parameter_names):
        raise InputError.at(question.name, problem)

    lists = {parameter.name for parameter in question.specific_parameters if _is_list(parameter)} | {"levers"}
    renamed: dict[str, Any] = {}
    for keyword, value in sorted(options.items(), key=lambda item: item[0] not in parameter_names.values()):
        name = parameter_names[keyword]
        if name in _PRINTING_PARAMETERS:
            raise InputError.at(keyword, "only changes what the command prints; read the study that is returned")
        if value is None and keyword != name:
            continue
        if renamed.get(name) is not None:
            raise InputError.at(keyword, f"is another name for {name}; give only one of them")
        renamed[name] = [str(value)] if name in lists and isinstance(value, str | Path) else value
    return renamed


def _map_keywords_to_parameters(question: QuestionCommand, n_positional: int) -> dict[str, str]:
    """Return the parameter that each keyword sets. The command's own names take precedence over the shared ones."""
    names = {name: name for name in SHARED_NAMES}
    for parameter in question.shared_parameters:
        names = dict.fromkeys(_list_option_names(parameter), parameter.name) | names
    for parameter in question.specific_parameters:
        names |= dict.fromkeys(_list_option_names(parameter), parameter.name)
    # The `scenario` of `explain` is its first argument, unless that is given by position. It is then `--scenario`.
    for position, parameter in enumerate(question.specific_parameters):
        if position >= n_positional or parameter.name not in names:
            names[parameter.name] = parameter.name
    if "replicates" in names:
        names.setdefault("runs", names["replicates"])
    return names


def _list_option_names(parameter: Parameter) -> list[str]:
    """Return the names of a parameter on the command line as keywords, such as `no_figures` for `--no-figures`."""
    flags = []
    for info in get_args(parameter.annotation):
        if isinstance(info, OptionInfo):  # in an annotation, Typer holds the first name as the default
            flags += [flag for flag in (info.default, *(info.param_decls or ())) if isinstance(flag, str)]
    return [flag.partition("/")[0].lstrip("-").replace("-", "_") for flag in flags]


def _is_list(parameter: Parameter) -> bool:
    """Return whether a parameter is annotated as a list, so that its option can be repeated."""
    if not get_args(parameter.annotation):
        return False
    value_type = get_args(parameter.annotation)[0]
    return any(get_origin(alternative) is list for alternative in (value_type, *get_args(value_type)))
