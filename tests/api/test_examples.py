"""Every public name has a docstring example, and all examples pass."""

from __future__ import annotations

import doctest
import inspect
from collections.abc import Callable, Iterator
from functools import partial, wraps
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

import sim

API = Path(sim.__file__).parent / "api"
ELSEWHERE = ("Country", "InputError", "RunFailed", "Scenario")
"""Public names that are written for the inside of the program; the example of `compare` shows a `Country`."""


def examples() -> Iterator[doctest.DocTest]:
    """Yield the doctests of `sim.api`."""
    finder = doctest.DocTestFinder(exclude_empty=True)
    for path in sorted(API.rglob("*.py")):
        module = import_module(
            ".".join(("sim.api", *path.relative_to(API).with_suffix("").parts)).removesuffix(".__init__")
        )
        yield from (found for found in finder.find(module) if found.examples)


@pytest.fixture(scope="module")
def _share_studies() -> Iterator[None]:
    """Let examples that begin with the same call share its study."""
    studies: dict[str, sim.Study] = {}

    def run_once(function: Callable[..., sim.Study], *args: Any, **kwargs: Any) -> sim.Study:
        call = repr((function.__name__, args, kwargs))
        if call not in studies:
            studies[call] = function(*args, **kwargs)
        return studies[call]

    with pytest.MonkeyPatch.context() as patch:
        for name in ("run", "compare", "explain", "run_sweep"):
            function = getattr(sim, name)
            patch.setattr(sim, name, wraps(function)(partial(run_once, function)))
        yield


@pytest.mark.slow
@pytest.mark.sample(21)
@pytest.mark.usefixtures("_share_studies")
@pytest.mark.parametrize("example", list(examples()), ids=lambda example: example.name.removeprefix("sim.api."))
def test_docstring_example_passes(example: doctest.DocTest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    said: list[str] = []
    result = doctest.DocTestRunner(optionflags=doctest.ELLIPSIS).run(example, out=said.append)
    assert result.failed == 0, "".join(said)


def public() -> Iterator[tuple[str, Any]]:
    """Yield the public names and the methods of public classes, each with its object."""
    for name in sim.__all__:
        entry = getattr(sim, name)
        if name in ELSEWHERE:
            continue
        yield name, entry
        if inspect.isclass(entry):
            members = inspect.getmembers(entry, inspect.isfunction)
            yield from ((f"{name}.{key}", own) for key, own in members if own.__module__ == entry.__module__)


@pytest.mark.parametrize(
    "entry", [pytest.param(entry, id=name) for name, entry in public() if not name.rpartition(".")[2].startswith("_")]
)
def test_a_public_name_has_an_example(entry: Any) -> None:
    assert ">>> " in (inspect.getdoc(entry) or "")
