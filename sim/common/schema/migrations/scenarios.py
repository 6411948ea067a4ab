"""Keep the meaning of the scenarios that earlier formats stored, in studies and in files that Pactsim wrote.

| Before format | The rule was | The migration writes |
|---|---|---|
| 3 | An exemption for allies did not reach the members of a pact | `pact: 0` |
| 3 | The exempt missed a cut in a `rate` | `exempt_from_cut` |
| 3 | Overlapping strengths multiplied | `combines` |
| 4 | Levels with a condition, or with equal starts, acted together | `combines` |
| 4 | `set_parameter` replaced the value of the base year | `base_year` |
| 4 | In a condition, `ally` left out the members of a pact | A test of `pact` |
| 4 | `war.KOR` was accepted for a part in an invasion | `>= 1` |
| 4 | The `claims` of a flashpoint replaced all others | Claims of 0 |
| 4 | A pact without a `quorum` needed the invitees that were not simulated | `quorum` |
| 4 | A class game gave a single event the `end` of its round | No `end` |

The page's `link-upgrade.js` does the same for links.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree, yaml_node_from_data
from sim.common.schema.migrations.levels import LEVEL_TYPES, STRENGTH_TYPES, Entry, combine_equal_starts

FORMAT_COMMENT = "# Format 4\n"
"""Marks the saved sweeps, games and downloads that need no migration."""

_FORMAT = re.compile(r"^# Format (\d+)\s*$", re.MULTILINE)
_GAME = re.compile("# A (saved classroom game|game that a class plays)")
_RECORD = re.compile(f"# To repeat this sweep, run: pactsim sweep|{_GAME.pattern}")
_DOWNLOAD = re.compile(r"^# pactsim \d+\.\d+\S*, inputs ", re.MULTILINE)
_VARIED_TARIFF_TERM = re.compile(r"\.(rate|exempt\.\w+)\b")

_TRENDING_PATH = re.compile(
    r".*\.(gdp|gdp_ppp|median_age|export_share_challenger|trade_dependence|hub_trust|trust_in_us|defence_effort)"
)
_KEYWORD = r"\b(?:and|or|not)\b"
# A test runs up to a keyword or a closing bracket. It can have brackets of its own, as in `posture.Korea (South)`.
_KEYWORD_OR_TEST = re.compile(rf"{_KEYWORD}|[^\s()!](?:(?!\s*(?:{_KEYWORD}|\)|$))(?:\([^()]*\)|[^(]))*", re.IGNORECASE)
_TEST_OF_ALLY = re.compile(r"(.*\bposture\b.*?)\s*(==|!=|≠).*ally.*", re.IGNORECASE | re.DOTALL)
_TEST_OF_ROLE = re.compile(r"war\.(?!taiwan|korea$|.*sea$)[^<>=!≤≥≠]+", re.IGNORECASE)
_USUAL_LAST_YEAR = 2045
_CLAIMANTS = {
    "taiwan_strait": ("TWN",),
    "south_china_sea": ("PHL", "VNM", "MYS", "IDN", "TWN", "BRN"),
    "east_china_sea": ("JPN", "TWN"),
    "korea": ("KOR",),
}
_ABSENT_CLAIMANTS = {None: (), 1951: ("MYS", "BRN")}  # by edition; the others lack Brunei


def is_resolved_file(text: str) -> bool:
    """Return whether Pactsim wrote a file with bare numbers. From format 3, downloads spell out their units."""
    return bool(_RECORD.match(text) or (_DOWNLOAD.search(text) and not _FORMAT.search(text)))


def open_written_file(tree: YamlNode, text: str) -> YamlNode:
    """Return the content of a file, which is migrated if Pactsim wrote it, and marked if it is resolved."""
    if not (_RECORD.match(text) or _DOWNLOAD.search(text)):
        return tree
    version = int(stated[1]) if (stated := _FORMAT.search(text)) else 2
    content = migrate_from_format_2(tree.data) if version < 3 else tree.data
    content = migrate_from_format_3(content) if version < 4 else content
    if version < 4 and _GAME.match(text):
        content = _restate_scenarios(content, _drop_ends_of_events)
    if content != tree.data:
        tree = yaml_node_from_data(content, tree.value_location)
    if version < 4:
        tree = _mark_selection_as_stored(tree)
    return replace_in_tree(tree, is_resolved=True) if is_resolved_file(text) else tree


def _mark_selection_as_stored(tree: YamlNode) -> YamlNode:
    """Mark a file's choice of countries as resolved, so that its pact keeps the invitations that its quorum counts."""
    for key in ("include", "drop"):
        if selection := tree.child(key):
            tree = tree.with_child(key, replace_in_tree(selection, is_resolved=True))
    return tree


def _restate_scenarios(content: Any, restate: Callable[[Entry], Entry]) -> Any:
    """Restate every scenario within a manifest, a plan or a file."""
    if isinstance(content, list):
        return [_restate_scenarios(item, restate) for item in content]
    if not isinstance(content, dict):
        return content
    policies = content.get("policies", [] if "extends" in content else None)
    if isinstance(policies, list) and all(isinstance(policy, dict) for policy in policies):
        return content | {key: value for key, value in restate({**content, "policies": policies}).items() if value}
    return {name: _restate_scenarios(item, restate) for name, item in content.items()}


def _has_rival(policy: Entry, scenario: Entry) -> bool:
    return sum(other.get("type") == policy["type"] for other in scenario["policies"]) > 1


# --- Format 2 -----------------------------------------------------------------------------------------------------
def migrate_from_format_2(content: Any) -> Any:
    """Convert a manifest, a plan or a file to format 3, except that strengths already get the field of format 4."""
    is_sweep = isinstance(content, dict) and ("design" in content or content.get("kind") == "sweep")
    varied_terms = set(_VARIED_TARIFF_TERM.findall(str(content))) if is_sweep else set()

    def restate_policy(policy: Entry, scenario: Entry) -> Entry:
        if policy.get("type") in STRENGTH_TYPES and _has_rival(policy, scenario):
            return {**policy, "combines": True}
        return _restate_exemption(policy, varied_terms) if policy.get("type") == "tariff" else policy

    def restate(scenario: Entry) -> Entry:
        return {"policies": [restate_policy(policy, scenario) for policy in scenario["policies"]]}

    return _restate_scenarios(content, restate)


def _restate_exemption(policy: Entry, varied_terms: set[str]) -> Entry:
    """Spell out whom a tariff's exemption reached. A sweep can vary terms that its stored tariffs do not have."""
    exempt = policy.get("exempt") or {}
    has_rate = policy.get("rate") is not None or "rate" in varied_terms
    if has_rate and (exempt or varied_terms - {"rate"}):
        policy = {**policy, "exempt_from_cut": True}
    if "ally" in exempt or "exempt.ally" in varied_terms:
        policy = {**policy, "exempt": {**exempt, "pact": exempt.get("pact", 0.0)}}
    return policy


# --- Format 3 -----------------------------------------------------------------------------------------------------
def migrate_from_format_3(content: Any) -> Any:
    """Convert a manifest, a plan or a file to format 4."""

    def restate(scenario: Entry) -> Entry:
        policies = [_restate_policy(policy, scenario) for policy in scenario["policies"]]
        flashpoints = scenario.get("flashpoints") or {}
        return {
            "policies": combine_equal_starts(policies, scenario.get("include") or ["all"], _read_last_year(scenario)),
            "flashpoints": {name: _restate_claims(name, entry, scenario) for name, entry in flashpoints.items()},
        }

    return _restate_scenarios(content, restate)


def _read_last_year(scenario: Entry) -> int:
    horizon = scenario.get("horizon")
    end = horizon.get("end") if isinstance(horizon, dict) else horizon  # a file may give the last year alone
    return end if isinstance(end, int) else _USUAL_LAST_YEAR


def _restate_policy(policy: Entry, scenario: Entry) -> Entry:
    policy = dict(policy)
    has_pact = any(other.get("type") in ("formal_pact", "minilateral") for other in scenario["policies"])
    has_pact |= scenario.get("extends") not in (None, "status_quo")  # it may inherit one
    for keyword in filter(policy.get, ("when", "while")):
        condition = str(policy[keyword])
        policy[keyword] = _KEYWORD_OR_TEST.sub(lambda test: _restate_test(test[0], has_pact=has_pact), condition)
        if policy.get("type") in LEVEL_TYPES and _has_rival(policy, scenario):
            policy["combines"] = True

    if policy.get("type") == "set_parameter" and _TRENDING_PATH.fullmatch(str(policy.get("parameter"))):
        policy["base_year"] = True
    invited = set(policy.get("invited") or ()) if policy.get("type") == "formal_pact" else set()
    absent = invited.difference(scenario.get("include") or invited) | invited.intersection(scenario.get("drop") or ())
    if absent and len(invited) > 1 and not policy.get("quorum"):
        policy["quorum"] = len(invited)
    return policy


def _drop_ends_of_events(scenario: Entry) -> Entry:
    policies = [dict(policy) for policy in scenario["policies"]]
    for policy in policies:
        if policy.get("type") in ("credibility_shock", "war", "conquest"):
            policy.pop("end", None)
    return {"policies": policies}


def _restate_test(text: str, *, has_pact: bool) -> str:
    """Leave the members of a pact out of a test for the posture `ally`, and spell out a part in an invasion."""
    if _TEST_OF_ROLE.fullmatch(text):
        return f"{text} >= 1"
    if not (has_pact and (test := _TEST_OF_ALLY.fullmatch(text))):
        return text
    return f"({text} and {test[1]} != pact)" if test[2] == "==" else f"({text} or {test[1]} == pact)"


def _restate_claims(name: str, flashpoint: Any, scenario: Entry) -> Any:
    """Remove the claims of the evidence that a scenario's own replaced."""
    if not (isinstance(flashpoint, dict) and isinstance(flashpoint.get("claims"), dict) and flashpoint["claims"]):
        return flashpoint
    absent = _ABSENT_CLAIMANTS.get(scenario.get("edition"), ("BRN",))
    removed = {code: 0.0 for code in _CLAIMANTS.get(name, ()) if code not in absent}
    return {**flashpoint, "claims": removed | flashpoint["claims"]}
