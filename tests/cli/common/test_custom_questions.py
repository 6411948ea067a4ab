"""A question that a program defines gets a command, a study folder, JSON output and `sim.ask`."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated

import pytest
import typer

import sim
from sim.cli import main
from sim.common.schema.columns import define_integer_column, define_table, define_text_column
from sim.common.utils.text_table import TextTable
from sim.pipeline.options import ScenarioArgument
from sim.pipeline.question import REGISTERED_QUESTIONS, Answer, AnswerBasis, QuestionSession, question

POLICIES = define_table(
    "policies", "a policy", "name", define_text_column("name", "its id"), define_integer_column("start", "first year")
)


def policies(
    session: QuestionSession,
    scenario: ScenarioArgument,
    after: Annotated[int, typer.Option("--after", metavar="YEAR", help="Only those that start later.")] = 0,
) -> Answer:
    """List the policies of a scenario."""
    (loaded,) = session.load_scenarios(scenario)
    rows = [{"name": policy.id, "start": int(policy.start)} for policy in loaded.policies if policy.start > after]
    return Answer(
        heading=f"Policies of {loaded.title}",
        basis=AnswerBasis(loaded, session.evidence),
        tables={"policies": rows},
        sentences=[f"{len(rows)} start after {after}."],
        details=[TextTable(("policy", "start"), [(row["name"], str(row["start"])) for row in rows])],
        data={"policies": rows},
    )


@pytest.fixture(autouse=True)
def _register_question() -> Iterator[None]:
    question("policies", "pactsim policies asian_nato", tables=[POLICIES])(policies)
    yield
    del REGISTERED_QUESTIONS["policies"]


def test_custom_question_runs_as_a_command(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["policies", "asian_nato", "--after", "2020", "--no-figures", "--results", str(tmp_path)]) == 0
    printed = capsys.readouterr().out
    assert "Policies of Asian NATO" in printed
    assert "1 start after 2020." in printed
    (folder,) = tmp_path.iterdir()
    assert "| pact | 2027 |" in (folder / "summary.md").read_text()
    assert sim.open_study(folder).table("policies")["start"].to_list() == [2027]


def test_custom_question_supports_json_and_the_python_api(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["policies", "asian_nato", "--json", "--no-figures", "--results", str(tmp_path)]) == 0
    assert json.loads(capsys.readouterr().out)["policies"] == [{"name": "pact", "start": 2027}]
    assert sim.ask("policies", "asian_nato").table("policies")["name"].to_list() == ["pact"]


def test_custom_question_reports_invalid_input(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["policies", "asian_nat"]) == 2
    assert "asian_nato" in capsys.readouterr().err
    with pytest.raises(sim.InputError, match="did you mean 'tipping'"):
        sim.ask("tiping")
