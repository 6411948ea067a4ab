"""Collect the English texts that the explorer page can look up in `words.csv`."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Iterator
from functools import cache
from html import unescape
from itertools import chain
from pathlib import Path
from typing import Any

import sim
from sim.common.schema.causes import CAUSE_LABELS, DIRECTED_PHRASES
from sim.common.schema.outcomes.labels import GAIN_LABELS, label_conquest
from sim.common.schema.outcomes.lists import CONQUESTS, OPTION_OUTCOMES, PACT_CHANCES, SUMMARY_OUTCOMES
from sim.common.schema.tables import HUB_TERMS
from sim.common.utils.formatting import attach_unit
from sim.common.utils.messages import Message
from sim.evidence.loader import load_evidence
from sim.evidence.provenance import PROVENANCE_LEGEND
from sim.extras.reports.templating import EXPLORER_PACKAGE, REPORT_PACKAGE, read_template_asset
from sim.extras.web.endpoint import simulate_web_request
from sim.extras.web.explorer.page import build_explorer_and_dashboard_data, build_scenario_display_texts
from sim.extras.web.explorer.translations import TRANSLATIONS_FILE, iter_translatable_texts
from sim.model.hub_utility import UNSIZED_COST_NAMES, UNSIZED_COSTS
from sim.model.utility import HOME_PARTS
from sim.output.compare.answer.parts import MEANS_NOTE
from sim.output.explain.step_labels import POLICY_LABELS
from sim.output.plotting.basemap import BORDERS_NOTE
from sim.output.shared.limitations import describe_model_limitations
from sim.output.shared.phrases import format_posture_as_verb_phrase
from sim.policy.builtin import BUILTIN_TYPES, registry
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.wording.description import get_or_generate_scenario_texts
from sim.scenario.wording.setting_labels import _FIELD_LABELS, label_setting
from sim.studies.analysis.results import StudyResults

STORED_PHRASES = (
    "other domestic factors",
    *(part.description for name, part in HOME_PARTS.items() if name != "mistrust"),
)
"""Values of the `meaning` column of the `politics` table that the page looks up as whole phrases."""

OTHER_COUNTRIES = ("Britain", "North Korea", "Russia")
"""Countries outside the evidence whose names are translated, because users are likely to add them."""

_MARKERS = ("Message", "translatable")
_DOUBLE_QUOTED = re.compile(r'"(?:[^"\\]|\\.)*"')


def find_python_templates() -> set[str]:
    """Return the string literals in `sim/` that are passed to `Message` or `translatable`, and composed labels."""
    labels = [template for *_, template in POLICY_LABELS]
    templates = {*labels, *CAUSE_LABELS.values(), *chain(*DIRECTED_PHRASES.values())}
    templates.update(outcome.dated_label for outcome in (*SUMMARY_OUTCOMES, *PACT_CHANCES))
    templates.update(label_conquest(outcome, "", "").template for outcome in CONQUESTS)
    for path in Path(sim.__file__).parent.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        if "translatable(" not in source and "Message(" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Call) and getattr(node.func, "id", None) in _MARKERS:
                templates.update(_iter_literals(node.args[0]))
    return templates


def _iter_literals(node: ast.expr) -> Iterator[str]:
    """Yield the strings that an expression can evaluate to or contain, without dictionary keys and conditions."""
    match node:
        case ast.Constant(value=str(text)):
            yield text
        case ast.IfExp(body=first, orelse=second):
            yield from _iter_literals(first)
            yield from _iter_literals(second)
        case ast.Dict(values=items) | ast.Tuple(elts=items) | ast.Call(func=ast.Name(), args=items):
            for item in items:
                yield from _iter_literals(item)
        case ast.JoinedStr():
            raise AssertionError(f"line {node.lineno}: an f-string cannot be a template: {ast.unparse(node)}")


def find_script_literals(folder: Path = TRANSLATIONS_FILE.parent) -> set[str]:
    """Return the double-quoted string literals of the JavaScript in a folder, by default that of the page."""
    literals = set()
    for path in folder.rglob("*.js"):
        for line in path.read_text(encoding="utf-8").splitlines():
            if line.lstrip().startswith(("*", "/*", "//")):
                continue
            for literal in _DOUBLE_QUOTED.findall(line):
                try:
                    literals.add(json.loads(literal))
                except json.JSONDecodeError:  # quotation marks inside a regular expression
                    continue
    return literals


@cache
def _build_sample_page() -> tuple[StudyResults, dict[str, Any]]:
    """Return the results of a very small comparison, and its page's data without the translations."""
    results, _ = simulate_web_request({"scenario": "asian_nato", "worlds": 2})
    return results, {**build_explorer_and_dashboard_data(results, load_evidence()), "languages": None}


def compose_script_templates() -> Iterator[str]:
    """Yield the templates that the JavaScript composes at run time from the predicates of postures and from units."""
    results, data = _build_sample_page()
    for posture in results.postures:
        singular = format_posture_as_verb_phrase(results, posture)
        plural = format_posture_as_verb_phrase(results, posture, several=True)
        assert isinstance(singular, Message)
        assert isinstance(plural, Message)
        yield f"{{country}} {singular.template}"
        yield f"{{country}} {singular.template} in {{runs}}"
        yield f"{{countries}} {plural.template}"
    for text in iter_translatable_texts(data["controls"]):
        yield attach_unit("{number}", text)


def collect_control_phrases() -> Iterator[str]:
    """Yield the labels and descriptions of the page's controls, which come from the policies and the evidence."""
    _, data = _build_sample_page()
    controls = data["controls"]
    for policy in controls["policies"].values():
        yield policy["group"]
        for control in (policy, *policy["fields"]):
            yield from filter(None, (control["title"], control["about"]))
    for title, *_ in controls["numbers"].values():
        yield title
    for options in controls["options"].values():
        yield from iter_translatable_texts(options)


def collect_split_phrases() -> Iterator[str]:
    """Yield the names of settings and of their owners in the labels of a split."""
    results, _ = _build_sample_page()
    evidence = load_evidence()
    for name in (*evidence.definitions, *evidence.hub.parameters, *evidence.flashpoints["taiwan_strait"].parameters):
        yield label_setting(f"countries.JPN.{name}", {}, results.manifest.facts, {"JPN": ""})
    for field in _FIELD_LABELS:
        yield label_setting(f"policies.war.{field}", {}, results.manifest.facts).removeprefix("war, ")
    for name, kind in registry().items():
        for field in kind.numbers if kind in BUILTIN_TYPES else ():
            yield label_setting(f"policies.0.{field}", {"policies": [{"type": name}]}, results.manifest.facts)
    yield from ("{number}% of exports", "{number}% in 15 years", "{number} thousands")
    yield from (
        "{number} billion USD",
        "{number} billion PPP $",
        "{number} point",
        "{number} points",
        "{number} points a year",
    )
    yield from ("China's", "pact", "hub exit", "US exit", "mistrust", "tie", "treaties", "veto", "us")


def collect_option_phrases() -> Iterator[str]:
    """Yield the declared labels and sentences of the table of options."""
    for outcome in OPTION_OUTCOMES:
        yield from (row.label for row in (outcome.wording.country_row, outcome.wording.hub_row) if row)
    yield from (*GAIN_LABELS.values(), *HUB_TERMS.values(), MEANS_NOTE)
    yield from (UNSIZED_COSTS.sentence, *UNSIZED_COST_NAMES.values())


def collect_page_phrases() -> Iterator[str]:
    """Yield the whole phrases that the page takes from its HTML, the evidence, the scenarios and stored tables."""
    results, data = _build_sample_page()
    evidence = load_evidence()
    yield from _read_html_phrases()
    yield from ("English", "Machine-translated", ".", PROVENANCE_LEGEND, BORDERS_NOTE)
    yield from (*STORED_PHRASES, *OTHER_COUNTRIES, *collect_split_phrases(), *collect_option_phrases())
    for text in iter_translatable_texts(
        [describe_model_limitations(), build_scenario_display_texts(results, "status_quo"), data]
    ):
        yield text.replace("_", " ")  # as the page shows the options of a policy field
        yield text
    for record in (evidence.hub, *evidence.countries.values(), *evidence.flashpoints.values()):
        yield f"the {record.name}"
    yield from (entry.group for entry in list_scenarios())
    # Of the scenarios on historical editions of the evidence, only these labels are translated.
    yield from ("NATO in 1949", "NATO in 1952", "NATO in 1955")
    for entry in list_scenarios():
        if entry.group not in ("Europe", "History"):
            yield from iter_translatable_texts(
                vars(get_or_generate_scenario_texts(load_scenario(entry.name).resolved()))
            )


def _read_html_phrases() -> Iterator[str]:
    """Yield the text nodes and accessibility labels of the page's template."""
    html = read_template_asset(EXPLORER_PACKAGE, "page.html.j2")
    html += read_template_asset(REPORT_PACKAGE, "data-notice.html.j2")
    yield from re.findall(r'aria-label="([^"]+)"', html)
    yield from map(unescape, re.findall(r">([^<>]+)<", html))
