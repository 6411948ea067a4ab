"""Tests of `NetworkFileLoader` with small tables in the formats of published data sets."""

from __future__ import annotations

import gzip
import io
import zipfile
from collections.abc import Callable
from pathlib import Path

import pandas as pd
import pytest
import xlsxwriter

from sim.common.parsing.country_names import find_unique_country_code
from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader

WriteFile = Callable[..., Path]
ACTORS = ("United States", "Japan", "South Korea", "Philippines", "China")


def read_allied_pairs(loader: NetworkFileLoader, path: Path, names: tuple[str, ...] = ACTORS) -> set[tuple[str, str]]:
    signs = loader.read_ties(path, names, signed=False)[1]
    return {(names[i], names[j]) for i in range(len(names)) for j in range(i) if signs[i, j]}


# Selecting actors


def test_skips_regions_subheadings_and_missing_values_in_small_table(write_file: WriteFile) -> None:
    rows = "East Asia,,,\nJapan,a,4,5\nTaiwan,,...,...\nChina,,30,31\nEuropean Union,,90,91\nWorld,,200,220\n"
    text = f"Country,Notes,2022,2023\n{rows}"
    loader = NetworkFileLoader(2023)
    names, (strengths,) = loader.read_actors(write_file(text), "strength")
    assert dict(zip(names, strengths.tolist(), strict=True)) == {"Japan": 5, "China": 31}
    assert "European Union" in " ".join(loader.collect_notes())
    assert any("missing values" in line and "Taiwan" in line for line in loader.collect_notes())
    without_aggregates = "actor,strength\nUnited States,9\nEuropean Union,7\nRussia,3\n"
    assert NetworkFileLoader().read_actors(write_file(without_aggregates), "strength")[0] == (
        "United States",
        "European Union",
        "Russia",
    )


@pytest.mark.parametrize("marker", ["-9", "..", "...", "xxx", "NA", "", "\N{HORIZONTAL ELLIPSIS}", "-9.0", ". ."])
def test_skips_actor_with_missing_value(write_file: WriteFile, marker: str) -> None:
    path = write_file(f"stateabb,ccode,year,milex\nUSA,2,2017,60\nPRK,731,2017,{marker}\nAUL,900,2017,3\n")
    names, (strengths,) = NetworkFileLoader(2017, {"strength": "milex"}).read_actors(path, "strength")
    assert (names, strengths.tolist()) == (("United States of America", "Australia"), [60, 3])


def test_skips_combination_of_listed_countries(write_file: WriteFile) -> None:
    path = write_file("Area,Value\nBelgium,3\nLuxembourg,1\nBelgium-Luxembourg,4\nBosnia and Herzegovina,2\n")
    assert NetworkFileLoader().read_actors(path, "strength")[0] == ("Belgium", "Luxembourg", "Bosnia and Herzegovina")


def test_rejects_duplicate_country(write_file: WriteFile) -> None:
    path = write_file('Area,Year,Value\nChina,2022,330\n"China, mainland",2022,300\nJapan,2022,46\n')
    with pytest.raises(InputError, match=r"China, mainland.*already appears in line 2"):
        NetworkFileLoader().read_actors(path, "strength")


# Codes and names


def test_detects_letter_code_system_from_values(write_file: WriteFile) -> None:
    rows = "x,y\nUSA,AUL\nAUS,PHI\n"  # In the Correlates of War, AUS is Austria.
    names = ("United States", "Australia", "Austria", "Philippines")
    named = NetworkFileLoader(columns={"a": "x", "b": "y"})
    assert read_allied_pairs(named, write_file(rows), names) == {
        ("Australia", "United States"),
        ("Philippines", "Austria"),
    }
    assert read_allied_pairs(NetworkFileLoader(), write_file(rows), names) == {
        ("Australia", "United States"),
        ("Philippines", "Austria"),
    }
    iso = "x,y\nUSA,AUS\nPHL,USA\n"
    assert read_allied_pairs(NetworkFileLoader(), write_file(iso), names) == {
        ("Australia", "United States"),
        ("Philippines", "United States"),
    }
    with_context = "disno,x,name x,y,name y\n1,USA,United States,AUS,Austria\n2,CHN,China,JPN,Japan\n"
    loader = NetworkFileLoader(columns={"a": "x", "b": "y"})
    assert read_allied_pairs(loader, write_file(with_context), names) == {("Austria", "United States")}
    assert "Correlates of War letter codes" in loader.collect_notes()[0]


def test_detects_numeric_code_system_from_values(write_file: WriteFile) -> None:
    cow = "atopid,stateA,stateB,year,defense\n1,2,740,2017,1\n1,740,2,2017,1\n2,2,840,2017,1\n3,710,731,2017,0\n"
    assert read_allied_pairs(NetworkFileLoader(2017), write_file(cow)) == {
        ("Japan", "United States"),
        ("Philippines", "United States"),
    }
    comtrade = "refYear,reporterCode,partnerCode,primaryValue\n2023,842,392,76\n2023,842,608,9\n2023,842,0,2000\n"
    worths = NetworkFileLoader().read_worths(write_file(comtrade), ACTORS)
    assert (worths[0, 1], worths[0, 3], worths.sum()) == (76, 9, 170)


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Rep. of Korea", "KOR"), ("Dem. People's Rep. of Korea", "PRK"), ("Korea, Rep.", "KOR"),
        ("Korea, Republic of", "KOR"), ("Korea, Democratic People's Rep. of", "PRK"), ("China, P.R.: Mainland", "CHN"),
        ("China, Taiwan Province of", "TWN"), ("Lao People's Dem. Rep.", "LAO"), ("Congo, Dem. Rep. of the", "COD"),
        ("Congo, Rep. of", "COG"), ("Slovak Rep.", "SVK"), ("United Rep. of Tanzania", "TZA"), ("Solomon Isds", "SLB"),
        ("Netherlands (Kingdom of the)", "NLD"), ("Ethiopia, The Federal Dem. Rep. of", "ETH"), ("Korea", None),
        ("Republic of Nowhere", None), ("Congo", None),
    ],
)  # fmt: skip
def test_recognises_publishers_country_names(text: str, code: str | None) -> None:
    assert find_unique_country_code(text) == code


def test_resolves_korea_from_table_and_actors(write_file: WriteFile) -> None:
    path = write_file("source,target\nUnited States,Korea\n")
    loader = NetworkFileLoader()
    assert read_allied_pairs(loader, path) == {("South Korea", "United States")}
    assert "South Korea" in loader.collect_notes()[0]
    both = (*ACTORS, "North Korea")
    with pytest.raises(InputError, match=r"table\.csv:2:\d+: target: .*--name"):
        NetworkFileLoader().read_ties(path, both, signed=False)
    assert read_allied_pairs(NetworkFileLoader(aliases={"Korea": "PRK"}), path, both) == {
        ("North Korea", "United States")
    }
    oecd = write_file("Country,Value\nJapan,50\nKorea,48\nOECD - Total,900\n")
    assert NetworkFileLoader().read_actors(oecd, "strength")[0] == ("Japan", "South Korea")
    with_context = write_file("source,target\nUnited States,Korea\nChina,DPRK\n")
    assert read_allied_pairs(NetworkFileLoader(), with_context, both) == {
        ("South Korea", "United States"),
        ("North Korea", "China"),
    }


# Years and dates


def test_year_column_filters_ties(write_file: WriteFile) -> None:
    path = write_file("state_name1,state_name2,year,hihost\nChina,Philippines,1995,3\nChina,Japan,2012,3\n")
    loader = NetworkFileLoader(1995)
    assert loader.read_ties(None, ACTORS, rivals=path)[1].sum() == -2
    assert "1995 of the years 1995 to 2012" in loader.collect_notes()[-1]
    with pytest.raises(InputError, match="1995 to 2012"):
        NetworkFileLoader().read_ties(None, ACTORS, rivals=path)


@pytest.mark.parametrize("day", ["09/08/1951", "8.9.1951", "1951-09-08", "8 September 1951", "1951", "1951.0"])
def test_reads_year_from_date(write_file: WriteFile, day: str) -> None:
    path = write_file(f"a,b,begin,end\nUnited States,Japan,{day},\n")
    assert [len(read_allied_pairs(NetworkFileLoader(year), path)) for year in (1950, 1951, 1990)] == [0, 1, 1]


def test_rejects_two_digit_year(write_file: WriteFile) -> None:
    with pytest.raises(InputError, match=r"table\.csv:2:\d+: begin: '9/8/51' has no four-digit year"):
        NetworkFileLoader(1975).read_ties(write_file("a,b,begin\nUnited States,Japan,9/8/51\n"), ACTORS, signed=False)


# Table layouts


def test_treaty_members_are_allied_while_memberships_overlap(write_file: WriteFile) -> None:
    rows = "2240,2,United States of America,1954,1977\n2240,840,Philippines,1954,1977\n2240,740,Japan,1970,1977\n"
    path = write_file(
        f"version4id,ccode,state_name,mem_st_year,mem_end_year\n{rows}9,710,China,1950,1980\n9,2,USA,1950,1952\n"
    )
    assert read_allied_pairs(NetworkFileLoader(1965), path) == {("Philippines", "United States")}
    assert len(read_allied_pairs(NetworkFileLoader(1975), path)) == 3
    assert read_allied_pairs(NetworkFileLoader(1951), path) == {("China", "United States")}


def test_distances_are_negated(write_file: WriteFile) -> None:
    path = write_file("ccode1,ccode2,agree,IdealPointDistance\n2,710,0.2,3.4\n2,740,0.6,1.5\n710,740,0.5,1.9\n")
    actors = ("United States", "China", "Japan")
    propensities = NetworkFileLoader(columns={"distance": "IdealPointDistance"}).read_propensities(path, actors, 1.7)
    assert propensities[0].tolist() == pytest.approx([0, -1.7, 0.2])
    misread = NetworkFileLoader(columns={"propensity": "IdealPointDistance"})
    assert misread.read_propensities(path, actors, 1.7)[0, 1] == pytest.approx(1.7)
    assert any("--columns distance=IdealPointDistance" in line for line in misread.collect_notes())


def test_ignores_zero_triangle_of_square_table(write_file: WriteFile) -> None:
    path = write_file(",USA,CHN,JPN\nUSA,0,0,0\nCHN,-0.5,0,0\nJPN,0.6,0,0\n")
    assert NetworkFileLoader().read_propensities(path, ("USA", "CHN", "JPN")).tolist() == [
        [0, -0.5, 0.6],
        [-0.5, 0, 0],
        [0.6, 0, 0],
    ]


def test_row_filter_resolves_repeated_pairs(write_file: WriteFile) -> None:
    path = write_file("reporterISO,flowCode,partnerISO,primaryValue\nUSA,X,JPN,76\nUSA,M,JPN,151\n")
    with pytest.raises(InputError, match=r"--rows flowCode=X"):
        NetworkFileLoader().read_worths(path, ACTORS)
    assert NetworkFileLoader(row_filters={"flowCode": "M"}).read_worths(path, ACTORS)[0, 1] == 151
    with pytest.raises(InputError, match="'Z'"):
        NetworkFileLoader(row_filters={"flowCode": "Z"}).read_worths(path, ACTORS)


def test_several_numeric_columns_require_columns_option(write_file: WriteFile) -> None:
    path = write_file("Entity,Year,Spending,Soldiers\nJapan,2023,50,247\nChina,2023,296,2035\n")
    with pytest.raises(InputError, match=r"'Spending', 'Soldiers'.*--columns strength="):
        NetworkFileLoader().read_actors(path, "strength")


# File formats


CAPABILITIES = "stateabb,ccode,year,cinc\nUSA,2,2017,0.14\nCHN,710,2017,0.23\nAUL,900,2017,0.01\n"


def make_zip(*names: str) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name in names:
            archive.writestr(name, CAPABILITIES)
    return content.getvalue()


def test_reads_archives_and_stata_files(write_file: WriteFile, tmp_path: Path) -> None:
    plain = NetworkFileLoader(2017).read_actors(write_file(CAPABILITIES), "strength")[0]
    assert (
        NetworkFileLoader(2017).read_actors(
            write_file(make_zip("NMC.csv", "readme.pdf", "__MACOSX/._NMC.csv"), "n.zip"), "strength"
        )[0]
        == plain
    )
    pd.read_csv(io.StringIO(CAPABILITIES)).to_stata(tmp_path / "n.dta", write_index=False)
    assert NetworkFileLoader(2017).read_actors(tmp_path / "n.dta", "strength")[0] == plain
    assert (
        NetworkFileLoader(2017).read_actors(write_file(gzip.compress(CAPABILITIES.encode()), "n.csv.gz"), "strength")[0]
        == plain
    )
    for content, message in (
        (b"$FL2...", "SPSS"),
        (make_zip("a.csv", "b.csv"), r"a\.csv, b\.csv"),
        (make_zip("xl/workbook.xml"), "workbook that cannot be read"),
    ):
        with pytest.raises(InputError, match=message):
            NetworkFileLoader(2017).read_actors(write_file(content, "n.zip"), "strength")


def write_workbook(path: Path, **sheets: list[list[object]]) -> Path:
    with xlsxwriter.Workbook(path) as book:
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
    return path


def test_reads_workbook_only_if_it_has_one_table(write_file: WriteFile, tmp_path: Path) -> None:
    rows = [["SIPRI, July 2024"], [], ["Country", 2016, 2017], ["China", "...", 296.0], ["Japan", 46, 45.5]]
    lines = "\n".join(",".join(map(str, row)) for row in rows)
    single_table = write_workbook(tmp_path / "one.xlsx", Notes=[["Constant dollars"], ["July"]], Spending=rows)
    assert (
        NetworkFileLoader(2017).read_actors(single_table, "strength")[0]
        == NetworkFileLoader(2017).read_actors(write_file(lines), "strength")[0]
    )
    with pytest.raises(InputError, match=r"several tables \(Spending, Share\)"):
        NetworkFileLoader(2017).read_actors(
            write_workbook(tmp_path / "two.xlsx", Spending=rows, Share=rows), "strength"
        )


GEXF = """<?xml version="1.0" encoding="UTF-8"?><gexf xmlns="http://www.gexf.net/1.2draft" version="1.2"><graph>
<nodes><node id="0" label="Japan"/><node id="1" label="China"/></nodes>
<edges><edge id="0" source="0" target="1" weight="-1"/></edges></graph></gexf>"""
GML_WITH_REPEATED_EDGE = (
    'graph [ node [ id 1 label "Japan" ] node [ id 2 label "China" ]\n'
    + "edge [ source 1 target 2 weight -1 ]\n" * 2
    + "]"
)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("g.gexf", GEXF),
        ("g.gml", GML_WITH_REPEATED_EDGE),
        ("g.net", '*Vertices 2\n1 "Japan"\n2 "China"\n*Edges\n1 2 -1\n'),
    ],
)
def test_reads_gexf_pajek_and_repeated_gml_edges(write_file: WriteFile, name: str, text: str) -> None:
    names, signs = NetworkFileLoader().read_ties(write_file(text, name))
    assert (names, signs.tolist()) == (("China", "Japan"), [[0, -1], [-1, 0]])


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_gml_with_non_ascii_labels(write_file: WriteFile, encoding: str) -> None:
    gml = 'graph [ node [ id 0 label "Türkiye" ] node [ id 1 label "Japan" ] edge [ source 0 target 1 sign 1 ] ]'
    assert NetworkFileLoader().read_ties(write_file(gml.encode(encoding), "net.gml"))[0] == ("Japan", "Türkiye")


@pytest.mark.parametrize(
    ("name", "text", "place"),
    [("net.gml", 'graph [\nnode [ id 0 label "日本" ] ]', "2:20"), ("net.net", '*Vertices 1\n1 "日本"\n', "2:4")],
)
def test_graph_file_in_a_code_page_is_refused(write_file: WriteFile, name: str, text: str, place: str) -> None:
    with pytest.raises(InputError, match=f"{name}:{place}: is not valid UTF-8 text; save it as UTF-8"):
        NetworkFileLoader().read_ties(write_file(text.encode("cp932"), name))


def write_weights(write_file: WriteFile, header: str, weights: str) -> Path:
    pairs = ("USA,JPN", "USA,PHL", "JPN,PHL", "CHN,USA", "CHN,JPN", "CHN,PHL")
    return write_file("\n".join([header, *map(",".join, zip(pairs, weights.split(), strict=True))]))


@pytest.mark.parametrize(
    ("header", "weights", "rivalries"),
    [
        ("a,b,weight", "9 7 2 -7 -6 -9", 3),
        ("a,b,weight", "9 7 2 - - -", 3),
        ("a,b,weight", "1 1 0.5 -1 -8 -9", 1),
        ("stateabb1,stateabb2,weight", "9 7 2 -7 -8 -9", 0),
    ],
)
def test_codes_for_missing_weights(write_file: WriteFile, header: str, weights: str, rivalries: int) -> None:
    _, signs = NetworkFileLoader().read_ties(write_weights(write_file, header, weights))
    assert (signs < 0).sum() == 2 * rivalries


def test_weight_that_may_be_a_code_is_refused(write_file: WriteFile) -> None:
    path = write_weights(write_file, "a,b,weight", "9 7 2 -7 -8 -9")
    with pytest.raises(InputError, match=r"'-7' may be a code.* n/a .* -7\.001"):
        NetworkFileLoader().read_ties(path)
    with pytest.raises(InputError, match="'-7' may be a code"):
        NetworkFileLoader().read_worths(path, ACTORS)
