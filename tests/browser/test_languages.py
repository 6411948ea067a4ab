"""The explorer in Japanese, Korean and Chinese, and in languages that users add."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from explorer_browser import evaluate, load_explorer

import sim
from sim.extras.web.endpoint import answer_explorer_request
from sim.scenario.files.catalogue import list_scenarios

pytestmark = pytest.mark.browser

OpenPage = Callable[..., Any]

FIND_UNTRANSLATED = """arg.flatMap(function untranslated(phrase) {
  const { template, args = {} } = toMessage(phrase);
  const hasWords = /[a-z]/i.test(template.replace(/\\{\\w+\\}/g, ""));
  const missing = hasWords && lookUp(template) === undefined ? [template] : [];
  return [...missing, ...Object.values(args).flatMap(untranslated)];
})"""

SHOWN_TEXTS = """[...document.querySelectorAll("main *:not(code, #language *, #data-notice p)")].flatMap((node) => [
  ...[...node.childNodes].filter((child) => child instanceof Text).map((child) => child.data),
  ...["aria-label", "label", "placeholder"].map((name) => node.getAttribute(name) ?? ""),
])"""

PROPER_NAMES = r"pactsim [\w.+]+(?: \(.*?\))?|(?<![A-Za-z])[0-9a-f]{6,}(?![A-Za-z])|[A-Z][^。]*, \d{4}"
"""Text that is never translated: the version, fingerprints, and publishers with their years."""


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return the URL of an explorer in a local file."""
    study = sim.compare("status_quo", "asian_nato", replicates=60)
    return sim.explore(study, tmp_path_factory.mktemp("page") / "page.html").as_uri()


def iterate_scenario_messages() -> Iterator[Any]:
    """Yield every message that the model produces for the built-in scenarios."""
    for entry in list_scenarios():
        response = answer_explorer_request({"scenario": entry.name, "worlds": 40})
        if "problems" in response:  # The scenario is about other years or powers.
            continue
        _, scenario = response["scenarios"]
        overview = response["overview"]
        yield from (*response["say"]["lines"], *overview["columns"], *overview["labels"], *overview["notes"])
        yield from (scenario["question"], scenario["label"], scenario["sentence"])
        yield from (text for _, text in scenario["events"])


def find_english_texts(page: Any, language: str) -> list[str]:
    """Return the texts on a page with a Latin word that none of the language's translations contains."""
    languages = evaluate(page, "data.languages")
    column = list(languages["names"]).index(language)
    translations = " ".join(row[column] for row in languages["words"].values())
    allowed = set(re.findall(r"[A-Za-z]+", re.sub(r"\{.*?\}", "", translations)))
    texts = [re.sub(PROPER_NAMES, "", text) for text in page.evaluate(SHOWN_TEXTS)]
    return [text for text in texts if not set(re.findall(r"[A-Za-z]+", text)) <= allowed]


def test_every_message_of_every_scenario_has_a_translation(url: str, page: OpenPage) -> None:
    explorer = load_explorer(page(locale="ja-JP"), url)
    messages = list(iterate_scenario_messages())
    assert len(messages) > 300
    assert evaluate(explorer, FIND_UNTRANSLATED, messages) == []


@pytest.mark.smoke
@pytest.mark.parametrize(("locale", "play"), [("ja-JP", "再生"), ("ko-KR", "재생"), ("zh-CN", "播放")])
def test_page_follows_the_browser_language(url: str, page: OpenPage, locale: str, play: str) -> None:
    explorer = load_explorer(page(locale=locale), url)
    language = locale[:2]
    assert explorer.locator("html").get_attribute("lang") == language
    assert explorer.locator("#play").text_content() == play
    assert explorer.locator(".headline b").text_content() != ""
    assert find_english_texts(explorer, language) == []

    explorer.locator("#follow").click()
    explorer.locator("#more-controls > summary").click()
    for tab in range(4):
        explorer.locator(f"#tabs [value='{tab}']").check()
        assert find_english_texts(explorer, language) == []
    explorer.get_by_role("searchbox").fill("e")
    assert find_english_texts(explorer, language) == []

    explorer.locator("#language").select_option("en")
    assert explorer.locator("#play").text_content() == "Play"
    explorer.wait_for_function("location.hash.includes('language=en')")


def test_menus_of_policy_fields_are_translated(page: OpenPage, tmp_path: Path) -> None:
    scenario = tmp_path / "own.yaml"
    scenario.write_text(
        "extends: asian_nato\npolicies: [{type: administration, start: 2029, holder: america_first}]\n",
        encoding="utf-8",
    )
    study = sim.compare("status_quo", scenario, replicates=20)
    explorer = load_explorer(page(locale="ja-JP"), sim.explore(study, tmp_path / "page.html").as_uri())
    explorer.locator("#more-controls > summary").click()
    explorer.locator("#tabs [value='3']").check()
    assert explorer.locator("#controls option[value='veto']").text_content() == "全会一致"
    assert explorer.locator("#controls option[value='america_first']").first.text_content() == "米国第一"


def test_korean_particles_agree_with_the_preceding_sound(url: str, page: OpenPage) -> None:
    explorer = load_explorer(page(), url)
    expected = {
        "일본은(는)": "일본은",
        "호주은(는)": "호주는",
        "서울(으)로": "서울로",
        "중국(으)로": "중국으로",
        "3이(가)": "3이",
        "2이(가)": "2가",
        "20%(으)로": "20%로",
        "압박(지금 대비)을(를)": "압박(지금 대비)을",
        "'대만'을(를)": "'대만'을",
    }
    assert evaluate(explorer, "arg.map(resolveParticles)", list(expected)) == list(expected.values())


def test_custom_language_is_kept_in_links_and_leaves_user_text_alone(page: OpenPage, tmp_path: Path) -> None:
    words = tmp_path / "mots.csv"
    words.write_text(
        "en,fr\nEnglish,Français\nPlay,Lire\n{#number} crises in all,{#number*10} crises en dix mondes\n",
        encoding="utf-8",
    )
    scenario = tmp_path / "own.yaml"
    scenario.write_text(
        "extends: status_quo\nlabel: Ça & <b>là</b>\npolicies: [{type: tariff, start: 2027, change: 5}]\n",
        encoding="utf-8",
    )
    study = sim.compare("status_quo", scenario, replicates=20)
    url = sim.explore(study, tmp_path / "page.html", words=words).as_uri()

    explorer = load_explorer(page(), f"{url}#language=fr")
    assert explorer.locator("#play").text_content() == "Lire"
    assert re.fullmatch(r"\d+ crises en dix mondes", explorer.locator("#crises").text_content())
    assert explorer.locator("#with").text_content() == "Ça & <b>là</b>"
    assert explorer.locator("#follow").text_content() == "Follow one run"  # The file has no row for this.
    assert "language=fr" in evaluate(explorer, "formatFragment()")
