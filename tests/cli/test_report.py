"""Tests of `pactsim report` and of the explanations that it creates."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from long_run import interrupt_process, start_pactsim, wait_for_cpu_seconds
from portable import with_slashes

import sim


class Loyal(sim.Country):
    """A country that never changes its posture."""

    def choose(self) -> int:
        """The posture that it holds."""
        return self.declared


@pytest.fixture(scope="module")
def folder(compared: Any, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A results folder with its own copy of a comparison."""
    home = tmp_path_factory.mktemp("report")
    shutil.copytree(compared.folder, home / "results" / compared.folder.name)
    return home


@pytest.fixture(scope="module")
def little(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder of results with a comparison of two countries over a few years."""
    home = tmp_path_factory.mktemp("little")
    sets = {"include": ["JPN", "PHL"], "horizon.end": 2030}
    sim.compare("status_quo", "asian_nato", replicates=2, sets=sets).to_folder(home / "results", figures=False)
    return home


def _study(folder: Path) -> str:
    return next(path.name for path in (folder / "results").iterdir() if path.name.startswith("compare"))


@pytest.mark.slow
def test_a_comparison_becomes_one_page_with_the_reasons_of_every_country(inside: Any, folder: Path) -> None:
    study = _study(folder)
    said = inside("report", study, "-o", "report.html", "--worlds", "2", cwd=folder)
    assert said.code == 0, said.err
    assert said.out.startswith("report.html (")
    html = (folder / "report.html").read_text(encoding="utf-8")
    assert len(html) < 3_000_000
    assert re.search(r'<p class="answer">.*The pact forms by \d+ in .*</p>', html)
    for heading in ("Limitations", "What changes", "Country by country", "What was run",
                    "Not explained by the model", "Inputs and sources", "How to reproduce it"):  # fmt: skip
        assert f">{heading}</h2>" in html, heading
    assert ">Japan</h3>" in html
    assert "choice-JPN-2045" in html  # why it chooses as it does at the end
    assert 'id="number-countries-JPN-hub_trust"' in html
    assert "pactsim compare status_quo asian_nato" in html
    assert str(folder) not in html
    explained = [path.name for path in (folder / "results").iterdir() if path.name.startswith("explain")]
    assert len(explained) == 1
    assert "-all-" in explained[0]


@pytest.mark.release
def test_explanation_is_reused_and_the_report_is_reproducible(inside: Any, little: Path) -> None:
    study = _study(little)
    assert inside("report", study, "-o", "report.html", "--worlds", "3", cwd=little).code == 0
    html = (little / "report.html").read_text(encoding="utf-8")
    (explained,) = (little / "results").glob("explain-*")
    before = (explained / "manifest.json").read_bytes()
    again = inside("report", f"results/{study}", "-o", "again.html", "--worlds", "3", "--json", cwd=little)
    told = json.loads(again.out)
    assert told["path"] == "again.html"
    assert told["bytes"] == len(html.encode())
    assert told["studies"] == [study]
    assert (little / "again.html").read_text(encoding="utf-8") == html
    assert (explained / "manifest.json").read_bytes() == before
    shutil.rmtree(explained)


@pytest.mark.release
def test_a_run_in_another_format_and_an_explanation_become_chapters(
    inside: Any, simulated: Any, explained: Any, tmp_path: Path
) -> None:
    said = inside("report", str(simulated.folder), str(explained.folder), "-o", "two.html", "--no-explain")
    assert said.code == 0, said.err
    html = (tmp_path / "two.html").read_text(encoding="utf-8")
    chapters = re.findall(r"<h2[^>]*>(.*?)</h2>", html)
    assert chapters[1].startswith("Why Japan chooses as it does in 2030")
    assert chapters[2:] == ["Inputs and sources", "How to reproduce it"]
    assert html.count("<figure>") == 1  # the first chapter opens with the overview; an explanation has none


def test_a_kind_without_sections_of_its_own_shows_its_page_and_its_figures(inside: Any, tmp_path: Path) -> None:
    assert inside("landscape", "--scenario", "asian_nato", "--no-figures").code == 0
    (study,) = (tmp_path / "results").iterdir()
    said = inside("report", study.name, "-o", "card.html")
    assert said.code == 0, said.err
    html = (tmp_path / "card.html").read_text(encoding="utf-8")
    assert html.count("<svg ") >= 1
    assert ">What was found</h2>" in html


@pytest.mark.slow
def test_changed_evidence_is_reported_and_omitted(inside: Any, little: Path, tmp_path: Path) -> None:
    assert inside("evidence", "--copy", "mine", cwd=little).code == 0
    seeds = little / "mine"
    path = seeds / "countries" / "JPN.yaml"
    path.write_text(path.read_text(encoding="utf-8") + "\n# changed\n", encoding="utf-8")
    said = inside("report", _study(little), "-o", "other.html", "--seeds", "mine", cwd=little)
    assert said.code == 0, said.err
    assert "the evidence has changed" in said.err
    html = (little / "other.html").read_text(encoding="utf-8")
    assert 'id="number-' not in html
    assert "Japan in 2030 under" not in html


@pytest.mark.release
def test_studies_of_different_years_use_their_own_editions(inside: Any, little: Path, tmp_path: Path) -> None:
    words = ("run", "history_1990", "--replicates", "1", "--no-figures")
    assert inside(*words).code == 0
    (then,) = (tmp_path / "results").iterdir()
    said = inside("report", str(little / "results" / _study(little)), then.name, "-o", "both.html", "--no-explain")
    assert said.code == 0, said.err
    html = (tmp_path / "both.html").read_text(encoding="utf-8")
    assert re.findall(r">(Inputs and sources.*?)</h2>", html) == [
        "Inputs and sources, today",
        "Inputs and sources, 1990",
    ]
    for year in ("today", "1990"):
        assert f'id="number-{year}-countries-JPN-gdp"' in html


@pytest.mark.release
@pytest.mark.end_to_end
def test_an_interrupt_while_explaining_leaves_nothing(little: Path) -> None:
    before = {path.name for path in little.rglob("*")}
    process = start_pactsim("report", _study(little), "-o", "never.html", "--worlds", "100000", cwd=little)
    wait_for_cpu_seconds(process, 3)
    assert interrupt_process(process) == (130, "", "pactsim: interrupted; nothing incomplete was saved\n")
    assert {path.name for path in little.rglob("*")} == before


@pytest.mark.release
def test_failed_worlds_of_an_explanation_are_reported(inside: Any, little: Path) -> None:
    words = ("report", _study(little), "-o", "failed.html", "--worlds", "2")
    said = inside(*words, cwd=little)
    assert (said.code, said.err) == (0, "")
    (explained,) = (little / "results").glob("explain-*-all-*")
    manifest = explained / "manifest.json"
    kept = manifest.read_text(encoding="utf-8")
    manifest.write_text(json.dumps({**json.loads(kept), "failures": 1}), encoding="utf-8")
    said = inside(*words, cwd=little)
    manifest.write_text(kept, encoding="utf-8")
    assert said.code == 0
    assert f"1 run of {explained.name} failed" in said.err


@pytest.mark.slow
def test_study_with_a_custom_country_class_is_not_explained(inside: Any, tmp_path: Path) -> None:
    made = sim.run("status_quo", country=Loyal, replicates=2, sets={"horizon.end": 2027, "include": ["JPN", "PHL"]})
    study = made.to_folder(tmp_path / "results", figures=False)
    said = inside("report", str(study), "-o", "own.html")
    assert said.code == 0, said.err
    assert study.name in said.err
    assert "class Loyal" in said.err
    html = (tmp_path / "own.html").read_text(encoding="utf-8")
    assert "made from Python" in html
    assert "pactsim run --from" not in html
    assert ">Japan</h3>" in html


def test_bad_input_gives_a_one_line_error(inside: Any, folder: Path) -> None:
    study = _study(folder)
    cases = {
        ("report", study[:-3]): f"did you mean '{study}'",
        ("report", study, "-o", "no/such/report.html"): "folder 'no/such' does not exist",
        ("report", study, "-o", "results"): "is a folder; give a file name",
        ("report", "results"): "has no manifest.json",
    }
    for words, sentence in cases.items():
        said = inside(*words, cwd=folder)
        assert said.code == 2, words
        assert sentence in with_slashes(said.err)
        assert said.out == ""


def test_unfinished_sweep_error_says_how_to_resume(inside: Any, tmp_path: Path) -> None:
    place = tmp_path / "results" / "sweep-x-1"
    place.mkdir(parents=True)
    (place / "unfinished.json").write_text("{}", encoding="utf-8")
    said = inside("report", "sweep-x-1")
    assert said.code == 2
    assert "pactsim sweep --resume results/sweep-x-1" in with_slashes(said.err)


@pytest.mark.release
def test_every_country_can_be_explained_at_once(inside: Any) -> None:
    words = ("explain", "asian_nato", "all", "--until", "2028", "--worlds", "2", "--no-figures")
    said = inside(*words)
    assert said.code == 0, said.err
    table = said.out[: said.out.index("Saved:")]
    assert all(name in table for name in ("Japan", "South Korea", "Vietnam"))
    assert max(map(len, table.splitlines())) <= 80
    told = json.loads(inside(*words, "--json").out)
    assert len(told["countries"]) == 12
    assert all(0.99 < sum(one["chances"]["asian_nato"].values()) < 1.01 for one in told["countries"].values())
