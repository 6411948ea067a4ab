"""Simulate a built-in scenario, and check that its summary has the numbers of its tables."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

import pandas as pd
import yaml
from sentence_checks import matches_share, normalise, rounds_to

import sim
from sim.errors import InputError
from sim.output.compare.answer.blocks import tabulate_region
from sim.output.compare.answer.build import build_summary
from sim.scenario.comparison.comparability import check_scenarios_comparable
from sim.scenario.files.catalogue import list_scenarios

SCENARIO_FILES = {entry.name: entry.path for entry in list_scenarios()}
REGIONAL_ROWS = [
    ("Mean alignment of unconquered countries", "alignment.end", 1),
    ("Countries with", "hub_countries.end", 1),
    ("Countries with", "challenger_countries.end", 1),
    ("Pact members", "members.end", 1),
    ("Defenders win", "flashpoint_deterrence.mean", 100),
    ("Crises", "crises.sum", 1),
    ("Expected wars", "expected_wars.sum", 1),
    ("Mean defence spending", "effort.mean", 1),
    ("Nuclear-armed countries", "nuclear.end", 1),
    ("Economic loss", "economic_loss.sum", 1),
]
"""The start of the label of each row of the details, its outcome, and the factor by which it is printed."""

SCREEN_ROWS = [REGIONAL_ROWS[index] for index in (1, 2, 4, 5, 6, 8)]
COUNTRY_ROWS = [
    ("Alignment", "alignment.end", 1),
    ("Trust in .*, 0 to 1", "trust.end", 1),
    ("Mean spending, % of GDP", "effort.mean", 1),
]
CELL = r"(?:[+-]?\d+\.\d+|·)[?*]?"
SHARE = r"[<>]?\d+%"


def simulate_with_parent(name: str, seed: int = 2026) -> sim.Study:
    """Compare a scenario with the one that it extends, or run it alone if the two cannot be compared."""
    options: dict[str, Any] = {"replicates": 24, "seed": seed, "workers": 1}
    parent = yaml.safe_load(SCENARIO_FILES[name].read_text(encoding="utf-8")).get("extends")
    if parent is None:
        return sim.run(name, **options)
    baseline = parent if isinstance(parent, str) else parent[0]
    try:
        check_scenarios_comparable((sim.load_scenario(baseline), sim.load_scenario(name)))
    except InputError:
        return sim.run(name, **options)
    return sim.compare(baseline, name, **options)


@lru_cache(maxsize=8)
def _list_rows(study: sim.Study, table: str) -> list[dict[Any, Any]]:
    """Return the rows of a table, which are much quicker to filter than a data frame."""
    tables = study.material.tables
    return tables[table].to_dict("records") if table in tables else []


def select(study: sim.Study, table: str, **keys: object) -> list[dict[Any, Any]]:
    rows = _list_rows(study, table)
    for key, value in keys.items():
        rows = [row for row in rows if row[key] == value]
    return rows


def has_pact(study: sim.Study, scenario: str) -> bool:
    policies = study.manifest.scenarios[scenario].get("policies", ())
    return any(policy["type"] == "formal_pact" or policy.get("duty") for policy in policies)


def check_change(text: str, row: dict[Any, Any], factor: int, decimals: int = 1) -> None:
    """A change is printed as in its table. Unless it is significant, it is marked or as good as zero."""
    number = text.removesuffix("?").replace("·", f"{0:.{decimals}f}")
    assert rounds_to(number, factor * row["difference"])
    if row["ci_low"] > 0 or row["ci_high"] < 0:
        assert not text.endswith("?")
    elif not text.endswith("?"):
        assert float(number) == 0


def check_level_and_changes(
    study: sim.Study, cells: list[str], outcome: str, scope: str, factor: int = 1, *, has_all_join: bool = True
) -> None:
    """Check a level in the last scenario, the effect, and the level if all join."""
    keys = {"outcome": outcome, "scope": scope}
    is_comparison = len(study.scenarios) > 1
    level, *others = cells
    if is_comparison:
        (row,) = select(study, "comparison", **keys)
        check_change(others.pop(0), row, factor, len(level.partition(".")[2]))

    (stored,) = select(study, "levels", scenario=study.scenarios[-1], **keys)
    expected = [stored["mean"]]
    if has_all_join and not (is_comparison and select(study, "pact_votes", scenario=study.scenarios[0])):
        expected += [row["in_force"] for row in select(study, "pact_effects", scenario=study.scenarios[-1], **keys)]
    for text, value in zip([level, *others], expected, strict=True):
        assert rounds_to(text, factor * value) if text else outcome == "economic_loss.sum"


def read_screen_row(text: str, label: str) -> list[str]:
    """Return the numbers after a label, which is a pattern. They may be on the next line."""
    found = re.search(rf"^{label}((?:\s+{CELL})+)$", text, re.MULTILINE)
    assert found is not None, label
    return found[1].split()


def find_expected_posture(study: sim.Study, last_step: pd.DataFrame) -> tuple[list[str], float]:
    """Return a country's likeliest postures, of which there are several in a tie, and their share of runs."""
    postures = last_step["posture"].astype(str).where(last_step["fallen"] == 0, "conquered")
    counts = postures.value_counts()
    is_membership_likeliest = counts.get("pact", 0) > counts.drop("pact", errors="ignore").to_numpy().max(initial=0)
    was_ally = study.manifest.facts.countries[last_step["country"].iloc[0]].posture == "ally"
    if not is_membership_likeliest and (was_ally or not study.manifest.has_hubless_pact(study.scenarios[-1])):
        counts = postures.replace("pact", "ally").value_counts()
    return list(counts.index[counts == counts.max()]), counts.max() / len(postures)


def check_trust(study: sim.Study, cell: str, code: str) -> None:
    """Check the final trust of a run, the effect on it, or the peak of an effect that has more than halved."""
    if len(study.scenarios) == 1:
        assert rounds_to(cell, select(study, "levels", outcome="trust.end", scope=code)[0]["mean"])
        return
    (row,) = select(study, "comparison", outcome="trust.end", scope=code)
    if cell.endswith("*"):
        path = select(study, "paths", scenario=study.scenarios[-1], quantity="countries.trust", scope=code)
        peaks = [year["difference"] for year in path if abs(year["difference"]) > 2 * abs(row["difference"])]
        assert any(rounds_to(cell.removesuffix("*"), peak) for peak in peaks)
    else:
        check_change(cell, row, 1, 2)


def check_screen_countries(study: sim.Study, text: str) -> None:
    """Check each country's row against the yearly table, and its effects against the stored differences."""
    yearly = study.table("countries").query(f"scenario == '{study.scenarios[-1]}'")
    heading = re.search("posture in .*", text)[0]
    for code, rows in yearly.groupby("country", observed=True):
        name = re.escape(study.manifest.country(code))
        start, *alignment, spending, loss = read_screen_row(text, rf"{name}\s+\D+? {SHARE}")
        if "trust" in heading.lower():
            check_trust(study, alignment.pop(), code)
        first, last = (rows[rows["year"] == year] for year in (rows["year"].min(), rows["year"].max()))
        if len(study.scenarios) > 1:
            first = study.table("countries").query("scenario == @study.scenarios[0] and country == @code")
            first = first[first["year"] == first["year"].max()]
        assert rounds_to(start, first["alignment"].mean())
        assert rounds_to(alignment[0], last["alignment"].mean())
        check_level_and_changes(study, alignment, "alignment.end", code, has_all_join="All join" in heading)

        label, share = re.search(rf"^{name}\s+(\D+?) +({SHARE})\s+{CELL}", text, re.MULTILINE).groups()
        postures, expected_share = find_expected_posture(study, last)
        labels = [study.material.posture_label(posture) for posture in postures]
        if label.endswith("\N{HORIZONTAL ELLIPSIS}"):
            assert label in [full[: len(label) - 1] + label[-1] for full in labels]
        else:
            assert label in labels or f"{label} China" in labels  # a narrow column keeps whole words
        assert matches_share(share.removesuffix("%"), expected_share)

        for cell, outcome, decimals in ((spending, "effort.mean", 2), (loss, "economic_loss.sum", 1)):
            if len(study.scenarios) > 1:
                check_change(cell, select(study, "comparison", outcome=outcome, scope=code)[0], 1, decimals)
            else:
                assert rounds_to(cell, select(study, "levels", outcome=outcome, scope=code)[0]["mean"])


def check_regional_row(study: sim.Study, cells: list[str], outcome: str, scope: str, factor: int) -> None:
    """Check a row that starts, in a comparison, with the baseline's level."""
    if len(study.scenarios) > 1:
        baseline, *cells = cells
        (stored,) = select(study, "levels", scenario=study.scenarios[0], outcome=outcome, scope=scope)
        assert rounds_to(baseline, factor * stored["mean"]) if baseline else outcome == "economic_loss.sum"
    check_level_and_changes(study, cells, outcome, scope, factor)


def check_screen_region(study: sim.Study, text: str, without: str = "") -> None:
    _, header, text = text.partition(f"The region by {study.material.last_year}")
    assert header
    for start, outcome, factor in SCREEN_ROWS:
        check_regional_row(study, read_screen_row(text, f"{start}.*?"), outcome, "all", factor)
        text = text.partition(start)[2]  # two labels start alike
    outcome, label = "expected_conquests.sum", "Expected conquest of {}, %"
    if any(row["mean"] == 1 for row in select(study, "levels", outcome="conquered.end", kind="country")):
        outcome, label = "conquered.end", "{} conquered, %"
    for row in select(study, "levels", outcome=outcome, kind="country"):
        if row["mean"] > 0 and row["scope"] != without:
            cells = read_screen_row(text, re.escape(label.format(study.manifest.country(row["scope"]))))
            check_regional_row(study, cells, outcome, row["scope"], 100)


def check_screen_of_one_country(study: sim.Study, text: str) -> None:
    """Check the rows of the only country that is changed, and the region's below them."""
    codes = {study.manifest.country(code): code for code in study.manifest.facts.countries}
    code = codes[re.search(r"^(.+) in \d+ +(Baseline|Before) ", text, re.MULTILINE)[1]]
    text = re.sub(r" +[+-][\d.]+ in \d+$", "", text, flags=re.MULTILINE)  # the earlier peaks
    for label, outcome, factor in COUNTRY_ROWS:
        check_regional_row(study, read_screen_row(text, label), outcome, code, factor)
    check_screen_region(study, text, without=code)


def check_regional_table(study: sim.Study) -> None:
    """Check the table of the details and of `summary.md`, which has every row and the baseline's levels too."""
    table = tabulate_region(build_summary(study.material))
    expected = REGIONAL_ROWS
    if sum(has_pact(study, name) for name in study.scenarios) < 2:
        expected = [row for row in expected if row[1] != "members.end"]
    rows = [
        list(map(normalise, row))
        for row in table.rows
        if not re.search(" conquered by |^Expected conquest|^GDP|^Forces|^Exports to", row[0])
    ]
    for (label, *cells), (start, outcome, factor) in zip(rows, expected, strict=True):
        assert label.startswith(start)
        check_regional_row(study, cells, outcome, "all", factor)


def check_pact(study: sim.Study, text: str) -> None:
    scenario = study.scenarios[-1]
    votes = select(study, "pact_votes", scenario=scenario)
    stated = re.findall(r"The pact forms by (\d+) in (\S+)% of runs", text)
    assert stated or not votes
    for year, share in stated + re.findall(r"of runs, and by (\d+) in (\S+)%", text):
        years = study.table("theatre").query(f"scenario == '{scenario}' and year <= {year}")
        assert matches_share(share, (years.groupby("replicate")["pact_in_force"].max() > 0).mean())
    earlier = {row["country"]: row["signs"] for row in select(study, "pact_votes", scenario=study.scenarios[0])}
    for vote in votes if "Likeliest" in text else ():
        before = earlier.get(vote["country"])
        willing = re.search(rf"Willing .*?{study.manifest.country(vote['country'])} (?:(\S+)% → )?(\S+)%", text)
        assert willing is not None
        assert matches_share(willing[2], vote["signs"])
        assert before is None or matches_share(willing[1] or willing[2], before)


def check_wars(study: sim.Study, text: str) -> None:
    for war in select(study, "wars", scenario=study.scenarios[-1], who="all"):
        stated = re.search(rf"Attacked in {war['year']:.0f}, .*? holds out in (\S+)% of runs.*? costs .*? (\d+)%", text)
        assert stated is not None
        assert matches_share(stated[1], war["holds"])
        (victim,) = select(study, "wars", scenario=war["scenario"], year=war["year"], who=war["attacked"])
        assert rounds_to(stated[2], victim["loss"])


def check_summary(study: sim.Study) -> None:
    text = normalise(" ".join(str(study).split()))
    screen = str(study).replace("\N{MINUS SIGN}", "-")
    assert max(map(len, screen.splitlines())) <= 80
    if "Likeliest" in screen:
        check_screen_countries(study, screen)
        check_screen_region(study, screen)
    else:
        check_screen_of_one_country(study, screen)
    check_regional_table(study)
    check_pact(study, text)
    check_wars(study, text)
    assert not re.search(r"\b(nan|None)\b", text)
