"""Helpers that `test_pages.py` shares with other tests."""

from django.urls import reverse

from boucle.before.dominos.models import Inventory, Schedule


def url(name: str, *args: object) -> str:
    return reverse(f"dominos:{name}", args=args)


def every_public_page(made: Inventory, schedule: Schedule) -> list[str]:
    run = url("run", made.slug, schedule.slug)
    return [
        url("list", made.territory.slug),
        url("inventory", made.slug),
        f"{run}?show=people",
        url("services", made.slug),
        *(url("service", made.slug, code) for code in ("feeder", "mast", "pump", "water")),
        url("outline", made.slug),
        url("services_csv", made.slug),
        url("needs_csv", made.slug),
        url("measures_csv", made.slug),
        run,
        *(f"{run}?t={minute}" for minute in (1020, 1110, 1145, 1200)),
        f"{run}?why=secret1",
        url("ranking", made.slug, schedule.slug),
        url("schedule_csv", made.slug, schedule.slug),
        url("timeline_csv", made.slug, schedule.slug),
        url("moment", made.slug, schedule.slug) + "?t=1145",
    ]
