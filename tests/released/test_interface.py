"""A program that follows the user docs of the latest release keeps working, unless the changelog has its upgrade."""

from __future__ import annotations

import functools
import re
import shlex
from pathlib import Path

import pytest
from documented_names import drop_announced, find_missing_names

import sim

pytestmark = pytest.mark.usefixtures("with_other_terms")

LATEST = Path(__file__).parent / "8eb804d"
CHANGELOG = Path(__file__).parents[2] / "CHANGELOG.md"
EXAMPLES = dict(re.findall(r"(?ms)^## (\S+)\n(.*?)(?=^## |\Z)", (LATEST / "examples.md").read_text(encoding="utf-8")))
"""The examples of each page. A block with a title is a file, and STUDY stands for the latest study."""

SIMULATE = "--workers 1 --no-figures --runs"
SMALL_OPTIONS = {
    "advise": f"{SIMULATE} 3 --evaluations 4 --verify 3 --until 2029",
    "claims": f"{SIMULATE} 3",
    "compare": f"{SIMULATE} 3 --quick",
    "explain": f"{SIMULATE} 3",
    "forced-choice": "--runs 3",
    "run": f"{SIMULATE} 3 --quick",
    "sweep": f"{SIMULATE} 2",
    "tipping": f"{SIMULATE} 4 --points 3",
    **dict.fromkeys(("balance", "coalitions", "discover", "landscape", "sensitivity", "stability"), "--no-figures"),
}


@pytest.mark.slow
def test_every_documented_name_exists_or_is_announced(pactsim, monkeypatch):
    monkeypatch.setenv("COLUMNS", "100")
    heading, *documented = (LATEST / "surface.txt").read_text(encoding="utf-8").splitlines()
    invented = ["option compare --invented", "key policy.tariff.invented", "python sim.run(invented)"]

    missing = find_missing_names([*documented, *invented], pactsim)

    unannounced = drop_announced(missing, CHANGELOG.read_text(encoding="utf-8"), heading.split()[-1])
    assert unannounced == invented, f"restore these, or announce them in the changelog: {unannounced[: -len(invented)]}"


def test_only_a_newer_entry_announces_a_removal():
    changelog = "# Changelog\n`--a`\n## Unreleased\n`old` is gone, as is --b.\n## 1.0 (2027)\n`--c` is gone."
    unannounced = ["option run --a", "option run --b", "option run --c"]
    assert drop_announced(["command old", "option old --d", *unannounced], changelog, "1.0") == unannounced


def scale_down_command(line: str) -> list[str]:
    """Return the arguments of a command, with options for a few short runs."""
    if "STUDY" in line:
        line = line.replace("STUDY", sim.open_study("latest").path.as_posix())
    words = shlex.split(line)[1:]
    command = words[0]
    if words[:2] in (["explain", "latest"], ["run", "--from"]):  # a saved study brings its runs and years
        return [*words, "--no-figures"]
    if command == "plot" and not {"--figure", "--outcome"} & set(words):
        is_sweep = sim.open_study("latest").manifest.kind == "sweep"
        return words if is_sweep else [*words, "--figure", "paths"]
    needs_its_years = re.search(r"\.yaml|\b20[3-9]\d|--until|_test", line)
    if command in ("compare", "explain", "run", "sweep") and not needs_its_years:
        words += ["--until", "2031"]
    return words + SMALL_OPTIONS.get(command, "").split()


def scale_down_function(function):
    """Return a function of `sim` that makes three runs."""

    @functools.wraps(function)
    def call(*arguments, **options):
        has_study = arguments and isinstance(arguments[0], sim.Study)
        if not has_study and "runs" not in options:
            options |= {"replicates": 3, "workers": 1}
        return function(*arguments, **options)

    return call


@pytest.mark.release
@pytest.mark.usefixtures("isolated_plugins")
@pytest.mark.parametrize("page", EXAMPLES)
def test_examples_work_as_typed(page, pactsim, monkeypatch):
    for name in ("compare", "explain", "run", "run_sweep", "sweep"):
        monkeypatch.setattr(sim, name, scale_down_function(getattr(sim, name)))
    namespace = {"__name__": "manual", "sim": sim}
    blocks = re.findall(r'(?ms)^```(\w*)(?: title="([^"]+)")?\n(.*?)^```$', EXAMPLES[page])

    assert blocks
    for language, title, text in blocks:
        if title:
            Path(title).parent.mkdir(parents=True, exist_ok=True)
            Path(title).write_text(text, encoding="utf-8")
        elif language == "python":
            exec(text, namespace)
        else:
            for line in text.splitlines():
                pactsim(*scale_down_command(line))
