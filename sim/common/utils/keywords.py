"""Check the keyword arguments of the Python interface, in which `runs` is another name for `replicates`."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Collection, Mapping
from functools import wraps
from typing import Any, cast

from sim.errors import InputError, suggest_similar_name


def check_keywords[Function: Callable[..., Any]](function: Function) -> Function:
    """Make a function accept `runs` for `replicates`, and suggest a name in the `TypeError` for an unknown keyword."""
    parameters = inspect.signature(function).parameters.values()
    if any(parameter.kind is parameter.VAR_KEYWORD for parameter in parameters):
        return function
    known = [item.name for item in parameters if item.kind is not item.VAR_POSITIONAL and item.name != "self"]

    @wraps(function)
    def wrapper(*args: Any, **keywords: Any) -> Any:
        if "replicates" in known:
            keywords = rename_runs(keywords)
        if problem := describe_unknown_keyword(keywords, known):
            raise TypeError(f"{function.__qualname__}() {problem}")
        return function(*args, **keywords)

    return cast(Function, wrapper)


def check_method_keywords[Class: type](cls: Class) -> Class:
    """Apply `check_keywords` to the constructor and the public methods that a class defines."""
    for name, member in list(vars(cls).items()):
        if inspect.isfunction(member) and (name == "__init__" or not name.startswith("_")):
            setattr(cls, name, check_keywords(member))
    return cls


def rename_runs(keywords: Mapping[str, Any]) -> dict[str, Any]:
    """Return keyword arguments with the value of `runs` under `replicates`. None stands for "not given"."""
    renamed = dict(keywords)
    runs = renamed.pop("runs", None)
    if runs is not None:
        if renamed.get("replicates") is not None:
            raise InputError.at("runs", "is another name for replicates; give only one of them")
        renamed["replicates"] = runs
    return renamed


def describe_unknown_keyword(given: Collection[str], known: Collection[str]) -> str:
    """Describe the first unknown keyword, with the nearest name or else all names. Empty if there is none."""
    for name in given:
        if name not in known:
            problem = f"got an unexpected keyword argument '{name}'"
            if nearest := suggest_similar_name(name, known):
                return f"{problem}; did you mean '{nearest}'?"
            return f"{problem}; it takes {', '.join(known) or 'none'}"
    return ""
