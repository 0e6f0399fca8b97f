"""Benchmark the comparison of the longest revisions, and the reading of a long report.

python -m benchmarks.long_texts
"""

from benchmarks import figures, ground

WORDS = 1500
SESSIONS = 40


def main() -> None:
    ground.setup_database("long_texts")
    from boucle.after.library.engine.report_parser import parse_report
    from boucle.commons.moderation.engine import diff_texts
    from tests.factories.library import REPORT

    before, after = (" ".join(f"mot{number % period}" for number in range(WORDS)) for period in (40, 39))
    figures.report("comparing two revisions", figures.time_call(lambda: diff_texts(before, after))[0], "s", at_most=5)
    body = REPORT.partition("SESSION 1")[2].partition("\n")[2]
    report = REPORT + "".join(f"\nSESSION {number} – Thème {number}{body}" for number in range(3, SESSIONS))
    figures.report("reading a report", figures.time_call(lambda: parse_report(report))[0], "s", at_most=2)


if __name__ == "__main__":
    figures.run(main)
