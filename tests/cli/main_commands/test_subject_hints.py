"""The screen and its hints follow a scenario's `subject` and its parent."""

import json
import shlex

import pytest

pytestmark = pytest.mark.slow

SMALL = ("--runs", "30", "--until", "2033", "--no-figures", "--workers", "1")


def read_hints(output):
    lines = output[output.index("Saved:") :].splitlines()[1:]
    return {label: text.strip() for label, _, text in (line.partition(":") for line in lines)}


@pytest.mark.release
def test_every_route_opens_with_the_subject(run_cli):
    output = run_cli("compare", "status_quo", "aukus_delivered", *SMALL).out
    sentence = next(line for line in output.splitlines() if line.startswith("Australia's forces are "))
    assert "Likeliest" in output  # the table of all countries
    why = read_hints(output)["Why"]
    assert why.endswith("Australia --outcome capability.end")
    study = shlex.split(why)[2]
    assert sentence in run_cli("results", study).out
    assert json.loads(run_cli("results", study, "--json").out)["focus"]["rule"] == "subject"
    assert sentence in run_cli("run", "--from", study, "--no-figures", "--workers", "1").out
    assert run_cli("explain", "latest", "--no-figures").out.startswith("Australia's military capability in 2033")
    selected = run_cli("compare", "status_quo", "aukus_delivered", "--country", "Japan", *SMALL).out
    assert "Japan's alignment in 2033" in selected
    assert sentence not in selected


def test_custom_outcome_can_be_the_subject(run_cli, tmp_path):
    outcome = 'sim.Outcome("peak.any", "Peak spending", "% of GDP", "countries", "effort", "any", "mean")'
    (tmp_path / "own.py").write_text(f"import sim\npeak = {outcome}\n", encoding="utf-8")
    (tmp_path / "mine.yaml").write_text("extends: hub_exit\nsubject: peak.Japan\n", encoding="utf-8")
    opening = "\n\nPeak spending (Japan) by 2033 (% of GDP): "
    assert opening in run_cli("compare", "status_quo", "mine.yaml", "--levers", "own.py", *SMALL).out
    assert opening in run_cli("results", "latest").out


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("command", "hint"),
    [
        ("compare status_quo submarines_withheld", "aukus_delivered submarines_withheld"),
        ("compare status_quo mine.yaml", "hub_exit mine.yaml"),
        ("run submarines_withheld", "aukus_delivered submarines_withheld"),
        ("compare aukus_delivered submarines_withheld", None),
        ("compare submarines_withheld --set Japan.trust_in_us=0.2", None),
        ("run status_quo", None),
    ],
)
def test_variant_leads_to_its_parent(run_cli, tmp_path, command, hint):
    (tmp_path / "mine.yaml").write_text("extends: hub_exit\nparameters: {provocation: 0}\n", encoding="utf-8")
    hints = read_hints(run_cli(*command.split(), *SMALL).out)
    assert hints.get("Effect") == (hint and f"pactsim compare {hint} --until 2033")
    assert hint is None or next(iter(hints)) == "Effect"


def test_numbers_name_only_the_changed_power(run_cli):
    output = run_cli("compare", "status_quo", "--set", "China.working_age_change=-30", *SMALL).out
    assert read_hints(output)["Numbers"].endswith("--country CHN")


def test_new_file_has_no_subject(run_cli, tmp_path):
    for name, option in (("child.yaml", "--extends"), ("copy.yaml", "--copy")):
        assert run_cli("new", name, option, "hub_exit").code == 0
        assert "\nsubject:" not in (tmp_path / name).read_text(encoding="utf-8")
    assert "subject" in json.loads(run_cli("schema").out)["properties"]
