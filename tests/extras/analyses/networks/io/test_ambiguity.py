"""Tests of ambiguous country names, such as Korea, which are rejected only if another file has both countries."""

from __future__ import annotations

from pathlib import Path

import pytest

from sim.cli import main
from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader


def write_csv(name: str, *lines: str) -> Path:
    path = Path(f"{name}.csv")
    path.write_text("\n".join(lines), encoding="utf-8")
    return path


def read_network(allies: str, rivals: str, aliases: dict[str, str] | None = None) -> tuple[tuple[str, ...], list[str]]:
    """Return the actors of 1965 and the notes."""
    loader = NetworkFileLoader(1965, aliases=aliases)
    header = "a,b,begin,end"
    names, _ = loader.read_ties(write_csv("allies", header, allies), rivals=write_csv("rivals", header, rivals))
    return names, loader.collect_notes()


def test_balance_runs_with_a_note_above_the_result(capsys: pytest.CaptureFixture[str]) -> None:
    write_csv("allies", "a,b,begin,end", "USA,Japan,1951,", "USA,Korea,1953,")
    write_csv("rivals", "a,b,begin,end", "USA,China,1949,1972")
    assert main(["balance", "allies.csv", "--rivals", "rivals.csv", "--year", "1965", "--no-figures"]) == 0
    output = capsys.readouterr().out
    assert output.index("'Korea' is read as South Korea") < output.index("frustration index")


@pytest.mark.parametrize(
    ("allies", "rivals", "actors"),
    [
        ("USA,Korea,1953,", "Japan,Korea,1953,", ("Japan", "South Korea", "USA")),
        ("USA,Corée,1953,", "Japan,South Korea,1953,", ("Japan", "South Korea", "USA")),
        ("USA,Korea,1953,", "USA,North Korea,1950,", ("North Korea", "South Korea", "USA")),
        ("China,North Korea,1961,", "China,Korea,1950,", ("China", "North Korea", "South Korea")),
        ("USA,Korea,1953,", "Korea,North Korea,1950,", ("North Korea", "South Korea", "USA")),
        ("USA,Korea,1882,1905", "South Korea,North Korea,1950,", ("North Korea", "South Korea")),
        ("USA,Korea,1953,", "South Korea,North Korea,1970,", ("South Korea", "USA")),
        ("France,Congo,1960,", "USA,Republic of the Congo,1960,", ("Congo", "France", "USA")),
    ],
)
def test_usual_reading_is_taken_with_a_note(allies: str, rivals: str, actors: tuple[str, ...]) -> None:
    names, notes = read_network(allies, rivals)
    assert names == actors
    assert any("is read as South Korea" in note or "is read as Republic of the Congo" in note for note in notes)


@pytest.mark.parametrize(
    ("allies", "rivals", "location"),
    [
        ("USA,Korea,1953,", "South Korea,North Korea,1950,", "allies.csv:2:5"),
        ("South Korea,North Korea,1950,", "USA,Korea,1953,", "rivals.csv:2:5"),
        ("USA,Korea,1953,", "Korea,South Korea,1950,", "allies.csv:2:5"),
        ("USA,Congo,1960,", "DR Congo,Republic of the Congo,1960,", "allies.csv:2:5"),
    ],
)
def test_name_is_refused_if_another_file_has_both_countries(allies: str, rivals: str, location: str) -> None:
    with pytest.raises(InputError, match=f"{location}: b: .* another file has both; .* --name"):
        read_network(allies, rivals)


def test_name_option_decides() -> None:
    names, _ = read_network("China,Korea,1961,", "South Korea,North Korea,1950,", aliases={"Korea": "North Korea"})
    assert names == ("China", "North Korea", "South Korea")


def test_later_files_follow_the_reading_of_the_actors() -> None:
    loader = NetworkFileLoader()
    names, _ = loader.read_actors(
        write_csv("actors", "actor,strength", "USA,9", "Korea,2", "North Korea,1"), "strength"
    )
    _, signs = loader.read_ties(write_csv("allies", "a,b", "USA,Korea"), names, signed=False)
    assert names == ("USA", "South Korea", "North Korea")
    assert signs[0].tolist() == [0, 1, 0]


def test_actor_is_refused_if_the_alliances_have_both_countries() -> None:
    loader = NetworkFileLoader()
    names, _ = loader.read_actors(write_csv("actors", "actor,strength", "USA,9", "China,5", "Korea,2"), "strength")
    with pytest.raises(InputError, match=r"actors\.csv:4:1: .* another file has both"):
        loader.read_ties(write_csv("allies", "a,b", "USA,South Korea", "China,North Korea"), names, signed=False)


@pytest.mark.parametrize("name", ["Korea", "Congo"])
def test_landscape_holds_an_actor_by_the_name_in_the_file(name: str) -> None:
    write_csv("actors", "actor,strength", "USA,9", "China,5", f"{name},2")
    write_csv("square", f",USA,China,{name}", "USA,,-1,1", "China,-1,,-1", f"{name},1,-1,")
    assert main(["landscape", "actors.csv", "square.csv", "--hold", name, "--no-figures"]) == 0
