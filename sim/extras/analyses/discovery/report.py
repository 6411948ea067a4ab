"""Format the rows of a search for the terminal and for discovery.md."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from sim.common.utils.formatting import format_percent
from sim.common.utils.page import Block
from sim.common.utils.text_table import TextTable
from sim.extras.analyses.discovery import DISCOVERY_PAGE
from sim.extras.analyses.discovery.boxes import MAX_RESTRICTED_DIMENSIONS
from sim.extras.analyses.discovery.prim import MIN_COVERAGE, SIGNIFICANCE_LEVEL
from sim.extras.analyses.discovery.space import Discovery, describe_limit, select_limits
from sim.pipeline.question import Answer
from sim.studies.analysis.results import Row

NO_BOXES_TEXT = (
    "No pattern found: randomly shuffled results give boxes that are just as good. More points, more runs at each "
    "point or other dimensions may show one."
)

LEGEND = (
    "Density: share of the cases there that meet the condition. Coverage: share of all such cases that lie there. "
    "Quasi-p: chance of such a density without that limit. Again: how often bootstrap resamples limit it too."
)

READING_GUIDE = (
    f"A box limits at most {MAX_RESTRICTED_DIMENSIONS} dimensions, and limits with a quasi-p above "
    f"{SIGNIFICANCE_LEVEL:g} are dropped. Each box must cover at least {format_percent(MIN_COVERAGE)}. Boxes describe "
    "the runs of this design; they do not say how likely such conditions are."
)


def name_claims(labels: Mapping[str, str]) -> dict[str, str]:
    """Name the claims of a debate without their ids, given their stored labels by id. One speaker's are numbered."""
    names = {}
    for number, (claim_id, label) in enumerate(labels.items(), start=1):
        names[claim_id] = f"claim {number}" if label == claim_id else label.removesuffix(f" ({claim_id})")
    return names


def state_verdicts(first: str, second: str, counts: Mapping[str, int]) -> str:
    """Return the headline of a debate, given the names of its sides and the number of runs with each verdict."""
    shares = {verdict: format_percent(count / sum(counts.values())) for verdict, count in counts.items()}
    return (
        f"Only {first} is right in {shares['first']} of runs, only {second} in {shares['second']}, "
        f"both in {shares['both']} and neither in {shares['neither']}"
    )


def format_boxes_and_trees(discoveries: Sequence[Discovery]) -> list[Block]:
    """Return the tables of each search, and their legend."""
    blocks: list[Block] = []
    for discovery in discoveries:
        if discovery.rows["boxes"]:
            blocks += [_tabulate_boxes(discovery), _tabulate_limits(discovery), _tabulate_tree(discovery)]
        elif discovery.rows["tree"]:
            blocks += [NO_BOXES_TEXT, _tabulate_tree(discovery)]
    if blocks:
        blocks.append(LEGEND)
    return blocks


def _tabulate_boxes(discovery: Discovery) -> TextTable:
    rows = []
    for box in discovery.rows["boxes"]:
        limits = map(describe_limit, select_limits(discovery.rows["limits"], box))
        rows.append((str(box["box"]), "; ".join(limits), *_format_counts(box)))
    headers = ("box", "limits", f"{discovery.space.noun}s", "density", "coverage")
    note = f"A box excludes earlier ones. At most {SIGNIFICANCE_LEVEL:.0%} of shuffled results gave one as good."
    return TextTable(headers, rows, f"Ranges in which {discovery.clause} more often", note)


def _tabulate_limits(discovery: Discovery) -> TextTable:
    rows = []
    for row in discovery.rows["limits"]:
        tests = f"{row['p']:.2g}", format_percent(row["again"])
        rows.append((str(row["box"]), row["name"], *tests, row["meaning"]))
    return TextTable(("box", "dimension", "quasi-p", "again", "meaning"), rows)


def _tabulate_tree(discovery: Discovery) -> TextTable:
    tree = discovery.tree
    cases = f"{discovery.space.noun}s"
    rows = [(row["rule"], *_format_counts(row)) for row in discovery.rows["tree"]]
    note = (
        f"It classifies {format_percent(tree.accuracy)} of unseen {cases} correctly; always giving the more "
        f"common answer would be correct for {format_percent(tree.baseline_accuracy)}."
    )
    title = f"Cross-check: a tree of where {discovery.clause}"
    return TextTable(("leaf", cases, "density", "coverage"), rows, title, note)


def _format_counts(row: Row) -> tuple[str, str, str]:
    return f"{row['cases']:,}", format_percent(row["density"]), format_percent(row["coverage"])


def attach_discovery_markdown_page(answer: Answer) -> Answer:
    """Return the answer with the page discovery.md, which also explains how to read the boxes."""
    page = replace(answer, details=[*answer.details, READING_GUIDE]).to_markdown()
    return replace(answer, pages={DISCOVERY_PAGE: page})
