"""Times as people write them in a schedule of cuts."""

from boucle.before.dominos.engine import cells


def test_only_clock_times_run_past_midnight() -> None:
    spans = [("22h", "2h"), ("22:30", "00:15"), ("22", "2"), ("10h", "8h")]
    assert [cells.parse_hour(cells.resolve_overnight(*span)) for span in spans] == [26, 24.25, 2, 8]
