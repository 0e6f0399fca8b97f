from datetime import date

import pytest
from dateutil.relativedelta import relativedelta

from boucle.after.recovery import engine as recovery_engine


@pytest.mark.parametrize(
    ("place", "key", "origin", "last"),
    [
        ("FR", "insurer", "2026-01-31", "2026-03-02"),
        ("FR", "request", "2024-02-29", "2026-02-28"),
        ("FR", "dsec", "2025-12-31", "2026-02-28"),
        ("BE-03000", "request", "2021-07-14", "2021-08-13"),  # over the national holiday
        ("BE-03000", "request", "2026-04-30", "2026-06-03"),  # over 1 May, Ascension and Whit Monday
        ("BE-03000", "aid", "2021-08-03", "2021-11-30"),
    ],
)
def test_a_deadline_falls_on_its_last_day(place, key, origin, last):
    [rule] = [each for each in recovery_engine.load_regimes()[place].rules if each.key == key]
    assert rule.compute_last_day(date.fromisoformat(origin)).isoformat() == last


def test_a_plans_delay_is_read_only_if_it_names_a_duration():
    delays = map(recovery_engine.parse_delay, ["Sous 48h", "Sous trois mois", "Dès les dommages recensés"])
    assert list(delays) == [relativedelta(days=2), relativedelta(months=3), None]
