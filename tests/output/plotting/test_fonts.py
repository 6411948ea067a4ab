"""Characters that the default font lacks come from a fallback font, or are reported as missing."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from fontTools.ttLib import TTCollection, TTFont
from matplotlib.figure import Figure
from matplotlib.font_manager import FontEntry, findfont, fontManager
from matplotlib.text import Text

import sim
from sim.output.plotting import fonts, missing_glyphs
from sim.output.plotting.files import save_figure
from sim.output.plotting.style import use_figure_style

PRIVATE_USE = "\U000fabc1\U000fabc2"
"""Characters that no real font has."""


@pytest.fixture(autouse=True)
def _isolate_fonts(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setattr(fontManager, "ttflist", list(fontManager.ttflist))
    missing_glyphs._warn_once.cache_clear()
    yield
    fonts._find_fallback_fonts.cache_clear()


def write_font(folder: Path, name: str, characters: str) -> str:
    """Write a font that draws some characters as a question mark, and return its file."""
    path = folder / f"{name}.ttf"
    with TTFont(findfont("DejaVu Sans Mono")) as font:
        for record in font["name"].names:
            if record.nameID in (1, 4, 6, 16):
                record.string = name
        for table in font["cmap"].tables:
            if table.format == 12:
                table.cmap.update(dict.fromkeys(map(ord, characters), "question"))
        font.save(path)
    return str(path)


def get_fonts_used(folder: Path, text: str) -> str | list[str]:
    """Save a figure with a text, and return the font families of that text."""
    with use_figure_style():
        figure = Figure(figsize=(2, 1))
        artist = figure.text(0.1, 0.5, text)
        save_figure(figure, folder, "figure", "0", "")
    *families, generic_family = artist.get_fontfamily()
    assert generic_family == "sans-serif"
    return families


def test_fallback_font_supplies_missing_characters(tmp_path: Path) -> None:
    assert get_fonts_used(tmp_path, "Viêt Nam") == [fonts.DEFAULT_FONT]
    default, fallback = get_fonts_used(
        tmp_path, "\u1d81"
    )  # a phonetic letter in STIXGeneral, which ships with Matplotlib
    assert default == fonts.DEFAULT_FONT
    assert fallback != default


def test_tick_labels_get_a_fallback_font(tmp_path: Path) -> None:
    fontManager.addfont(write_font(tmp_path, "Names", PRIVATE_USE))
    with use_figure_style():
        figure = Figure(figsize=(2, 1))
        axes = figure.subplots()
        axes.barh([PRIVATE_USE], [1])
        save_figure(figure, tmp_path, "figure", "0", "")
    assert "Names" in axes.get_yticklabels()[0].get_fontfamily()


def test_dollar_signs_are_not_read_as_a_formula(tmp_path: Path) -> None:
    get_fonts_used(tmp_path, "from $5^ to $10")
    assert ">from $5^ to $10</text>" in (tmp_path / "figure.svg").read_text(encoding="utf-8")


def test_characters_in_no_font_are_reported_once(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    for _ in range(2):
        assert get_fonts_used(tmp_path, "\U000fabcd") == [fonts.DEFAULT_FONT]
    (message,) = caplog.messages
    assert message.startswith("note: ")
    assert "font" in message


def test_each_script_gets_its_own_font(tmp_path: Path) -> None:
    for name, character in zip(("First", "Second"), PRIVATE_USE, strict=True):
        fontManager.addfont(write_font(tmp_path, name, character))
    assert get_fonts_used(tmp_path, PRIVATE_USE) == [fonts.DEFAULT_FONT, "First", "Second"]


@pytest.mark.parametrize("name", [".LastResort", "LastResort"])
def test_last_resort_font_of_macos_is_not_used(tmp_path: Path, caplog: pytest.LogCaptureFixture, name: str) -> None:
    fontManager.addfont(write_font(tmp_path, name, PRIVATE_USE))
    assert get_fonts_used(tmp_path, PRIVATE_USE) == [fonts.DEFAULT_FONT]
    assert "boxes" in caplog.text


def test_fonts_installed_or_removed_since_the_cache_was_built(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    fontManager.ttflist.append(FontEntry(str(tmp_path / "removed.ttf"), name="Removed", weight=400))
    damaged = tmp_path / "damaged.ttf"
    damaged.write_bytes(b"not a font")
    installed = [str(damaged), write_font(tmp_path, "New", PRIVATE_USE)]
    monkeypatch.setattr(fonts, "findSystemFonts", lambda: installed)

    assert get_fonts_used(tmp_path, PRIVATE_USE) == [fonts.DEFAULT_FONT, "New"]
    assert not caplog.messages


def test_each_face_of_a_collection_has_its_own_characters(tmp_path: Path) -> None:
    """A tie goes to the first name in the alphabet, which here lacks the characters."""
    with TTCollection() as collection:
        collection.fonts = [TTFont(write_font(tmp_path, "Full", PRIVATE_USE)), TTFont(write_font(tmp_path, "Bare", ""))]
        collection.save(tmp_path / "both.ttc")
    fontManager.addfont(tmp_path / "both.ttc")
    assert get_fonts_used(tmp_path, PRIVATE_USE) == [fonts.DEFAULT_FONT, "Full"]


@pytest.mark.slow
def test_figure_from_python_gets_a_fallback_font(tmp_path: Path) -> None:
    fontManager.addfont(write_font(tmp_path, "Hangul", "한미동맹"))
    figure = sim.run({"extends": "status_quo", "title": "한미동맹"}, replicates=2, until=2028).figure("paths")
    assert any("한미동맹" in text.get_text() for text in figure.findobj(Text))
    figure.savefig(tmp_path / "paths.png", dpi=30)  # the warning of a missing character would fail the test
