"""Find the files under `scenarios/claims`, which say how each of the essays' claims is tested."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sim.common.parsing.yaml_reader import read_yaml
from sim.errors import InputError
from sim.evidence.records import EssayClaim
from sim.scenario.files.search import find_scenario_folders

CLAIMS_FOLDER = "claims"


def find_claims_folder() -> Path:
    """Return the `claims` subfolder of the first scenario folder that has one."""
    for folder in find_scenario_folders():
        if (folder / CLAIMS_FOLDER).is_dir():
            return folder / CLAIMS_FOLDER
    raise InputError.at(f"scenarios/{CLAIMS_FOLDER}", "there is no such folder")


def read_raw_claim_entry(claim: EssayClaim) -> Mapping[str, Any]:
    """Return the unvalidated entry for one claim; empty if there is none."""
    path = find_claims_folder() / f"{claim.document}.yaml"
    entry = read_yaml(path).data.get(claim.id) if path.is_file() else None
    return entry if isinstance(entry, dict) else {}
