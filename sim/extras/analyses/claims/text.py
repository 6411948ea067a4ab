"""The scoreboard as text, for the terminal and for `scoreboard.md`."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence

from sim.common.utils.formatting import PERCENT, format_count
from sim.common.utils.markdown import Markdown
from sim.common.utils.text_table import RowStyle, TextTable
from sim.evidence.records import EssayClaim
from sim.extras.analyses.claims.formatting import format_expected_result, format_mean_with_interval
from sim.extras.analyses.claims.scoreboard import NOT_TESTED, ClaimScoreboard
from sim.extras.essays.experiments import (
    ClaimPredictionTestResult,
    ExperimentWithVerdict,
)
from sim.extras.essays.loader import THEORY, UNTESTED_REASONS
from sim.extras.essays.speakers import REPORTED, format_authors, get_scored_author
from sim.extras.essays.verdicts import VERDICT_KINDS

RESULT_HEADER = f"result [95{PERCENT} CI]"

VERDICT_MEANINGS = {
    "supported": "Supported: every 95% CI lies where it is expected.",
    "assumed": "Assumed: every interval lies where it is expected, but the claim is built into the model.",
    "contradicted": "Contradicted: an interval lies entirely on the other side.",
    "depends": "Depends: low and high values of a parameter give opposite answers.",
    "undecided": "Undecided: an interval includes the limit, so there may be no effect, or too few runs to show it.",
}

LEGEND = Markdown(
    f"{' '.join(VERDICT_MEANINGS.values())} "
    "A view that an essay only reports counts for no author, and theories do not count as claims. "
    "`pactsim claims C049 --why` gives a claim's experiment and what it assumes, or why it is not tested."
)

_ROW_STYLES: dict[str, RowStyle] = {"supported": "better", "contradicted": "worse", NOT_TESTED: "faint"}


def format_claims_headline(board: ClaimScoreboard) -> str:
    """State how many claims were tested and how many were not. Theories are not counted."""
    untested = f"{format_count(len(board.untested), 'claim')} not tested."
    if not board.judged:
        return untested
    n_tested = sum(judged.experiment.claim.document != THEORY for judged in board.judged)
    return (
        f"{format_count(n_tested, 'claim')} tested in {format_count(board.runs.replicates, 'paired run')} each, "
        f"{untested} A verdict says what follows from the model's parameters, many of which are assumptions, not what "
        "is true."
    )


def tabulate_verdict_counts(board: ClaimScoreboard) -> TextTable:
    """Tabulate the number of verdicts by author, with a total over the essays if they have several rows."""
    by_author = board.count_verdicts(by_author=True)
    rows = [[author, *map(str, counts.values())] for author, counts in by_author.items()]
    columns = (*VERDICT_KINDS, NOT_TESTED)
    by_author.pop(format_authors(board.evidence, THEORY), None)
    if len(by_author) > 1:
        totals = sum(map(Counter, by_author.values()), Counter[str]())
        rows.insert(len(by_author), ["all claims", *(str(totals[verdict]) for verdict in columns)])
    return TextTable(("author", *columns), rows)


def tabulate_verdicts(board: ClaimScoreboard, *, include_untested: bool = False) -> list[TextTable]:
    """Tabulate the results and verdicts, with one table per author."""
    rows: dict[str, list[Sequence[str]]] = defaultdict(list)
    styles: dict[str, list[RowStyle]] = defaultdict(list)

    def add_claim(claim: EssayClaim, text: str, verdict: str, results: Sequence[tuple[str, str]] = ()) -> None:
        author = get_scored_author(board.evidence, claim)
        label = f"{claim.id} ({claim.speaker})" if author == REPORTED else claim.id
        rows[author].append((label, text, "", verdict))
        for expected, result in results:
            rows[author].append(("", expected, result, ""))
        styles[author] += [_ROW_STYLES.get(verdict, "")] * (1 + len(results))

    for judged in board.judged:
        results = []
        for finding in judged.findings:
            results += list_finding_results(board, judged, finding)
        add_claim(judged.experiment.claim, judged.experiment.question, judged.verdict.kind, results)
    if include_untested:
        for entry in board.untested:
            add_claim(entry.claim, entry.why, NOT_TESTED)

    headers = ("claim", "question, and what is expected", RESULT_HEADER, "verdict")
    authors = board.count_verdicts(by_author=True)
    return [TextTable(headers, rows[author], author, row_styles=styles[author]) for author in authors if rows[author]]


def list_finding_results(
    board: ClaimScoreboard, judged: ExperimentWithVerdict, finding: ClaimPredictionTestResult
) -> list[tuple[str, str]]:
    """Return what is expected and the result in all runs, and then in the terciles of a parameter that reverses it."""
    outcome = board.get_outcome(finding)
    expectation = finding.expectation
    places = ", ".join(board.resolver.flashpoints.get(scope, scope) for scope in expectation.scopes)
    label = f"{outcome.label} ({places})" if places else outcome.label
    means = {f"{label}: {format_expected_result(expectation, outcome, finding.pair)}": finding.interval}

    reversal = judged.verdict.reversal
    if reversal and finding is judged.deciding:
        parameter = reversal.parameter.removeprefix("law.")
        for name, tercile in (("low", reversal.low), ("high", reversal.high)):
            means[f"{parameter}: {name} ({tercile.minimum:.3g} to {tercile.maximum:.3g})"] = tercile.interval
    is_level = expectation.level is not None
    return [(text, format_mean_with_interval(mean, outcome, is_level=is_level)) for text, mean in means.items()]


def tabulate_untested_claims(board: ClaimScoreboard) -> TextTable:
    """Tabulate the IDs of the claims without an experiment, by reason."""
    rows = []
    for reason, description in UNTESTED_REASONS.items():
        claim_ids = [entry.claim.id for entry in board.untested if entry.reason == reason]
        rows.append((f"{reason}: {description}", ", ".join(claim_ids) or "none"))
    return TextTable(("reason", "claims"), rows, "Not tested")
