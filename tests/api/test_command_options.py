"""`sim.ask` takes the options of every analysis command."""

from __future__ import annotations

import inspect
from dataclasses import replace

import pytest

import sim
from sim.cli.app import load_cli_command
from sim.common.schema.commands import QUESTION_COMMANDS
from sim.pipeline.question import REGISTERED_QUESTIONS, find_registered_question

PRINTING_OPTIONS = ("json", "details", "shown_outcomes", "shown_countries")
SHARED_VALUES = {"sets": ["tariff=5"], "countries": "mine.csv", "levers": ["mine.py"], "tables": "csv"}


def ask_without_answering(monkeypatch, command, *given, **options):
    """Return the session and the options with which `sim.ask` calls a command's function."""
    question = find_registered_question(command)

    def report(session, *positional, **received):
        raise LookupError(session, received)

    stand_in = replace(question, function=report)
    vars(stand_in)["specific_parameters"] = question.specific_parameters
    with monkeypatch.context() as patch:
        patch.setitem(REGISTERED_QUESTIONS, command, stand_in)
        with pytest.raises(LookupError) as caught:
            sim.ask(command, *given, **options)
    return caught.value.args


@pytest.mark.parametrize("command", QUESTION_COMMANDS)
def test_every_option_of_the_parser_is_taken(command, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    own = inspect.signature(find_registered_question(command).function).parameters
    options = [option for option in load_cli_command(command).params if option.param_type_name == "option"]
    assert options
    for option in options:
        for flag in option.opts:
            keyword = flag.lstrip("-").replace("-", "_")
            if option.name in PRINTING_OPTIONS:
                with pytest.raises(sim.InputError, match="only changes what the command prints"):
                    sim.ask(command, **{keyword: True})
            elif option.name in own:
                positional = ("status_quo",) if keyword in own and keyword != option.name else ()
                _, received = ask_without_answering(monkeypatch, command, *positional, **{keyword: 7})
                assert received[option.name] == 7, flag
            else:
                value = SHARED_VALUES.get(option.name, "folder" if option.name in ("results", "seeds") else 7)
                ask_without_answering(monkeypatch, command, **{keyword: value})


def test_shared_options_reach_the_session(monkeypatch, tmp_path):
    session, _ = ask_without_answering(monkeypatch, "run", set=["tariff=5"], format="csv", evidence=tmp_path)
    assert (session.sets, session.table_format, session.seeds) == (["tariff=5"], "csv", tmp_path)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"runs": 2, "replicates": 3}, "runs: is another name for replicates"),
        ({"format": "excel"}, "format: must be parquet or csv, not 'excel'"),
    ],
)
def test_invalid_options_are_refused(options, message):
    with pytest.raises(sim.InputError, match=message):
        sim.ask("run", "status_quo", **options)


@pytest.mark.parametrize("command", ["claims", "validate", "calibrate", "sensitivity", "discover"])
@pytest.mark.parametrize("options", [{"sets": {"Japan.trust_in_us": 0.1}}, {"countries": "mine.csv"}, {"until": 2030}])
def test_change_to_the_scenario_is_refused_where_it_would_be_ignored(command, options, monkeypatch):
    (name,) = options
    with pytest.raises(sim.InputError, match=f"{name}: does not apply to {command}"):
        ask_without_answering(monkeypatch, command, **options)


@pytest.mark.slow
@pytest.mark.release
def test_advice_takes_the_options_as_they_are_typed(tmp_path):
    objectives = {"goal": "higher deterrence", "cost": "lower trade_loss", "levers": "us"}
    size = {"evaluations": 3, "runs": 2, "verify": 2, "front": 1, "until": 2028}
    study = sim.ask("advise", "status_quo", **objectives, **size, results=tmp_path, format="csv", no_figures=True)
    assert set(study.table("front")["member"]) == {"A", "as it is"}
    assert list(tmp_path.glob("*/tables/front.csv"))
    assert not list(tmp_path.glob("*/figures/*"))


@pytest.mark.parametrize(
    ("command", "name", "value"),
    [
        ("sensitivity", "seed", 0),
        ("sensitivity", "evidence", "mine"),
        ("claims", "levers", ["mine.py"]),
        ("coalitions", "workers", 2),
    ],
)
def test_option_is_refused_where_the_command_lacks_it(command, name, value, monkeypatch):
    with pytest.raises(sim.InputError, match=f"{name}: does not apply to {command}"):
        ask_without_answering(monkeypatch, command, **{name: value})


@pytest.mark.parametrize("command", ["explain", "coalitions", "forced-choice", "run"])
@pytest.mark.parametrize("name", ["worlds", "seeds"])
def test_names_from_the_code_are_not_options(command, name, monkeypatch):
    with pytest.raises(sim.InputError, match=f"unexpected keyword argument '{name}'"):
        ask_without_answering(monkeypatch, command, **{name: 2})
