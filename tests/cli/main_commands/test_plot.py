"""`pactsim plot` selects figures, countries, outcomes and formats."""

from __future__ import annotations

import xml.etree.ElementTree as ET
from pathlib import Path

import pytest
from cli_results import RunCli
from PIL import Image
from portable import with_slashes

import sim


@pytest.fixture(scope="module")
def comparison() -> sim.Comparison:
    return sim.compare("status_quo", "us_retreat", replicates=6, sets={"horizon.end": 2029}, workers=1)


@pytest.fixture
def figures(comparison: sim.Comparison, tmp_path: Path) -> Path:
    """The folder for the figures of a study in `results/`."""
    return comparison.to_folder(tmp_path / "results", figures=False) / "figures"


@pytest.fixture
def plot(run_cli: RunCli, figures: Path) -> RunCli:
    return lambda options: run_cli("plot", *options.split())


def read_svg_texts(path: Path) -> list[str]:
    return [element.text or "" for element in ET.parse(path).iter("{http://www.w3.org/2000/svg}text")]


@pytest.mark.slow
def test_pdf_has_truetype_fonts_and_no_date(plot: RunCli, figures: Path) -> None:
    result = plot(f"{figures.parent.name} --format pdf --figure network")
    assert (result.code, result.err) == (0, "")
    assert with_slashes(result.out).split() == [f"results/{figures.parent.name}/figures/network.pdf"]
    content = (figures / "network.pdf").read_bytes()
    assert b"/FontFile2" in content
    assert b"/Type3" not in content
    assert b"/CreationDate" not in content


@pytest.mark.slow
def test_selection_gets_its_own_files_and_leaves_the_study_valid(plot: RunCli, figures: Path) -> None:
    result = plot("--countries Japan,korea --country AUS --outcome trust_in_us --outcome cooperation --format svg")
    assert (result.code, result.err) == (0, "")
    names = ["trust-JPN-KOR-AUS.svg", "cooperation-JPN-KOR-AUS.svg"]
    assert [Path(line).name for line in result.out.split()] == names
    assert {path.name for path in figures.iterdir()} == set(names)
    texts = read_svg_texts(figures / names[0])
    assert {"Japan", "South Korea", "Australia", "Year"} <= set(texts)
    assert "Taiwan" not in texts
    assert sim.open_study(figures.parent).worlds == 6


@pytest.mark.slow
def test_country_selects_the_figures_that_it_applies_to(plot: RunCli) -> None:
    stems = [Path(line).stem for line in plot("--country JPN --format png --dpi 50 -o paper").out.split()]
    assert stems == [
        f"{name}-JPN" for name in ("options", "paths", "alignment", "sides", "postures", "network", "gains")
    ]


@pytest.mark.slow
def test_headline_and_resolution(plot: RunCli, figures: Path) -> None:
    assert plot("--figure flashpoints").code == 0
    assert plot("--figure flashpoints --no-headline --dpi 300").code == 0
    with (
        Image.open(figures / "flashpoints.png") as standard,
        Image.open(figures / "flashpoints-no-headline-300dpi.png") as plain,
    ):
        assert plain.width == 2 * standard.width
        assert plain.height < 1.7 * standard.height
    standard_texts = set(read_svg_texts(figures / "flashpoints.svg"))
    plain_texts = set(read_svg_texts(figures / "flashpoints-no-headline-300dpi.svg"))
    assert {"Taiwan Strait", "Expected wars"} <= plain_texts < standard_texts
    assert not any("seed" in text or "over all runs" in text for text in plain_texts)


@pytest.mark.slow
def test_own_title_is_plain_text_and_keeps_the_standard_figure(plot: RunCli, figures: Path) -> None:
    assert plot("--figure flashpoints --format svg").code == 0
    assert plot("--figure flashpoints --format svg --title $5<b>&\x01$6").code == 0
    standard = set(read_svg_texts(figures / "flashpoints.svg"))
    titled = set(read_svg_texts(figures / "flashpoints-own-title.svg"))
    assert titled - standard == {"$5<b>& $6"}
    assert any("vs." in text for text in standard - titled)


@pytest.mark.slow
@pytest.mark.parametrize("options", ["--title Mine", "--figure flashpoints --title Mine --no-headline"])
def test_own_title_needs_a_figure_with_a_headline(plot: RunCli, options: str) -> None:
    assert plot(options).code == 2


@pytest.mark.slow
def test_options_without_effect_are_reported(plot: RunCli) -> None:
    result = plot("--figure flashpoints,pact --country JPN --outcome trust --format svg --dpi 300")
    assert result.code == 0
    assert [Path(line).name for line in result.out.split()] == ["flashpoints.svg"]
    for warning in ("pact was not drawn", "--country has no effect", "--outcome has no effect", "--dpi has no effect"):
        assert warning in result.err


@pytest.mark.slow
@pytest.mark.sample(6)
@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--country Japn", "did you mean"),
        ("--country France", "no country 'France'"),
        ("--outcome trusst", "did you mean 'trust'"),
        ("--outcome trust --outcome xyz", "choose from alignment"),
        ("--figure netwrok", "did you mean 'network'"),
        ("--figure votes", "has no data for votes"),
    ],
)
def test_bad_selection_writes_nothing(plot: RunCli, figures: Path, options: str, message: str) -> None:
    result = plot(options)
    assert (result.code, result.out) == (2, "")
    assert message in result.err
    assert not list(figures.glob("*"))


@pytest.mark.slow
def test_latest_passes_over_an_explanation_to_draw_an_outcome(plot: RunCli, figures: Path) -> None:
    sim.explain("status_quo", "JPN", replicates=4, workers=1).to_folder(figures.parents[1], figures=False)
    result = plot("latest --outcome trust.Japan --format svg")
    assert result.code == 0
    assert [path.name for path in figures.iterdir()] == ["trust-JPN.svg"]
