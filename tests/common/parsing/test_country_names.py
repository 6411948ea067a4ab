"""Country names in common spellings and languages are converted to codes."""

import pytest

from sim.common.parsing.country_names import (
    find_country_codes,
    find_unique_country_code,
    normalize_unicode_and_spaces,
    to_country_code,
)


@pytest.mark.parametrize(
    ("written", "code"),
    [
        ("Japan", "JPN"), ("jp", "JPN"), ("JPN", "JPN"), ("日本", "JPN"), ("Japon", "JPN"),
        ("South Korea", "KOR"), ("ROK", "KOR"), ("Korea, Republic of", "KOR"), ("Republic of Korea", "KOR"),
        ("한국", "KOR"), ("대한민국", "KOR"), ("Korea, Rep.", "KOR"), ("South\N{NO-BREAK SPACE}Korea ", "KOR"),
        ("Viet Nam", "VNM"), ("Vietnam", "VNM"), ("Việt Nam", "VNM"), ("Lao PDR", "LAO"), ("Burma", "MMR"),
        ("中国", "CHN"), ("PRC", "CHN"), ("Taiwan", "TWN"), ("UK", "GBR"), ("Türkiye", "TUR"), ("Russia", "RUS"),
        ("Cote d'Ivoire", "CIV"), ("Democratic Republic of the Congo", "COD"), ("West Bank and Gaza", "PSE"),
        ("Burma/Myanmar", "MMR"), ("Türkiye (Turkey)", "TUR"), ("Korea (ROK)", "KOR"), ("Zaire", "COD"), ("EL", "GRC"),
        ("Russie", "RUS"), ("ロシア", "RUS"), ("Etats-Unis", "USA"), ("Kosovo*", "XKX"), ("Japan [a]", "JPN"),
    ],
)  # fmt: skip
def test_one_country_has_many_names(written: str, code: str) -> None:
    assert find_unique_country_code(written) == code


@pytest.mark.parametrize("written", ["", " ", "410", "Total", "Jpan", "Asia", "+", "Serbia/Montenegro", "*"])
def test_other_text_has_no_country_code(written: str) -> None:
    assert find_unique_country_code(written) is None


def test_ambiguous_name_is_resolved_in_scenarios_but_not_in_tables() -> None:
    assert find_country_codes("Korea") == ("KOR", "PRK")
    assert find_unique_country_code("Korea") is None
    assert to_country_code("Korea") == to_country_code("ROK") == "KOR"
    assert to_country_code("Atlantis") == "Atlantis"


def test_whitespace_and_unicode_forms_are_normalized() -> None:
    assert normalize_unicode_and_spaces("  South\N{NO-BREAK SPACE} Korea\t") == "South Korea"
    assert normalize_unicode_and_spaces("Cafe\N{COMBINING ACUTE ACCENT}") == "Café"


@pytest.mark.parametrize("word", ["end", "End", "END", "chip"])
def test_english_word_is_not_a_country(word):
    assert find_country_codes(word) == ()
