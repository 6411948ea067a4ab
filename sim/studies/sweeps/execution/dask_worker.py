"""The payload that carries a sweep to Dask workers, and the task that they run."""

from __future__ import annotations

import hashlib
import json
import pickle
import shutil
import tempfile
import weakref
import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from threading import Lock

from distributed import get_worker

from sim.common.parsing.files import display_path
from sim.common.schema.environment import hash_source_code, package_versions
from sim.common.utils.hashing import hash_file_content
from sim.errors import InputError, InputProblem, SourceLocation
from sim.evidence.loader import Evidence, hash_evidence_files, load_evidence
from sim.policy.plugins import get_loaded_plugins, load_plugin_sources
from sim.studies.sweeps.design import SweepDesignPoints
from sim.studies.sweeps.execution.runner import SweepUnitRunner
from sim.studies.sweeps.plan import PreparedSweep, SweepPlan
from sim.version import program_version

MAX_CACHED_RUNNERS = 2
"""Number of recent sweeps that a worker keeps loaded."""


class IncompatibleWorkerError(Exception):
    """Raised on a worker whose results could differ from those of the client."""

    def __init__(self, worker: str, reason: str) -> None:
        super().__init__(worker, reason)
        self.worker = worker
        self.reason = reason


@dataclass(frozen=True)
class SweepWorkerPayload:
    """Everything that a worker needs to run a sweep without access to the client's files.

    Attributes:
        plan: The sweep's plan.
        points: The points of its design.
        year: The edition of the evidence.
        seeds: Contents of the evidence files, by path relative to the evidence folder.
        levers: Contents of the files that define custom policies, by path.
    """

    plan: SweepPlan
    points: SweepDesignPoints
    year: int | None
    seeds: Mapping[str, bytes]
    levers: Mapping[str, bytes]

    @classmethod
    def from_sweep(cls, sweep: PreparedSweep, evidence: Evidence) -> SweepWorkerPayload:
        """Read the files that a sweep depends on, raising an `InputError` if one has changed since it was loaded."""
        plugins = get_loaded_plugins()
        levers = {plugin.file: Path(plugin.file).read_bytes() for plugin in plugins}
        changed = [plugin.file for plugin in plugins if hash_file_content(levers[plugin.file]) != plugin.sha256]
        root = evidence.root
        if hash_evidence_files(root) != sweep.plan.seeds:
            changed.append(display_path(root))
        if changed:
            raise InputError(
                InputProblem(SourceLocation(name), "", "has changed since it was read") for name in changed
            )
        seeds = {path.relative_to(root).as_posix(): path.read_bytes() for path in root.rglob("*.yaml")}
        return cls(sweep.plan, sweep.points, evidence.year, seeds, levers)

    def serialise(self) -> bytes:
        """Pickle the payload behind a line of JSON with version numbers, which any release can read."""
        return json.dumps(collect_versions_workers_must_match()).encode() + b"\n" + zlib.compress(pickle.dumps(self), 1)


def collect_versions_workers_must_match() -> dict[str, str]:
    """Return the versions that must match for two processes to produce identical results, by display name."""
    packages = package_versions(("numpy", "pyarrow"))
    return {"pactsim": program_version(), "source of pactsim": hash_source_code()[:12], **packages}


def hash_payload(content: bytes) -> str:
    """Return the SHA-256 of a serialised payload."""
    return hashlib.sha256(content).hexdigest()


_runners: dict[str, SweepUnitRunner] = {}
_runners_lock = Lock()


def run_unit_task(payload: bytes, payload_hash: str, unit: int) -> bytes:
    """Run one unit on a Dask worker and return its Parquet file. `dask_runner.TASK_EXPRESSION` calls this by name."""
    with _runners_lock:
        if payload_hash not in _runners:
            _runners[payload_hash] = _load_runner_from_payload(payload)
        runner = _runners[payload_hash]
        while len(_runners) > MAX_CACHED_RUNNERS:
            oldest = next(iter(_runners))
            del _runners[oldest]
    return runner.run_unit(unit)


def _load_runner_from_payload(content: bytes) -> SweepUnitRunner:
    """Unpack a serialised payload and load its custom policies and evidence in this process."""
    worker = get_worker()
    header, _, body = bytes(content).partition(b"\n")
    _check_versions(json.loads(header), worker.address)
    payload: SweepWorkerPayload = pickle.loads(zlib.decompress(body))
    _register_policy_types(payload.levers, worker.address)

    folder = Path(tempfile.mkdtemp(prefix="pactsim-seeds-", dir=worker.local_directory))
    for name, file_content in payload.seeds.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(file_content)
    runner = SweepUnitRunner(payload.plan, payload.points, load_evidence(folder, payload.year))
    weakref.finalize(runner, shutil.rmtree, folder, ignore_errors=True)
    return runner


def _check_versions(required: Mapping[str, str], worker: str) -> None:
    """Raise `IncompatibleWorkerError` unless this process has the client's versions."""
    installed = collect_versions_workers_must_match()
    mismatches = [
        f"{name} {installed.get(name, 'missing')} instead of {version}"
        for name, version in required.items()
        if installed.get(name) != version
    ]
    if mismatches:
        reason = f"this worker has {', '.join(mismatches)}; install the same versions there"
        raise IncompatibleWorkerError(worker, reason)


def _register_policy_types(sources: Mapping[str, bytes], worker: str) -> None:
    """Load the user's policy files, unless the worker already holds another version of one of them."""
    loaded_hashes = {plugin.file: plugin.sha256 for plugin in get_loaded_plugins()}
    for name, content in sources.items():
        if name in loaded_hashes and loaded_hashes[name] != hash_file_content(content):
            raise IncompatibleWorkerError(worker, "has different policy types loaded from an earlier study; restart it")
    try:
        load_plugin_sources(sources)
    except InputError as error:
        reason = f"cannot load the policy types: {error.problems[0]}; restart it"
        raise IncompatibleWorkerError(worker, reason) from None
