"""Run each mutant in a fork of one pytest process, against the quickest tests that reach its statement."""

import argparse
import gc
import hashlib
import importlib
import inspect
import os
import shelve
import signal
import time
import tomllib
from collections import Counter
from functools import cache
from pathlib import Path

import pytest
from _pytest.runner import runtestprotocol
from django.db import connections

from tests.mutation import mutants

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
ENGINES = tomllib.loads((HERE / "engines.toml").read_text("utf-8"))
REASONS = tomllib.loads((HERE / "reasons.toml").read_text("utf-8"))
EXPLAINED = {name for names in REASONS.values() for name in names}
# A fork cannot share these, nor roll them back.
UNFORKABLE = {"browser", "demo", "own_demo", "live_server", "transactional_db"}
MAX_TESTS = 250  # the exit status says which one failed
CRASHED = 255
HUNG_SECONDS = 5  # of CPU, beyond three times what the tests should take


class Runner:
    def __init__(self, options: argparse.Namespace, saved: shelve.Shelf) -> None:
        self.options = options
        self.engines = options.engines or list(ENGINES)
        self.saved = saved
        self.coverage: dict[pytest.Item, tuple[float, set[str]]] = {}

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        assert not session.testsfailed, "The tests could not be collected."
        self.measure([test for test in session.items if is_forkable(test)])
        django_plugin = session.config.pluginmanager.get_plugin("django")
        with session.config.stash[django_plugin.blocking_manager_key].unblock():
            importlib.import_module("tests.conftest").STAGE.clear()
            connections.close_all()
        gc.freeze()
        for engine in self.engines:
            found = [mutant for path in list_sources(engine) for mutant in mutants.iter_mutants(path)]
            drawn = sorted(found, key=lambda each: digest(self.options.seed + each.name))
            verdicts = Counter(self.judge(mutant, engine) for mutant in drawn[: ENGINES[engine].get("sample")])
            print(f"{engine}: {len(found)} generated, {verdicts.total()} drawn, {dict(verdicts)}", flush=True)
        return True

    def measure(self, tests: list[pytest.Item]) -> None:
        """Note each test's time and statements. Each engine's first test always runs, to warm Django's caches."""
        reached: set[str] = set()
        for path in list_sources(*ENGINES):
            importlib.import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
            mutants.add_probes(path, reached)
        gc.freeze()
        cold = {list_tests(engine)[0] for engine in self.engines}
        for test in tests:
            key = test.nodeid + digest(inspect.getsource(test.function))
            if key not in self.saved or test.path in cold:
                reached.clear()
                start = time.process_time()
                assert passes(test), f"{test.nodeid} fails without a mutant."
                self.saved[key] = (time.process_time() - start, reached)
                cold.discard(test.path)
            self.coverage[test] = self.saved[key]

    def judge(self, mutant: mutants.Mutant, engine: str) -> str:
        key = digest(mutant.source)
        if key in self.saved:
            return "killed"
        if mutant.name in EXPLAINED:
            return "explained"
        covering = [test for test, (_, places) in self.coverage.items() if f"{mutant.path}:{mutant.line}" in places]
        tests, seconds = self.choose_tests(covering, engine)
        status = run_in_fork(tests, mutant, 3 * seconds + HUNG_SECONDS)
        if 0 < status < CRASHED and passes_in_fork(tests[status - 1]):
            self.saved[key] = tests[status - 1].nodeid
            return "killed"
        verdict = {0: "survived", -signal.SIGPROF: "hung"}.get(status, "error")
        print(f"{verdict} ({len(tests)} of {len(covering)} tests) {mutant.name}", flush=True)
        return verdict

    def choose_tests(self, covering: list[pytest.Item], engine: str) -> tuple[list[pytest.Item], float]:
        own = list_tests(engine)
        budget = ENGINES[engine]["seconds"] * self.options.effort
        costs: Counter[object] = Counter()  # by function, so that one long table does not use up the budget
        for test in covering:
            costs[test.function] += self.coverage[test][0]
        tests = []
        seconds = 0.0
        for test in sorted(covering, key=lambda test: (test.path not in own, costs[test.function]))[:MAX_TESTS]:
            if not tests or seconds + self.coverage[test][0] < budget:
                tests.append(test)
                seconds += self.coverage[test][0]
        return tests, seconds


def list_sources(*engines: str) -> list[Path]:
    patterns = [pattern for engine in engines for pattern in ENGINES[engine]["sources"]]
    return sorted(path for pattern in patterns for path in (ROOT / "boucle").glob(pattern))


def list_tests(engine: str) -> list[Path]:
    return [ROOT / "tests" / name for name in ENGINES[engine]["tests"]]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def is_forkable(test: pytest.Item) -> bool:
    commits = any(marker.kwargs.get("transaction") for marker in test.iter_markers("django_db"))
    return not commits and UNFORKABLE.isdisjoint(test.fixturenames)


def passes(test: pytest.Item) -> bool:
    """Naming the session as the next item keeps its fixtures."""
    return not any(report.failed for report in runtestprotocol(test, log=False, nextitem=test.session))


@cache
def passes_in_fork(test: pytest.Item) -> bool:
    """A test that also fails without the mutant has not killed it."""
    return run_in_fork([test], None, 0) == 0


def run_in_fork(tests: list[pytest.Item], mutant: mutants.Mutant | None, cpu_seconds: float) -> int:
    """Return the rank of the first test that fails, 0 if none does, or minus the signal that ended the fork."""
    if pid := os.fork():
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    status = CRASHED
    try:
        signal.setitimer(signal.ITIMER_PROF, cpu_seconds)
        if mutant:
            mutants.load(mutant.path, mutant.source)
        status = next((rank for rank, test in enumerate(tests, 1) if not passes(test)), 0)
    finally:
        os._exit(status)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("engines", nargs="*", help=f"among {', '.join(ENGINES)}; all by default")
    parser.add_argument("--effort", type=float, default=1, help="multiplies the time given to each mutant")
    parser.add_argument("--seed", default="1", help="draws the samples")
    parser.add_argument("-k", default="", help="only these tests, as in pytest: to try a new one on the survivors")
    options = parser.parse_args()
    if unknown := set(options.engines) - set(ENGINES):
        parser.error(f"unknown engine: {', '.join(unknown)}")
    files = [str(path) for engine in ENGINES for path in list_tests(engine)]
    folder = ROOT / "var" / "mutation"
    folder.mkdir(parents=True, exist_ok=True)
    version = digest("".join(path.read_text("utf-8") for path in list_sources(*ENGINES)))
    with shelve.open(str(folder / version)) as saved:
        arguments = [*files, "-qq", "--tb=native", "-p", "no:randomly", "-k", options.k]
        return pytest.main(arguments, plugins=[Runner(options, saved)])


if __name__ == "__main__":
    raise SystemExit(main())
