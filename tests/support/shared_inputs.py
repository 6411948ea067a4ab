"""Read the checkout's files once in each test process. A command reads them once too, but tests run thousands."""

from __future__ import annotations

from functools import cache, lru_cache
from pathlib import Path

import pytest

from sim.common.parsing import yaml_reader
from sim.common.schema import environment
from sim.common.utils.hashing import hash_folder
from sim.evidence import loader
from sim.evidence.loader import hash_evidence_files
from sim.evidence.paths import find_evidence_folder
from sim.scenario.validation import file_schema

ROOT = Path(__file__).parents[2]

_CACHE_SIZES = (
    (yaml_reader, "_parse_yaml_with_invisible_chars", 400),
    (file_schema, "_add_override_sections", 32),
    (file_schema, "_build_coefficients_model", 16),
)
"""The product sizes these caches for one command. Here they hold all built-in scenarios and editions."""


def share_built_in_inputs(patch: pytest.MonkeyPatch) -> None:
    """Enlarge the caches, and hash the evidence and the source only once. Tests edit only copies of them."""
    for module, name, size in _CACHE_SIZES:
        patch.setattr(module, name, lru_cache(size)(getattr(module, name)))

    known = {folder: hash_evidence_files(folder) for folder in (ROOT / "seeds", find_evidence_folder())}
    patch.setattr(loader, "hash_evidence_files", lambda root: known.get(root) or hash_evidence_files(root))

    source = Path(environment.__file__).parents[2]
    hash_once = cache(hash_folder)
    patch.setattr(
        environment, "hash_folder", lambda root, files: (hash_once if root == source else hash_folder)(root, files)
    )
