"""Every comparison leads to the split of its effects, or to a command that works."""

import json
import re
import shlex
import shutil
import signal

import pytest
from portable import with_slashes

from sim.studies.explanation.effect_parts import EffectSplitter

pytestmark = pytest.mark.slow

QUICK = ("--runs", "4", "--until", "2029", "--no-figures")
PLUGIN = '''
from typing import Literal
from sim.policy import Policy

class Levy(Policy):
    """A tariff."""

    example = "{{type: levy, start: 2027}}"
    type: Literal["levy"]

    def apply(self, levers, grid):
        levers.tariff += {points} * grid.cover(self.span)[:, None]
'''


def read_hint(result):
    assert result.code == 0, result.err
    (line,) = [line for line in result.out.splitlines() if line.startswith("Why:")]
    return shlex.split(with_slashes(line))[2:]


def read_advice(result):
    assert result.code == 2
    return shlex.split(with_slashes(result.err).rpartition(": pactsim ")[2])


def read_screen(result):
    assert result.code == 0, result.err
    return result.out.partition("Saved:")[0]


@pytest.mark.release
def test_the_hint_and_against_give_the_same_screen(run_cli, tmp_path):
    tweak = ("--set", "Japan.trust_in_us=0.1", "--set", "Japan.tariff=40")
    hint = read_hint(run_cli("compare", "status_quo", *tweak, "--results", "my results", *QUICK))
    screen = read_screen(run_cli(*hint))
    assert screen.startswith("Japan's alignment in 2029 is 0.")
    assert "Which change did it?" in screen

    (folder,) = tmp_path.glob("my results/explain-*")
    assert "(figures/why.png)" in (folder / "summary.md").read_text(encoding="utf-8")
    assert read_screen(run_cli("explain", "Japan", "latest", "--results", "my results", "--no-figures")) == screen
    assert read_screen(run_cli("explain", "status_quo", "Japan", "--against", "status_quo", *tweak, *QUICK)) == screen
    assert read_screen(run_cli("run", "--from", str(folder), "--no-figures")) == screen
    assert "90% interval" in run_cli("results", str(folder), "--details").out


@pytest.mark.parametrize(
    ("policy", "expected"),
    [
        (
            "{type: government, start: 2028, end: 2034, countries: [PHL], orientation: -0.7}",
            ["Philippines"],
        ),
        (
            "{type: conquest, start: 2028, countries: [TWN]}, "
            "{type: treaty_offer, start: 2028, countries: [KOR], ended: true}",
            ["Taiwan", "--outcome", "conquered.end"],
        ),
    ],
)
def test_the_hint_follows_the_headline_on_a_fading_effect_or_a_conquest(run_cli, tmp_path, policy, expected):
    (tmp_path / "mine.yaml").write_text(f"extends: status_quo\npolicies: [{policy}]", encoding="utf-8")
    assert read_hint(run_cli("compare", "status_quo", "mine.yaml", "--runs", "40", "--no-figures"))[2:] == expected


@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("compare status_quo tariffs_rise us_retreat", "US retreat vs. Status quo"),
        ("compare mine/", "Japan, trust in the US: 0.48 → 0.20"),
        ("run us_retreat", "Japan in 2029 under US retreat"),
        ("sweep us_retreat --vary step=0.5,1", "Japan in 2029 under US retreat"),
    ],
)
def test_other_studies_get_a_command_that_works(run_cli, tmp_path, command, expected):
    (tmp_path / "mine").mkdir()
    for code in ("AUS", "JPN"):
        text = f"extends: status_quo\ncountries: {{{code}: {{trust_in_us: 0.2}}}}"
        (tmp_path / "mine" / f"{code}.yaml").write_text(text, encoding="utf-8")
    run_cli(*command.split(), *QUICK)
    advice = read_advice(run_cli("explain", "latest", "Japan"))
    assert expected in read_screen(run_cli(*advice, "--runs", "4", "--no-figures"))


def test_a_study_is_split_only_as_it_was_saved(run_cli, tmp_path):
    run_cli("compare", "status_quo", "tariffs_rise", *QUICK)
    assert read_advice(run_cli("explain", "latest", "Japan", "--seed", "1"))[-2:] == ["--seed", "1"]
    assert "did you mean 'crises'" in run_cli("explain", "latest", "--outcome", "crisis").err

    (file,) = tmp_path.glob("results/*/manifest.json")
    file.write_text(json.dumps({**json.loads(file.read_text(encoding="utf-8")), "law": 8}), encoding="utf-8")
    refusal = run_cli("explain", "latest", "Japan")
    assert "version 8 of the model" in refusal.err
    assert read_advice(refusal)[:2] == ["run", "--from"]


def test_a_custom_policy_is_split_until_its_code_changes(run_cli, tmp_path):
    (tmp_path / "levy.py").write_text(PLUGIN.format(points=30), encoding="utf-8")
    text = "extends: status_quo\npolicies: [{type: levy, start: 2027}, {type: commitment, start: 2027, change: -0.5}]"
    (tmp_path / "mine.yaml").write_text(text, encoding="utf-8")
    hint = read_hint(run_cli("compare", "status_quo", "mine.yaml", "--levers", "levy.py", *QUICK))
    rows = json.loads(run_cli(*hint, "--json", "--no-figures").out)["effect_parts"]
    assert rows[1]["label"] == "Levy (2027)"
    assert rows[1]["difference"] < 0

    (tmp_path / "levy.py").write_text(PLUGIN.format(points=5), encoding="utf-8")
    refusal = run_cli(*hint, "--year", "2028")
    assert (refusal.code, refusal.out) == (2, "")
    assert "now give other results" in refusal.err


@pytest.mark.release
def test_against_splits_a_custom_policy_only_on_request(run_cli, tmp_path):
    (tmp_path / "levy.py").write_text(PLUGIN.format(points=30), encoding="utf-8")
    (tmp_path / "mine.yaml").write_text("extends: status_quo\npolicies: [{type: levy, start: 2027}]", encoding="utf-8")
    command = ("explain", "mine.yaml", "Japan", "--against", "status_quo", "--levers", "levy.py", *QUICK)
    plain = run_cli(*command)
    assert "Through what?" not in read_screen(plain)
    assert "add --outcome alignment" in plain.err
    assert "Through what?" in read_screen(run_cli(*command, "--outcome", "alignment"))


def test_a_scenario_or_country_keeps_its_name(run_cli, compared, tmp_path):
    for name in ("us_retreat", "Japan"):
        shutil.copytree(compared.folder, tmp_path / "results" / name)
    assert "\nJapan in 2029 under US retreat" in run_cli("explain", "us_retreat", "Japan", *QUICK).out
    plain = run_cli("explain", "Japan", *QUICK, "--details").out
    assert plain.startswith("Japan ")
    assert "\nAsian NATO, offer of 2027" in plain
    assert "not the scenario's effect, which --against" in " ".join(plain.split())


def test_ctrl_c_during_the_split_keeps_the_choices(run_cli, monkeypatch, tmp_path):
    monkeypatch.setattr(EffectSplitter, "measure_between", lambda *_: signal.raise_signal(signal.SIGINT))
    command = ("explain", "us_retreat", "Japan", "--against", "status_quo", *QUICK)
    result = run_cli(*command)
    assert result.code == 130
    assert "saved without the table effect_parts" in " ".join(result.err.split())
    assert len(list(tmp_path.glob("results/explain-*/tables/terms.*"))) == 1


def test_against_refuses_files_with_different_runs_until_it_is_given_a_number(run_cli, tmp_path):
    (tmp_path / "base.yaml").write_text("extends: status_quo\nreplicates: 3\nseed: 5", encoding="utf-8")
    (tmp_path / "mine.yaml").write_text("extends: tariffs_rise\nreplicates: 7", encoding="utf-8")
    command = ("explain", "mine.yaml", "Japan", "--against", "base.yaml", "--until", "2027", "--no-figures")
    assert "--runs 7 or --runs 3" in run_cli(*command).err
    assert "3 paired runs" in read_screen(run_cli(*command, "--runs", "3"))


def test_the_hint_explains_a_changed_chance(run_cli):
    result = run_cli("compare", "asian_nato", "--set", "pact.quorum=2", *QUICK, "--runs", "100")
    after, before = re.search(r"forms by 2029 in (\S+) of runs, instead of (\S+)\.", result.out).groups()
    screen = read_screen(run_cli(*read_hint(result), "--no-figures"))
    assert f"is {after}, instead of {before}, mostly through a lower quorum" in screen
    total, first, *_ = json.loads(run_cli("results", "latest", "--json").out)["pact_parts"]
    assert (total["part"], first["part"]) == ("total", "terms")


def test_a_headline_on_spending_is_explained_by_the_demand(run_cli):
    result = run_cli("compare", "status_quo", "--set", "burden_demand.target=6", *QUICK, "--runs", "40")
    headline = r"Mean defence spending to \d+ differs most in (.*?): (\S+)% of GDP, instead of (\S+)%"
    country, after, before = re.search(headline, " ".join(result.out.split())).groups()
    assert re.search(r"Why: .* --outcome effort.mean", result.out)
    finding = " ".join(run_cli("explain", "latest", "--no-figures").out.split())
    size = re.match(rf"(?i){country}'s? mean .*? is (\S+)% of GDP higher, mostly through demands by", finding)[1]
    assert float(size) == pytest.approx(float(after) - float(before), abs=0.0101)


def test_the_hint_of_a_refusal_repeats_the_comparisons_runs(run_cli, tmp_path):
    (tmp_path / "base.yaml").write_text("extends: status_quo\nseed: 7", encoding="utf-8")
    result = run_cli("compare", "base.yaml", "asian_nato", "--runs", "70", "--until", "2027", "--no-figures")
    share, cost = re.search(r"Australia +(\d+%) +\d+% +(.*)", result.out).groups()
    lines = run_cli(*read_hint(result), "--no-figures").out.splitlines()
    willing = f"Australia is the least willing: it would sign in {share} of runs"
    assert f"{willing}. Its largest cost is {cost}" in " ".join(lines)
    assert len(lines) <= 30


def test_latest_passes_over_an_explanation_that_lacks_what_is_asked_for(run_cli, tmp_path):
    result = run_cli("compare", "status_quo", "tariffs_rise", "--set", "add+=Cambodia", *QUICK)
    assert "Isolate:" not in result.out  # scenarios must share their countries
    (comparison,) = tmp_path.glob("results/compare-*")
    run_cli("explain", "latest", "Japan", "--no-figures")
    for command in ("plot --figure overview --format svg", "export --table comparison", "results --outcome crises"):
        result = run_cli(*command.split())
        assert result.code == 0
        assert comparison.name[-8:] in result.out
    plain = run_cli("export")
    assert "effect_parts.csv" in plain.out


def test_the_hint_passes_over_a_sentence_without_a_number(run_cli, tmp_path):
    (tmp_path / "mine.yaml").write_text("extends: supplies_cut\n", encoding="utf-8")  # without its subject
    result = run_cli("compare", "status_quo", "mine.yaml", *QUICK, "--runs", "40")
    assert "no country differs clearly from the baseline. South Korea loses most" in result.out
    assert read_hint(result)[2:] == ["South Korea", "--outcome", "economic_loss.sum"]


@pytest.mark.parametrize(("timing", "is_split"), [("start: 2027", True), ("when: serious_crisis", False)])
def test_a_chance_is_split_unless_a_custom_policy_would_run_again(run_cli, tmp_path, timing, is_split):
    (tmp_path / "levy.py").write_text(PLUGIN.format(points=30), encoding="utf-8")
    (tmp_path / "mine.yaml").write_text(f"extends: asian_nato\npolicies: [{{type: levy, {timing}}}]", encoding="utf-8")
    run_cli("compare", "asian_nato", "mine.yaml", "--levers", "levy.py", *QUICK)
    result = run_cli("explain", "latest", "--outcome", "pact", "--levers", "levy.py", "--json", "--no-figures")
    assert ("pact_parts" in json.loads(result.out)) == is_split
    assert ("only by change" in " ".join(result.err.split())) != is_split


@pytest.mark.release
def test_a_year_outranks_the_chance_of_the_pact(run_cli):
    run_cli("compare", "asian_nato", "--set", "pact.quorum=2", *QUICK, "--runs", "100")
    assert read_screen(run_cli("explain", "latest", "--no-figures")).startswith("The pact's chance by 2029")
    assert "2028" in read_screen(run_cli("explain", "latest", "--year", "2028", "--no-figures")).splitlines()[0]


def test_braces_in_the_unit_of_a_custom_policy_stay_text(run_cli, tmp_path):
    code = PLUGIN.format(points="self.size").replace("import Policy", "import Policy, unit")
    field = '    size: float = Field(1, description="Size", json_schema_extra=unit("points of {x}"))\n'
    code = "from pydantic import Field" + code.replace("    def apply", field + "    def apply")
    (tmp_path / "levy.py").write_text(code, encoding="utf-8")
    (tmp_path / "mine.yaml").write_text("extends: status_quo\npolicies: [{type: levy, start: 2027}]", encoding="utf-8")
    hint = read_hint(run_cli("compare", "mine.yaml", "--set", "levy.size=30", "--levers", "levy.py", *QUICK))
    assert "30 points of {x}" in run_cli(*hint, "--json", "--no-figures").out


def test_a_group_is_one_change_on_the_screen_and_keeps_the_rows_of_its_members(run_cli):
    run_cli("compare", "status_quo", "--set", "allies.trust_in_us=0.2", "--set", "AUS.trust_in_us=0.9", *QUICK)
    screen = read_screen(run_cli("explain", "latest", "Japan", "--no-figures"))
    assert "The allies, trust in the US: 0.20 (3 of 4)" in screen
    assert "Korea" not in screen
    tables = json.loads(run_cli("results", "latest", "--json").out)
    parts = {row["part"]: row["difference"] for row in tables["effect_parts"] if row["split"] == "change"}
    assert set(parts) == {f"countries.{code}.hub_trust" for code in ("AUS", "JPN", "KOR", "PHL")}
    assert len(tables["group_parts"]) == 2
    for row in tables["group_parts"]:
        assert row["difference"] == pytest.approx(sum(parts[path] for path in row["part"].split()))


def test_latest_may_be_a_threshold(run_cli):
    options = ("--set=horizon.end=2028", "--runs=4", "--no-figures", "--workers=1")
    run_cli("compare", "status_quo", "tariffs_rise", *options)
    run_cli("tipping", "status_quo", "--vary=tariff=0:80", "--points=2", "--until=MEAN(trust.VNM)<0.3", *options)
    explanation = json.loads(run_cli("explain", "latest", "Japan", "--json", "--no-figures", "--workers=1").out)
    assert "status_quo_varied" in explanation["path"]


@pytest.mark.release
def test_latest_does_not_pass_over_an_unfinished_sweep(run_cli, tmp_path):
    run_cli("compare", "status_quo", "tariffs_rise", *QUICK)
    run_cli("explain", "latest", "Japan", "--no-figures")
    (tmp_path / "results/sweep-killed-00000000").mkdir()
    (tmp_path / "results/sweep-killed-00000000/unfinished.json").write_text("{}", encoding="utf-8")
    run_cli("explain", "status_quo", "Japan", *QUICK)
    for command, kind in (("export --table comparison", "compare"), ("plot --figure why", "explain")):
        message = " ".join(run_cli(*command.split()).err.split())
        assert "latest: is sweep-killed-00000000" in message
        assert f"the last study that does is {kind}-" in message


def test_setting_the_runs_of_a_saved_study_gets_a_note(run_cli):
    run_cli("compare", "status_quo", "tariffs_rise", *QUICK)
    for command in (("explain", "latest"), ("run", "--from", "latest")):
        assert "--set replicates=3 has no effect" in run_cli(*command, "--set", "replicates=3", "--no-figures").err


@pytest.mark.release
def test_set_changes_a_saved_comparison_as_it_changes_a_new_one(run_cli):
    compare = ("compare", "status_quo", "us_retreat", "tariffs_rise", *QUICK)
    sets = ("--set", "C:Japan.trust_in_us=0.1", "--set", "provocation=0.3")
    run_cli(*compare)
    result = run_cli("explain", "latest", "Japan", "--scenario", "C", *sets, "--json", "--no-figures")
    total = json.loads(result.out)["effect_parts"][0]

    study = json.loads(run_cli(*compare, *sets, "--json").out)
    key = (study["scenarios"][2], "alignment.end", "JPN")
    (effect,) = [row for row in study["comparison"] if (row["b"], row["outcome"], row["scope"]) == key]
    assert (total["level_a"], total["difference"]) == pytest.approx((effect["level_a"], effect["difference"]))
