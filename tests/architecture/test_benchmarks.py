"""The benchmarks' runner and report. Nothing is timed here."""

from pathlib import Path

import pytest

from benchmarks import __main__ as runner
from benchmarks import figures

FOLDER = Path(runner.__file__).parent


def test_every_benchmark_can_be_named_and_each_headline_has_a_recorded_figure():
    found = {path.stem for path in FOLDER.glob("*.py") if "figures.run(" in path.read_text(encoding="utf-8")}
    assert found == set(runner.NAMES)
    readme = (FOLDER / "README.md").read_text(encoding="utf-8")
    assert [name for name in runner.HEADLINE if f"| `{name}`" not in readme] == []


def test_a_miss_fails_a_benchmark_only_after_its_last_figure(monkeypatch, capsys):
    def benchmark():
        figures.report("list", 400, "/s", baseline=1600, at_least=0.5, relative=True)
        figures.report("lost", 1, at_most=0)
        figures.report("page", 0.5, "s", baseline=0.1, at_most=1)

    monkeypatch.setattr(figures, "missed", [])
    with pytest.raises(SystemExit, match=str(figures.MISSED_STATUS)):
        figures.run(benchmark)
    assert capsys.readouterr().out.splitlines()[2:] == [
        "| list | 400/s | 1,600/s | ≥0.5× | **no**, 0.25× |",
        "| lost | 1 |  | 0 | **no** |",
        "| page | 0.5 s | 0.1 s | ≤1 s | yes |",
    ]


def test_the_runner_goes_on_after_a_miss_and_a_crash(monkeypatch, capsys):
    statuses = {"benchmarks.start": figures.MISSED_STATUS, "benchmarks.room": 1, "benchmarks.lists": 0}
    monkeypatch.setattr(runner.subprocess, "call", lambda command: statuses[command[2]])
    assert runner.main(["start", "room", "lists 1000"]) == 1
    assert capsys.readouterr().out.endswith("Missed a target: start.\n\nFailed: room.\n\nMet: lists 1000.\n")
