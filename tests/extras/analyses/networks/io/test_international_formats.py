"""Tests of `NetworkFileLoader` with other languages, former states, and national formats of dates and numbers."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader

WriteFile = Callable[..., Path]


EUROSTAT = (
    "freq,unit,geo\\TIME_PERIOD\t2021 \t2022 \n"
    "A,EUR,DE\t4.5 \t5 p\nA,EUR,EL\t1 b\t1.5 \nA,EUR,UK\t: \t: c\nA,EUR,EA20\t9\t9\n"
)


@pytest.mark.parametrize(
    ("text", "strengths"),
    [
        ("Pays;Année;Dépenses (M$)\nRussie;2022;1 086,5\nChine;2022;2 291\nMonde;2022;9 000\n", [1086.5, 2291]),
        ("País;Año;Gasto\nRusia;2022;86,5\nCorea del Sur;2022;46\nJapón;2022;n.d.\nMundo;2022;900\n", [86.5, 46]),
        ("国名,年度,軍事費\nロシア,2022,86\nアメリカ,2022,876\n世界計,2022,900\n", [86, 876]),
        ('name,value,ranking\nChina,"$267,000",2\nRussia,"$831,000",1\nJapan,"$57,000",3\n', [267e3, 831e3, 57e3]),
        ("Country,Budget\nJapan,$56.5 billion[a]\nTaiwan,$900 million\n", [56.5e9, 9e8]),
        ("Area Code (M49),Value\n'392,47\n'410,43\n", [47, 43]),
        ("Country,2021,2022\nJapan,1,2\nChina,3,4\nSource: a yearbook\nNotes: in constant prices,,\n", [2, 4]),
        (EUROSTAT, [5, 1.5]),
        (",2021,2022,Total\nJapan,1,2,3\nTaiwan,3,4,7\nTotal,4,6,10\n", [2, 4]),  # SIPRI arms transfers
    ],
)  # fmt: skip
def test_reads_strengths(write_file: WriteFile, text: str, strengths: list[float]) -> None:
    assert NetworkFileLoader(2022).read_actors(write_file(text), "strength")[1][0].tolist() == strengths


def test_adjacent_code_resolves_ambiguous_name(write_file: WriteFile) -> None:
    path = write_file("ISO,Country,GDP\nJPN,Japan,5\nPRK,Korea,1\nCOD,Congo,2\n")
    assert NetworkFileLoader().read_actors(path, "strength")[0] == (
        "Japan",
        "North Korea",
        "Congo, The Democratic Republic of the",
    )


@pytest.mark.parametrize(
    "text",
    [
        # Trade statistics, in which not all codes are country codes.
        "Flow Code,Reporter Code,Reporter,Partner Code,Partner,Value\n2,842,USA,392,Japan,7\n2,842,USA,0,World,9\n",
        "Domain Code,Reporter Countries,Partner Countries,Value\nTM,United States of America,Japan,7\n",
        ",Japan,Korea,USA\nJapan,,1,2\nKorea,3,,4\nUSA,7,5,\n",
        "Country,Counterpart,Unit Code,2021,2022\nUnited States,Japan,4,6,7\nUnited States,Areas nes,4,1,2\n",
    ],
)
def test_reads_worths(write_file: WriteFile, text: str) -> None:
    assert NetworkFileLoader(2022).read_worths(write_file(text), ("Japan", "USA", "South Korea"))[1, 0] == 7


def test_keeps_actors_whose_names_resemble_regions(write_file: WriteFile) -> None:
    path = write_file("actor,strength\nUnion,9\nConfederate States,4\nBritain,7\n")
    assert len(NetworkFileLoader().read_actors(path, "strength")[0]) == 3


def test_four_digit_identifiers_are_not_years(write_file: WriteFile) -> None:
    path = write_file("source,target,distance\n1801,1802,1500\n1801,1803,1200\n")
    assert NetworkFileLoader(2020).read_ties(path, signed=False)[1].sum() == 4


# Former states


MEMBERS = """treaty,ccode,state_name,mem_st_year,mem_end_year,defense
1,2,United States of America,1949,,1
1,260,German Federal Republic,1955,1990,1
1,255,Germany,1990,,1
2,365,Russia,1955,1991,1
2,265,German Democratic Republic,1955,1990,1
3,2,United States of America,1972,,0
3,365,Russia,1972,,0
"""


@pytest.mark.parametrize("names", [("USA", "West Germany", "USSR", "GDR"), ("USA", "Germany", "Soviet Union", "DDR")])
def test_recognises_aliases_of_former_states(write_file: WriteFile, names: tuple[str, ...]) -> None:
    signs = NetworkFileLoader(1985).read_ties(write_file(MEMBERS), names, signed=False)[1]
    assert signs.tolist() == [[0, 1, 0, 0], [1, 0, 0, 0], [0, 0, 0, 1], [0, 0, 1, 0]]


def test_former_state_matches_its_successor(write_file: WriteFile) -> None:
    path = write_file("ccode1,ccode2,year\n345,365,2012\n344,365,2012\n")
    loader = NetworkFileLoader(2012)
    assert loader.read_ties(path, ("Serbia", "Russia"), signed=False)[1][0, 1] == 1
    assert any("Yugoslavia" in line and "Serbia" in line for line in loader.collect_notes())


# Dates


@pytest.mark.parametrize(
    "text",
    [
        "signed,terminated\nUSA,Japan,1951-09-08,\nUSA,Taiwan,1954-12-02,1980-01-01\n",
        "begin,end\nUSA,Japan,195109,ongoing\nUSA,Taiwan,195412,198001\n",
        "years\nUSA,Japan,1951-\nUSA,Taiwan,1954\N{EN DASH}1980\n",
        "from,to\nUSA,Japan,1951,\nUSA,Taiwan,1954,1980\n",
        "year signed,year ended\nUSA,Japan,1951,\nUSA,Taiwan,1954,1980\n",
    ],
)
def test_detects_date_columns_from_values(write_file: WriteFile, text: str) -> None:
    path = write_file(f"country1,country2,{text}")
    ties = [
        NetworkFileLoader(year).read_ties(path, ("USA", "Japan", "Taiwan"), signed=False)[1][0].tolist()
        for year in (1953, 1970, 1985)
    ]
    assert ties == [[0, 1, 0], [0, 1, 1], [0, 1, 0]]


def test_reports_year_that_no_table_covers(write_file: WriteFile) -> None:
    loader = NetworkFileLoader(1985)
    loader.read_ties(write_file("a,b\nUSA,Japan\n"), ("USA", "Japan"), signed=False)
    assert any("--year 1985" in line for line in loader.collect_notes())
    with pytest.raises(InputError, match="2021 to 2022, not 1985"):
        loader.read_actors(write_file("Country,2021,2022\nJapan,1,2\nChina,3,4\n"), "strength")


@pytest.mark.parametrize("words", [("yes", "no"), ("TRUE", "FALSE"), ("1", "0")])
def test_treaty_without_defence_commitment_is_not_an_alliance(write_file: WriteFile, words: tuple[str, str]) -> None:
    path = write_file(f"a,b,defense\nUSA,Japan,{words[0]}\nChina,Taiwan,{words[1]}\n")
    assert NetworkFileLoader().read_ties(path, ("USA", "Japan", "China", "Taiwan"), signed=False)[1].sum() == 2


# Table layouts


def test_opposite_sides_of_a_dispute_are_rivals(write_file: WriteFile) -> None:
    rows = "1,PRK,731,2012,2012,1\n1,ROK,732,2012,2012,0\n1,USA,2,2012,2012,0\n"
    path = write_file(f"dispnum,stabb,ccode,styear,endyear,sidea\n{rows}")
    names, signs = NetworkFileLoader(2012).read_ties(None, rivals=path)
    assert (names, signs[0].tolist(), signs.sum()) == (
        ("PRK", "ROK", "USA"),
        [0, -1, -1],
        -4,
    )


@pytest.mark.parametrize(
    "text",
    [
        "V1,V2,V3\nJapan,USA,1\nJapan,China,-1\n",
        "x,y,relation\nJapan,USA,ally\nJapan,China,rival\n",
        ",China,Japan,USA,Total\nChina,0,-1,0,-1\nJapan,-1,0,1,0\nUSA,0,1,0,1\nTotal,-1,0,1,0\n",
    ],
)
def test_detects_signs(write_file: WriteFile, text: str) -> None:
    names, signs = NetworkFileLoader().read_ties(write_file(text))
    assert (names, signs.tolist()) == (("China", "Japan", "USA"), [[0, -1, 0], [-1, 0, 1], [0, 1, 0]])


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("United States,Japan,1\nUnited States,China,-1\n", "first line"),
        ("Country,Ideal point\nJapan,0.9\nChina,-0.9\n", "two countries, but only 'Country'"),
        ('[{"a": "USA", "b": "Japan"}]', "JSON"),
    ],
)
def test_explains_why_file_is_not_a_table_of_ties(write_file: WriteFile, text: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        NetworkFileLoader().read_ties(write_file(text))


def test_actor_without_propensities_is_reported_once(write_file: WriteFile) -> None:
    path = write_file("a,b,agree\nUSA,Japan,0.6\nUSA,China,0.2\nJapan,China,0.4\n")
    with pytest.raises(InputError) as info:
        NetworkFileLoader().read_propensities(path, ("USA", "Japan", "China", "Taiwan"))
    assert [problem.sentence.split()[0] for problem in info.value.problems] == ["Taiwan"]
