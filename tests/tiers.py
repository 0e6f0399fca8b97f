"""Decide which tests `make test` leaves to `make test-slow`. CI runs both."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from functools import cache
from pathlib import Path

import pytest

LIST = Path(__file__).with_name("slow.txt")
SLOW_FIXTURES = frozenset({"browser", "demo", "own_demo"})
QUICK_SHARE = 0.27  # of the measured time; what fits in ten minutes on two cores


def is_slow(item: pytest.Item) -> bool:
    if item.get_closest_marker("main_journey"):
        return False
    needs_more = SLOW_FIXTURES & set(getattr(item, "fixturenames", ())) or item.get_closest_marker("shared")
    return bool(needs_more) or item.nodeid.partition("[")[0] in read_list()


@cache
def read_list() -> frozenset[str]:
    """The list has a file's path, then its slow tests, indented."""
    tests, path = set(), ""
    for line in LIST.read_text("utf-8").splitlines():
        if line.startswith(" "):
            tests.add(f"{path}::{line.strip()}")
        else:
            path = line
    return frozenset(tests)


def rewrite_list(durations: Iterable[tuple[str, float]]) -> None:
    """List the tests that do not fit the quick tier, which takes each file's quickest test, then the next quickest."""
    cases: defaultdict[str, list[float]] = defaultdict(list)
    for test, seconds in durations:
        cases[test.partition("[")[0]].append(seconds)
    budget = QUICK_SHARE * sum(map(sum, cases.values()))
    quick_files: Counter[str] = Counter()
    slow: defaultdict[str, list[str]] = defaultdict(list)
    for test in sorted(cases, key=lambda test: sum(cases[test]) / len(cases[test]) ** 0.75):  # cases overlap a little
        path, _, name = test.partition("::")
        budget -= sum(cases[test])
        if budget > 0 or (not quick_files[path] and sum(cases[test]) < 2):
            quick_files[path] += 1
        else:
            slow[path].append(name)
    lines = ["# Written by `make tiers`: the tests that take too long for `make test`."]
    for path in sorted(slow):
        lines += [path, *(f" {name}" for name in sorted(slow[path]))]
    LIST.write_text("\n".join(lines) + "\n", "utf-8")
