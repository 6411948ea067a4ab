"""Studies and links of 0.18.0 keep the meaning of a condition in every spelling that it accepted."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path

import pytest

import sim
from sim.common.schema.migrations import migrate_to_current_format

SCRIPTS = Path(sim.__file__).parent / "extras/web/explorer/scripts"
RESTATED = {
    "posture ≠ ally": "(posture ≠ ally or posture == pact)",
    "posture≠ally": "(posture≠ally or posture == pact)",
    "posture == us_ally": "(posture == us_ally and posture != pact)",
    "posture == “the US-ally”": "(posture == “the US-ally” and posture != pact)",
    "POSTURE != 'ALLY'.": "(POSTURE != 'ALLY'. or POSTURE == pact)",
    "posture == US (ally)": "(posture == US (ally) and posture != pact)",
    "posture.Korea (South) == ally": "(posture.Korea (South) == ally and posture.Korea (South) != pact)",
    "!Japan.posture == ally": "!(Japan.posture == ally and Japan.posture != pact)",
    "not(posture[JPN] != ally or(war))": "not((posture[JPN] != ally or posture[JPN] == pact) or(war))",
    "(war.KOR ) and posture == hedge": "(war.KOR >= 1 ) and posture == hedge",
    "war.KOR ≥ 1": "war.KOR ≥ 1",
}


def build_scenario(condition):
    pact = {"type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN"]}
    tariff = {"type": "tariff", "start": 2027, "change": 20, "when": condition}
    return {"extends": "status_quo", "policies": [pact, tariff]}


@pytest.mark.parametrize(("condition", "expected"), RESTATED.items())
def test_condition_of_a_study_is_restated(condition, expected):
    stored = {"format_version": 3, "scenario": build_scenario(condition)}
    migrated = migrate_to_current_format(stored, Path("manifest.json"))
    assert sim.load_scenario(migrated["scenario"]).policies[-1].when == expected


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
def test_condition_of_a_link_is_restated(tmp_path):
    """The link inherits its pact."""
    shutil.copy(SCRIPTS / "link-upgrade.js", tmp_path)
    (tmp_path / "data.js").write_text("export const data = {}, countryNames = () => ({});", "utf-8")
    script = f"""
        import {{ upgradeLinkedScenario }} from "./link-upgrade.js";
        const policies = {json.dumps(list(RESTATED))}.map((when) => ({{ type: "tariff", when }}));
        upgradeLinkedScenario({{ extends: "asian_nato", policies }}, 4);
        console.log(JSON.stringify(policies.map(({{ when }}) => when)));
    """
    (tmp_path / "main.mjs").write_text(script, "utf-8")
    output = subprocess.run(["node", "main.mjs"], cwd=tmp_path, capture_output=True, check=True).stdout
    assert json.loads(output) == list(RESTATED.values())
