"""The page's split of an effect equals that of `explain`, and can be translated and abandoned."""

import re
from unittest.mock import Mock

import numpy as np
import pytest
from page_texts import collect_split_phrases

import sim
from sim.common.utils import resumable
from sim.extras.web import endpoint, live_runs, live_split
from sim.extras.web.explorer.translations import iter_translatable_texts, load_translations, normalize_translation_key
from sim.model.batch_model import BatchModel
from sim.output.explain.effect_parts import EffectPage

pytestmark = pytest.mark.slow

SHORT = {"horizon": {"end": 2031}}
TARIFF = {"type": "tariff", "start": 2027, "rate": 25}
MINE = {"extends": "status_quo", "countries": {"JPN": {"hub_trust": 0.3}}, "policies": [TARIFF], **SHORT}
REQUEST = {"scenario": MINE, "against": {"extends": "status_quo", **SHORT}, "worlds": 40, "split": "JPN"}


@pytest.fixture
def ask(monkeypatch):
    """Return a function that answers a variant of the request, with messages that compare as text."""
    monkeypatch.setattr(endpoint, "encode_messages_for_translation", lambda data: data)
    return lambda **keys: endpoint.answer_explorer_request(REQUEST | keys)


def list_untranslated(texts):
    known = set(map(normalize_translation_key, load_translations()["words"]))
    worded = [text for text in texts if re.search("[a-z]", re.sub(r"\{\w+\}", "", text))]
    return [text for text in worded if normalize_translation_key(text) not in known]


def omit_changes(lines):
    """The page lists the changes elsewhere, so its split only names a single step."""
    return [line for line in lines if not line.startswith("Changed:")]


@pytest.mark.release
@pytest.mark.parametrize(
    ("baseline", "scenario", "subject", "arguments"),
    [
        ({"extends": "asian_nato"}, {**MINE, "extends": "asian_nato"}, "JPN", {"country": "Japan"}),
        ({"extends": "status_quo", "step": 0.5}, {**MINE, "step": 0.5}, "THA", {"country": "Thailand"}),
        ({"extends": "asian_nato"}, {"extends": "pact_with_korea"}, "pact", {"outcome": "pact"}),
        ({"extends": "status_quo"}, {"extends": "taiwan_attacked"}, "TWN", {"country": "Taiwan"}),
    ],
)
def test_split_equals_explain_and_has_translations(ask, baseline, scenario, subject, arguments):
    baseline, scenario = {**baseline, **SHORT, "name": "a"}, {**scenario, **SHORT, "name": "b"}
    expected = EffectPage(sim.explain(sim.compare(baseline, scenario, replicates=40), **arguments).material)
    split = ask(against=baseline, scenario=scenario, split=subject)["split"]
    assert split.pop("subject") == subject
    assert split["finding"] == f"{expected.state_finding()}."
    assert split["tables"] == [[table.headers, *table.rows] for table in expected.list_tables()] != []
    assert omit_changes(split["levels"]) == omit_changes(expected.list_levels()) != []
    assert split["notes"] == expected.list_notes()
    assert list_untranslated([*iter_translatable_texts(split), *collect_split_phrases()]) == []


def test_headline_is_about_the_largest_mover_or_the_pact(ask):
    doubting = {"extends": "status_quo", "countries": {"KOR": {"hub_trust": 0.1}}, **SHORT}
    assert ask(scenario=doubting, split="headline")["split"]["subject"] == "KOR"
    offer = ask(scenario={"extends": "asian_nato", **SHORT}, split="headline")["split"]
    assert offer["subject"] == "pact"
    assert re.search(r"Australia \d+% \(trade with China\)", offer["levels"][-1])
    assert list_untranslated(iter_translatable_texts(offer)) == []


def test_value_of_both_scenarios_is_no_change(ask):
    assert ask(assume={"Japan.trust_in_us": 0.3})["split"]["levels"][-1] == "Changed: US tariff: 25% (2027)"


@pytest.mark.parametrize("subject", ["pact", "Atlantis", ["JPN"]])
def test_unknown_subject_is_refused(ask, subject):
    (problem,) = ask(split=subject)["problems"]
    assert problem.startswith("split: must be one of headline, AUS")


def test_failed_run_is_left_out(ask, monkeypatch):
    expected = ask(worlds=list(range(2, 41)))
    step = BatchModel.step

    def fail_first_run(model):
        step(model)
        if model.worlds == 40:
            model.record.countries[0, :, model.record.columns.countries.index("margin"), 0] = np.nan

    monkeypatch.setattr(BatchModel, "step", fail_first_run)
    monkeypatch.setattr(live_runs, "_cached_runs", {})
    assert ask() == expected


def test_split_reports_progress_and_releases_its_models_when_abandoned(ask, monkeypatch):
    monkeypatch.setattr(resumable, "SLICE_SECONDS", 0)
    trace = Mock(wraps=live_split.iter_difference_steps)
    monkeypatch.setattr(live_split, "iter_difference_steps", trace)
    shares = []
    while not trace.called:
        shares.append(ask(client="tab")["progress"])
    assert shares == sorted(shares)
    assert shares[0] < shares[-1] < 1

    release = Mock()
    monkeypatch.setattr(BatchModel, "release", release)
    assert endpoint.answer_explorer_request({"client": "tab"}) == {"pending": True}
    assert release.call_count == 2


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("name", "subject", "outcome"),
    [
        ("china_presses", "crises", "crises"),
        ("taiwan_attacked", "headline", "expected_conquests.Taiwan"),
        ("supplies_cut", "headline", "economic_loss.KOR"),
    ],
)
def test_risks_and_losses_have_the_causes_of_explain(ask, name, subject, outcome):
    baseline, scenario = {"extends": "status_quo", **SHORT, "name": "a"}, {"extends": name, **SHORT, "name": "b"}
    expected = EffectPage(sim.explain(sim.compare(baseline, scenario, replicates=40), outcome=outcome).material)
    split = ask(against=baseline, scenario=scenario, split=subject)["split"]
    del split["subject"]
    assert split["finding"] == f"{expected.state_finding()}."
    assert split["tables"] == [[table.headers, *table.rows] for table in expected.list_tables()] != []
    assert list_untranslated(iter_translatable_texts(split)) == []
