"""Tests of the manifest and of the descriptions derived from it."""

from __future__ import annotations

import json
import os
from typing import Any

import pytest
from pydantic import ValidationError

import sim
from sim.common.schema.manifest import SEAL_KEY, Manifest, is_manifest_edited
from sim.common.schema.provenance import format_data_year
from sim.output.shared.changes import list_all_changes


def round_trip(manifest: Manifest) -> Manifest:
    text = manifest.to_json()
    assert not is_manifest_edited(text)
    return Manifest.model_validate({key: value for key, value in json.loads(text).items() if key != SEAL_KEY})


def test_manifest_round_trips_through_json(small) -> None:
    manifest = small.make_manifest(failures=2, options={"country": "JPN", "year": 2030})
    assert round_trip(manifest) == manifest


def test_stored_manifest_has_no_absolute_paths(small, tmp_path, monkeypatch) -> None:
    home = tmp_path / "work"
    home.mkdir()
    monkeypatch.chdir(home)
    for file in ("mine.yaml", "../levers.py"):
        (home / file).touch()
    arguments = ("pactsim", "run", str(home / "mine.yaml"), f"--levers={tmp_path / 'levers.py'}", "/no file")
    manifest = small.make_manifest(command=arguments, options={"files": {"ties": {"file": str(home / "mine.yaml")}}})
    stored = json.loads(manifest.to_json())
    assert stored["command"] == ["pactsim", "run", "mine.yaml", f"--levers=..{os.sep}levers.py", "/no file"]
    assert stored["options"]["files"]["ties"]["file"] == "mine.yaml"


def test_display_names(small) -> None:
    titles = {"scenarios": {"status_quo": {}, "nato": {"title": "Asian NATO"}}}
    manifest = small.make_manifest().model_copy(update=titles)
    assert manifest.title("status_quo") == "Status quo"
    assert manifest.title("nato") == "Asian NATO"
    assert manifest.country("AAA") == "Aaa"
    assert manifest.country("XYZ") == "XYZ"
    assert manifest.flashpoint("south_sea") == "South sea"


@pytest.mark.parametrize(
    ("scenario", "sets", "year"),
    [
        ("status_quo", {"countries.PAK": {"name": "Pakistan", "like": "IDN", "near": "IND"}}, 2026),
        ("history_1951", {}, 1951),
        ("nato_1949", {}, 1948),  # This scenario defines all its countries.
    ],
)
def test_data_year_is_that_of_the_evidence(small, scenario: str, sets: dict[str, Any], year: int) -> None:
    resolved = sim.load_scenario(scenario, sets).resolved()
    manifest = small.make_manifest().model_copy(
        update={"scenarios": {"own": resolved}, "created": "2027-01-02T03:04:05Z"}
    )
    assert format_data_year(manifest) == f"Data as of {year}"


def test_study_without_evidence_has_no_data_year(small) -> None:
    assert format_data_year(small.make_manifest(scenarios={}, seeds_fingerprint="")) == ""


def test_metadata_rejects_unknown_references(small) -> None:
    with pytest.raises(ValidationError, match="countries have unknown postures: AAA: hop"):
        small.make_metadata(countries={"AAA": small.make_country_metadata("A", posture="hop")})
    with pytest.raises(ValidationError, match="ties refer to unknown countries: CCC"):
        small.make_metadata("AAA", "BBB", ties=[{"pair": ["AAA", "CCC"], "value": 0.5}])


TRUST = {"path": "countries.JPN.hub_trust", "before": 0.48, "after": 0.3}
QUORUM = {"path": "policies.pact.quorum", "before": 3, "after": 2}
ADDED = {"path": "add", "after": ["BRN", "KHM"]}


def test_overrides_are_grouped_by_scenario(small: Any) -> None:
    names = ("calm", "storm", "flood")
    overrides = {"calm": [TRUST], "storm": [TRUST, QUORUM], "flood": [TRUST, ADDED]}
    manifest = small.make_manifest(names, overrides=overrides)
    assert list_all_changes(manifest) == [
        "Changed: JPN, trust in Hubland: 0.48 → 0.30",
        "Changed: Pact, quorum: 3 → 2 (only in Storm)",
        "Changed: Add: Brunei and Cambodia",
    ]
    assert round_trip(manifest) == manifest


def test_overrides_with_different_old_values_are_listed_separately(small: Any) -> None:
    manifest = small.make_manifest(overrides={"calm": [TRUST], "storm": [{**TRUST, "before": 0.6}]})
    assert list_all_changes(manifest) == [
        "Changed: JPN, trust in Hubland: 0.48 → 0.30 (in Calm)",
        "Changed: JPN, trust in Hubland: 0.60 → 0.30 (in Storm)",
    ]


def test_scenarios_are_lettered_then_numbered(small: Any) -> None:
    manifest = small.make_manifest(tuple(f"s{k}" for k in range(28)))
    assert [manifest.letter(f"s{k}") for k in (0, 1, 25, 26, 27)] == ["A", "B", "Z", "27", "28"]
