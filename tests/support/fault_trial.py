"""A pytest plugin that puts small faults into `sim/`, one at a time, and names the first test that catches each.

Without `--faults`, it records the time of each test and the functions that the test reaches in its own process.
With that option, it tries each fault in a fork of the process, so it does not run on Windows.
"""

import gc
import importlib
import json
import os
import random
import signal
import sys
import time
from collections import Counter
from itertools import pairwise
from pathlib import Path
from types import CodeType, FunctionType
from typing import NamedTuple

import libcst
import pytest
from libcst.metadata import MetadataWrapper, PositionProvider
from mutmut.mutation.mutators import mutation_operators

ROOT = Path(__file__).parents[2]
RECORDS = ROOT / ".test-reports" / "reach"
FOLDERS = ("model", "scenario", "studies")
KINDS = ("number", "name", "operator", "operator.unary", "keyword", "if_expression", "assignment.augmented")
"""The kinds of mutmut's faults that change a value. The others change a message, or mostly raise an error at once."""


def pytest_addoption(parser):
    parser.addoption("--faults", type=int, help=f"the number of faults in each of {FOLDERS}")
    parser.addoption("--fault-seed", type=int, default=0)
    parser.addoption("--fault-budget", type=float, default=30, help="seconds of tests after which a fault survives")


def pytest_configure(config):
    config.pluginmanager.register(Trial() if config.getoption("faults") else Recorder())


class Recorder:
    """Writes a line for each test: its name, its seconds, and its functions. Both include its fixtures."""

    def __init__(self):
        self.started = set()
        self.fixtures = {}
        RECORDS.mkdir(parents=True, exist_ok=True)
        sys.monitoring.use_tool_id(sys.monitoring.COVERAGE_ID, __name__)
        sys.monitoring.register_callback(sys.monitoring.COVERAGE_ID, sys.monitoring.events.PY_START, self.note_start)
        sys.monitoring.set_events(sys.monitoring.COVERAGE_ID, sys.monitoring.events.PY_START)

    def note_start(self, code, _offset, disable=sys.monitoring.DISABLE):
        self.started.add((code.co_filename, code.co_qualname))
        return disable

    def measure(self):
        """Yield to a step of pytest. Return its result, and then its seconds and functions."""
        self.started.clear()
        sys.monitoring.restart_events()
        start = time.perf_counter()
        result = yield
        prefix = f"{ROOT}/sim/"
        reach = {f"{file.removeprefix(prefix)}:{name}" for file, name in self.started.copy() if file.startswith(prefix)}
        return result, (time.perf_counter() - start, reach)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        result, self.fixtures[fixturedef.argname] = yield from self.measure()
        return result

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_call(self, item):
        result, own = yield from self.measure()
        seconds, reach = zip(own, *filter(None, map(self.fixtures.get, item.fixturenames)), strict=True)
        with (RECORDS / f"{os.getpid()}.jsonl").open("a", encoding="utf-8") as file:
            print(json.dumps([item.nodeid, sum(seconds), list(set().union(*reach))]), file=file)
        return result


class Fault(NamedTuple):
    file: str  # from sim/
    function: str
    description: str
    source: str


def draw_faults(folder, count, seed):
    """Yield a random sample of the faults that mutmut can put into the functions of a folder."""
    candidates = []
    for path in sorted((ROOT / "sim" / folder).rglob("*.py")):
        parsed = MetadataWrapper(libcst.parse_module(path.read_text(encoding="utf-8")))
        for node, function in iter_nodes(parsed.module):
            for node_type, kind, mutate in mutation_operators:
                if kind in KINDS and isinstance(node, node_type):
                    candidates += [(path, parsed, function, node, new) for new in mutate(node)]
    for path, parsed, function, old, new in random.Random(seed).sample(candidates, count):
        file, line = path.relative_to(ROOT / "sim").as_posix(), parsed.resolve(PositionProvider)[old].start.line
        before, after = map(parsed.module.code_for_node, (old, new))
        description = f"sim/{file}:{line}: {before!r} becomes {after!r}"
        yield Fault(file, function, description, parsed.module.deep_replace(old, new).code)


def iter_nodes(node, scope=""):
    """Yield each node in the body of a function or method, with the name of that function."""
    for child in node.children:
        if isinstance(child, libcst.FunctionDef):
            nodes = [child.body]
            while nodes:
                inner = nodes.pop()
                yield inner, scope + child.name.value
                nodes += [] if isinstance(inner, libcst.Annotation) else inner.children
        elif isinstance(child, libcst.ClassDef):
            yield from iter_nodes(child.body, f"{scope}{child.name.value}.")


def insert_fault(fault):
    """Give the function its faulty code in this process."""
    module = importlib.import_module("sim." + fault.file.removesuffix(".py").replace("/", "."))
    codes = [compile(fault.source, module.__file__, "exec")]
    for code in codes:  # the list grows
        codes += [inner for inner in code.co_consts if isinstance(inner, CodeType)]
    faulty = [code for code in codes if code.co_qualname == fault.function][-1]
    gc.unfreeze()
    functions = [one for one in gc.get_objects() if type(one) is FunctionType and one.__globals__ is vars(module)]
    (function,) = [one for one in functions if one.__code__.co_qualname == fault.function]
    function.__code__ = faulty


def select_tests(fault, items, records):
    """Return the tests that reach a fault. Quick ones come first, from many files, and most of all from its folder."""
    near = (f"tests/{fault.file.partition('/')[0]}/", "tests/reference/")
    reaching = {test: seconds for test, seconds, reach in records if f"{fault.file}:{fault.function}" in reach}
    counts, ranks = Counter(), {}
    for item in sorted((item for item in items if item.nodeid in reaching), key=lambda item: reaching[item.nodeid]):
        counts[item.path] += 1
        ranks[item] = reaching[item.nodeid] * counts[item.path] * (0.1 if item.nodeid.startswith(near) else 1)
    return sorted(ranks, key=ranks.get)


def run_until_caught(tests, budget):
    deadline = time.monotonic() + budget
    for count, (test, following) in enumerate(pairwise([*tests, None])):
        if time.monotonic() > deadline:
            return f"survives {count} of {len(tests)} tests"
        test.ihook.pytest_runtest_protocol(item=test, nextitem=following)
        if test.session.testsfailed:
            return f"caught by {test.nodeid}"
    return f"survives all {len(tests)} tests"


def try_fault(fault, tests, budget):
    """Return what becomes of some tests in a fork of this process, with a fault or with None."""
    reader, writer = os.pipe()
    if not (child := os.fork()):
        try:
            signal.alarm(int(budget) + 120)
            if fault:
                insert_fault(fault)
            os.write(writer, run_until_caught(tests, budget).encode())
        finally:
            os._exit(0)
    os.close(writer)
    os.waitpid(child, 0)
    with os.fdopen(reader) as pipe:
        return pipe.read() or "no result: the tests hang, or the fault cannot be inserted"


def judge_fault(fault, tests, budget):
    """Return what becomes of a fault. A test that fails without it has caught nothing."""
    outcome = try_fault(fault, tests, budget)
    failed = [test for test in tests if outcome.endswith(test.nodeid)]
    if failed and try_fault(None, failed, budget).endswith(failed[0].nodeid):
        return f"no result: {failed[0].nodeid} also fails without the fault"
    return outcome


class Trial:
    """Replaces the loop over the selected tests by one over faults."""

    def pytest_report_teststatus(self):
        return "", "", ""

    def pytest_runtestloop(self, session):
        option = session.config.getoption
        lines = (line for path in RECORDS.iterdir() for line in path.read_text(encoding="utf-8").splitlines())
        records = [(test, seconds, set(map(sys.intern, reach))) for test, seconds, reach in map(json.loads, lines)]
        for folder in FOLDERS:
            for fault in draw_faults(folder, option("faults"), option("fault_seed")):
                outcome = judge_fault(fault, select_tests(fault, session.items, records), option("fault_budget"))
                print(f"\n{fault.description}\n    {outcome}", flush=True)
        return True
