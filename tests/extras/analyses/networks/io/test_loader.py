"""Tests of `NetworkFileLoader` with different table layouts, column names, years and graph files."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import networkx as nx
import pycountry
import pytest

import sim
from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader

WriteFile = Callable[..., Path]


TRIANGLE = [[0, 1, -1], [1, 0, -1], [-1, -1, 0]]


@pytest.mark.parametrize(
    "text",
    [
        "a,b,sign\nFrance,Japan,+\nFrance,Russia,-\nJapan,Russia,-\n",
        "A,B,Sign\nFrance,Japan,1.0\nFrance,Russia,-1.0\nJapan,Russia,\u22121\n",
        "a,b,sign\nFrance,Japan,Positive\nFrance,Russia,\u2013\nJapan,Russia,negative\n",
        ",France,Japan,Russia\nFrance,0,1,-1\nJapan,1,0,-1\nRussia,-1,-1,0\n",
        ",,france,JAPAN,russia,Source\n,France,0,1,-1,x\n,Japan,1,0,-1,\n,Russia,-1,-1,0,\n",
        "x;France;Japan;Russia\nFrance;;+;-\nJapan;;;-\nRussia;;;\n",
        "Source,Target,Weight\nFrance,Japan,2\nFrance,Russia,-0.5\nJapan,Russia,-3\n",
    ],
)
def test_edge_lists_and_square_tables_give_same_ties(write_file: WriteFile, text: str) -> None:
    names, signs = NetworkFileLoader().read_ties(write_file(text))
    assert (names, signs.tolist()) == (("France", "Japan", "Russia"), TRIANGLE)


def test_weights_are_reduced_to_signs_with_a_note(write_file: WriteFile) -> None:
    loader = NetworkFileLoader()
    loader.read_ties(write_file("a,b,sign\nA,B,0.4\nB,C,-1\n"))
    assert "only the sign" in loader.notes[0]


@pytest.mark.parametrize("text", [",A,B,C\nA,,1,2\nB,,,3\nC,,,\n", "a,b,agree\nA,B,1\nC,A,2\nB,C,3\nC,B,3\n"])
def test_edge_lists_and_square_tables_give_same_propensities(write_file: WriteFile, text: str) -> None:
    assert NetworkFileLoader().read_propensities(write_file(text), "ABC").tolist() == [[0, 1, 2], [1, 0, 3], [2, 3, 0]]


@pytest.mark.parametrize("kind", ["gml", "graphml"])
def test_reads_gml_and_graphml(tmp_path: Path, kind: str) -> None:
    graph = nx.Graph()
    for name, strength in (("France", 2), ("Japan", 3), ("Russia", 4)):
        graph.add_node(name, strength=strength)
    for a, b, sign in (("France", "Japan", 1), ("France", "Russia", -1), ("Japan", "Russia", -1)):
        graph.add_edge(a, b, sign=sign)
    path = tmp_path / f"net.{kind}"
    {"gml": nx.write_gml, "graphml": nx.write_graphml}[kind](graph, path)
    assert NetworkFileLoader().read_ties(path)[1].tolist() == TRIANGLE
    names, (strengths,) = NetworkFileLoader().read_actors(path, "strength")
    assert (names, strengths.tolist()) == (("France", "Japan", "Russia"), [2, 3, 4])
    path.write_text("graph [ node [ id", encoding="utf-8")
    with pytest.raises(InputError, match=kind):
        NetworkFileLoader().read_ties(path)


def test_merges_different_names_of_one_country(write_file: WriteFile) -> None:
    loader = NetworkFileLoader()
    names, signs = loader.read_ties(
        write_file("a,b,sign\nJapan,South Korea,+\nSouth\u00a0 Korea,China,-\nJPN,China,-\n")
    )
    assert (names, signs.tolist()) == (("China", "Japan", "South Korea"), [[0, -1, -1], [-1, 0, 1], [-1, 1, 0]])
    (note,) = loader.notes
    assert all(word in note for word in ("'Japan' (line 2)", "'JPN' (line 4)"))
    assert (
        NetworkFileLoader().read_ties(write_file("a,b\nROK,Japan\n"), ("Japan", "Korea, South"), signed=False)[1].sum()
        == 2
    )


ALLIANCES = """ccode1,state_name1,ccode2,state_name2,dyad_st_year,dyad_end_year,defense
2,United States of America,900,Australia,1951,,1
2,United States of America,305,Austria,1960,,0
710,China,731,North Korea,1961,,1
"""
CAPABILITIES = "stateabb,ccode,year,milex,cinc\n" + "".join(
    f"{state},{code},{year},1,{strength + year - 2015}\n"
    for state, code, strength in (("USA", 2, 5), ("AUS", 305, 1), ("AUL", 900, 2), ("CHN", 710, 6))
    for year in (2015, 2016)
)


def test_reads_correlates_of_war_tables(write_file: WriteFile) -> None:
    loader = NetworkFileLoader(2016)
    names, (strengths,) = loader.read_actors(write_file(CAPABILITIES), "strength")
    assert dict(zip(names, strengths, strict=True)) == {
        "United States of America": 6, "Austria": 2, "Australia": 3, "China": 7
    }  # fmt: skip
    _, allied = loader.read_ties(write_file(ALLIANCES), names, signed=False)
    assert (allied[0].tolist(), allied.sum()) == ([0, 0, 1, 0], 2)
    assert any("North Korea" in note for note in loader.notes)
    assert any("defense" in note for note in loader.notes)
    with pytest.raises(InputError, match="'China'; did you mean 'Chinna'"):
        NetworkFileLoader(2016).read_ties(write_file(ALLIANCES), ("United States", "Chinna"), signed=False)
    iso_allied = NetworkFileLoader(2016).read_ties(write_file("a,b\nAUS,USA\n", "own.csv"), names, signed=False)[1]
    assert iso_allied[0].tolist() == [0, 0, 1, 0]  # AUS is Australia in a table without COW codes
    for year, message in ((None, "2015 to 2016"), (2020, "2015 to 2016")):
        with pytest.raises(InputError, match=message):
            NetworkFileLoader(year).read_actors(write_file(CAPABILITIES), "strength")


def test_reads_atop_dyad_years(write_file: WriteFile) -> None:
    path = write_file(
        "dyad,mem1,mem2,year,atopally,defense\n2740,2,740,2017,1,1\n2740,2,740,2018,1,1\n2710,2,710,2018,0,0\n"
    )
    assert NetworkFileLoader(2018).read_ties(path)[0] == ("Japan", "United States of America")
    with pytest.raises(InputError, match="2017 to 2018"):
        NetworkFileLoader(2019).read_ties(path)
    loader = NetworkFileLoader(2019)  # The column may date each actor's latest observation.
    loader.read_actors(write_file("actor,strength,year\nJapan,1,2022\nChina,2,2023\n"), "strength")
    assert "'year' is not used" in loader.notes[0]


def test_skips_regions_titles_and_footnotes_in_world_bank_table(write_file: WriteFile) -> None:
    codes = [country.alpha_3 for country in pycountry.countries][:120]
    rows = [
        *(f"{code},{k + 1},{k}" for k, code in enumerate(codes)),
        "Yugoslavia,5,5",
        "USSR (former),7,7",
        "Kosovo,3,",
        "World,9000,9000",
    ]
    text = "Data Source,World Development Indicators\n\nCountry Name,2019,2020 [YR2020]\n" + "\n".join(rows)
    loader = NetworkFileLoader(2020)
    names, (strengths,) = loader.read_actors(write_file(text + "\n\nLast Updated: 2025\n"), "strength")
    assert names == (*codes, "Yugoslavia", "USSR (former)")
    assert strengths[3] == 3
    assert [word for word in ("World", "Kosovo") if any(word in note for note in loader.notes)] == ["World", "Kosovo"]
    with_group = write_file("actor,strength\nJapan,2\nChina,3\nNATO,5\n")
    assert NetworkFileLoader().read_actors(with_group, "strength")[0] == ("Japan", "China", "NATO")


def test_columns_option_selects_columns(write_file: WriteFile) -> None:
    path = write_file('exporter,importer,"trust, mean"\nUSA,JPN,0.5\n')
    loader = NetworkFileLoader.from_options(None, ["a=exporter,b=importer", "propensity=trust, mean"])
    assert loader.read_propensities(path, ("JPN", "USA"))[0, 1] == 0.5
    assert loader.collect_options()["columns"] == {"a": "exporter", "b": "importer", "propensity": "trust, mean"}
    with pytest.raises(InputError, match=r"exportr.*'exporter'"):
        NetworkFileLoader.from_options(None, ["a=exportr,b=importer,propensity=trust, mean"]).read_propensities(
            path, ("JPN", "USA")
        )
    for invalid in ("exporter", "begins=x", "a="):
        with pytest.raises(InputError, match="--columns"):
            NetworkFileLoader.from_options(None, [invalid])
    loader = NetworkFileLoader.from_options(None, ["strength=gdp"])
    loader.read_ties(write_file("a,b,sign\nA,B,+\n"))
    with pytest.raises(InputError, match=r"--columns.*gdp"):
        loader.collect_options()


def test_later_tie_wins_when_sign_changes_within_a_year(write_file: WriteFile) -> None:
    rows = ["Germany,Russia,+,1939,1941", "Germany,Russia,-,1941,1945"]
    for order in (rows, rows[::-1]):
        path = write_file("\n".join(["a,b,sign,begin,end", *order]))
        loader = NetworkFileLoader(1941)
        assert loader.read_ties(path)[1][0, 1] == -1
        assert "Germany and Russia" in loader.notes[0]
        assert NetworkFileLoader(1940).read_ties(path)[1][0, 1] == 1


def test_reads_friends_and_rivals_from_separate_files(write_file: WriteFile) -> None:
    friends = write_file("a,b,begin,end\nChina,Russia,1950,1979\nJapan,USA,1951,\n", "friends.csv")
    rivals = write_file("a,b,begin,end\nRussia,China,1960,1989\nUnited States,China,1949,1971\n", "rivals.csv")
    loader = NetworkFileLoader(1965)
    names, signs = loader.read_ties(friends, rivals=rivals)
    assert names == ("China", "Japan", "Russia", "USA")
    assert signs.tolist() == [[0, 0, -1, -1], [0, 0, 0, 1], [-1, 0, 0, 0], [-1, 1, 0, 0]]
    assert any("China and Russia" in note for note in loader.notes)
    assert NetworkFileLoader(1965).read_ties(None, rivals=rivals)[1].sum() == -4
    with pytest.raises(InputError, match=r"friends.csv.*sign.*--rivals"):
        NetworkFileLoader(1965).read_ties(friends)
    for text, message in (
        ("a,b\nJapan,USA\n", "opposite sign in line 2 of"),
        ("a,b\nNewland,A-B\nnew-land,A B\n", "A-B"),
    ):
        with pytest.raises(InputError, match=message):
            NetworkFileLoader().read_ties(
                write_file("a,b\nJapan,USA\nA-B,Newland\n", "one.csv"), rivals=write_file(text, "two.csv")
            )


def test_worth_can_differ_between_members(write_file: WriteFile) -> None:
    rows = ["A,B,0.9", "B,A,0.1", "A,C,2"]
    for order in (rows, rows[::-1]):
        worths = NetworkFileLoader().read_worths(write_file("\n".join(["a,b,worth", *order])), "ABC")
        assert worths.tolist() == [[0, 0.9, 2], [0.1, 0, 0], [2, 0, 0]]


def test_skips_total_row(write_file: WriteFile) -> None:
    loader = NetworkFileLoader()
    assert loader.read_actors(write_file("actor,strength\nA,10\nB,40.4\nTotal,50\n"), "strength")[0] == ("A", "B")
    assert "line 4" in loader.notes[0]


@pytest.mark.slow
def test_python_api_accepts_paths_as_strings(write_file: WriteFile) -> None:
    actors, alliances = write_file("actor,strength\nA,3\nB,1\nC,2\n", "actors.csv"), write_file("a,b,end\nA,B,2018\n")
    study = sim.ask("stability", actors=str(actors), alliances=str(alliances), year=2020, results=Path.cwd())
    assert "No alliance is in force in 2020" in (study.path / "summary.md").read_text(encoding="utf-8")
