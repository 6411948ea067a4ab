"""Tests of reading minimal network files, and of the locations of the errors in invalid ones."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader

WriteFile = Callable[..., Path]


def test_reads_actors(write_file: WriteFile) -> None:
    names, (strengths, spoils) = NetworkFileLoader().read_actors(
        write_file("\ufeffid, actor ,strength,spoils\n1,A, 2.5,1\n\n2,B,0,3\n"), "strength", "spoils"
    )
    assert (names, strengths.tolist(), spoils.tolist()) == (("A", "B"), [2.5, 0.0], [1.0, 3.0])


@pytest.mark.parametrize(
    "text",
    [
        ",A,B,C\nA,,4,1\nB,4,,2\nC,1,2,\n",
        "x,A,B,C\nA,3,4,1\nB,,3,2\nC,,,3\n",  # One triangle is enough, and the diagonal is ignored.
        "x,C,A,B\nB,2,4,\nA,1,,4\nC,,1,2\n",  # The order does not matter.
    ],
)
def test_reads_square_propensities(write_file: WriteFile, text: str) -> None:
    assert NetworkFileLoader().read_propensities(write_file(text), "ABC", 3.0).tolist() == [
        [0, 1, -2],
        [1, 0, -1],
        [-2, -1, 0],
    ]


def test_selects_ties_in_force_in_year(write_file: WriteFile) -> None:
    path = write_file("a,b,sign,begin,end\nA,B,+,1900,1910\nC,A,-1,,\nB,C,positive,1905,\n")
    names, signs = NetworkFileLoader(1910).read_ties(path)
    assert names == ("A", "B", "C")
    assert signs.tolist() == [[0, 1, -1], [1, 0, 1], [-1, 1, 0]]
    assert NetworkFileLoader(1911).read_ties(path)[1].tolist() == [[0, 0, -1], [0, 0, 1], [-1, 1, 0]]
    assert NetworkFileLoader(1899).read_ties(path)[0] == ("A", "C")
    assert NetworkFileLoader(1899).read_ties(path, ("C", "A", "D", "B"))[1].sum() == -2
    with pytest.raises(InputError, match="--year: "):
        NetworkFileLoader().read_ties(path)
    with pytest.raises(InputError, match=r"--year: .*1800"):
        NetworkFileLoader(1800).read_ties(write_file("a,b,begin\nA,B,1900\n"), signed=False)
    assert NetworkFileLoader().read_ties(write_file("a,b\nA,B\nB,A\n"), signed=False)[1].tolist() == [[0, 1], [1, 0]]


def test_worth_listed_once_applies_to_both_members(write_file: WriteFile) -> None:
    assert NetworkFileLoader().read_worths(write_file("a,b,worth\nB,A,-2\n"), "AB").tolist() == [[0, -2], [-2, 0]]


def read_actors(path: Path) -> object:
    return NetworkFileLoader().read_actors(path, "strength")


def read_propensities(path: Path) -> object:
    return NetworkFileLoader().read_propensities(path, "AB")


def read_ties(path: Path) -> object:
    return NetworkFileLoader().read_ties(path)


def read_worths(path: Path) -> object:
    return NetworkFileLoader().read_worths(path, "AB")


@pytest.mark.parametrize(
    ("read", "text", "locations"),
    [
        (read_actors, "", ["table.csv: "]),
        (read_actors, "actor,strength\n", ["table.csv: "]),
        (read_actors, "actor,strenght\nA,much\n", ["table.csv:1:1: strength: "]),
        (read_actors, "actor,strength\nA,1\n", ["table.csv: "]),
        (read_actors, "actor,strength\nA,1,2\nB,1\n", ["table.csv:2:1: "]),
        (read_actors, "actor,strength\nJapan,1\nChina,2\nJPN,3\n", ["table.csv:4:1: actor: "]),
        (read_actors, "actor,strength\nAlpha,1\nALPHA,2\n", ["table.csv:3:1: actor: "]),
        (read_actors, "actor,strength\nA,1\nB,2\nTotal,9\n", ["table.csv:4:1: actor: "]),
        (read_ties, "a,b,sign\nAlpha,B,+\nB,ALPHA,+\n", ["table.csv:3:1: "]),
        (read_ties, "a,b,sign\nNewland,China,+\nNewland.,China,+\n", ["table.csv:3:1: "]),
        (read_worths, "a,b,worth\nA,B,1\nA,B,2\n", ["table.csv:3:5: worth: "]),
        (
            read_actors,
            'actor,strength\nA,strong\nA,-1\n,high\n"B, C",1\n',
            [
                "table.csv:2:3: strength: ",
                "table.csv:3:1: actor: ",
                "table.csv:3:3: strength: ",
                "table.csv:4:1: actor: ",
                "table.csv:4:2: strength: ",
            ],
        ),
        (read_propensities, ",A,B\nA,,1\nB,2,\n", ["table.csv:3:3: A: "]),
        (read_propensities, ",A,B\nA,,\nB,,\n", ["table.csv:3:3: A: "]),
        (read_propensities, ",A,B\nA,,much\nB,1,\n", ["table.csv:2:4: B: "]),
        (read_propensities, ",Alpha,B\nA,,1\nB,2,\n", ["table.csv:1:1: ", "table.csv:1:1: "]),
        (read_propensities, ",A,B\nA,,1\nA,2,\n", ["table.csv:1:1: ", "table.csv:3:1: "]),
        (
            read_ties,
            "a,b,sign,begin,end\nA,A,+,,\nA,B,?,,\nA,B,+,1910,1900\nA,B,+,then,\n",
            ["table.csv:2:3: b: ", "table.csv:3:5: sign: ", "table.csv:4:12: end: ", "table.csv:5:7: begin: "],
        ),
        (read_ties, "a,b,sign\nA,B,+\nB,A,-\n", ["table.csv:3:5: sign: "]),
        (read_worths, "a,b,worth\nA,X,2\nA,B,much\n", ["table.csv:2:3: b: ", "table.csv:3:5: worth: "]),
    ],
)
def test_reports_every_problem_with_its_location(
    write_file: WriteFile, read: Callable[[Path], object], text: str, locations: list[str]
) -> None:
    with pytest.raises(InputError) as info:
        read(write_file(text))
    problems = sorted(info.value.problems, key=lambda problem: problem.address.line)
    assert len(problems) == len(locations)
    for problem, location in zip(problems, locations, strict=True):
        assert str(problem).startswith(location)


def test_rejects_invalid_utf8(tmp_path: Path) -> None:
    (tmp_path / "table.csv").write_bytes(b"actor,strength\n\xff,1\n")
    with pytest.raises(InputError, match=r"table\.csv:2:1: .*UTF-8"):
        NetworkFileLoader().read_actors(tmp_path / "table.csv")


@pytest.mark.parametrize("text", ["a,b,year\nA,B,\nB,C,\n", "source,treaty,year\nA,x,\nB,x,\nB,y,\nC,y,\n"])
def test_empty_year_column_keeps_all_ties_with_a_note(write_file: WriteFile, text: str) -> None:
    loader = NetworkFileLoader(2000)
    _, signs = loader.read_ties(write_file(text), signed=False)
    assert signs.tolist() == [[0, 1, 0], [1, 0, 1], [0, 1, 0]]
    assert "table.csv: the column 'year' is empty, so all rows are used" in loader.collect_notes()


def test_empty_year_column_keeps_all_actors(write_file: WriteFile) -> None:
    names, _ = NetworkFileLoader(2000).read_actors(write_file("actor,strength,year\nA,1,\nB,2,\n"), "strength")
    assert names == ("A", "B")


@pytest.mark.parametrize("method", ["read_propensities", "read_worths"])
def test_member_list_is_rejected_where_pairs_need_values(write_file: WriteFile, method: str) -> None:
    path = write_file("country,treaty,weight\nJapan,x,1\nIndia,x,2\n")
    with pytest.raises(InputError, match=r"table\.csv:1.*each row needs two countries"):
        getattr(NetworkFileLoader(), method)(path, ("Japan", "India"))


@pytest.mark.parametrize("method", ["read_propensities", "read_worths"])
def test_square_table_has_no_note_about_a_value_column(write_file: WriteFile, method: str) -> None:
    loader = NetworkFileLoader()
    getattr(loader, method)(write_file(",A,B,C\nA,,4,1\nB,4,,2\nC,1,2,\n"), "ABC")
    assert loader.collect_notes() == []
