"""Benchmark a group of 100 communes, 20 of them in crisis: its table, its board and its signed report.

python -m benchmarks.group

Each commune in crisis lists 500 doors and 200 households, a tenth of them in difficulty.
"""

import statistics
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from benchmarks import figures, ground

COMMUNES, IN_CRISIS, DOORS, HOUSEHOLDS = 100, 20, 500, 200
STATUSES = ("missing", "to_warn", "to_warn", "warned", "left", "left", "arrived", "well", "well", "well")
MAX_PAGE_MS, MAX_REPORT_MS = 200, 5000


def _start_crisis(place: Any) -> Any:
    from boucle.during.crisis import actions
    from tests.factories import accounts, situations

    return actions.get_or_create_room(situations.situation(place, by=accounts.coordinator(place)))


def _fill(room: Any) -> None:
    from boucle.during.cases.enums import CaseOrigin
    from boucle.during.cases.models import Case, identify
    from boucle.foundation.core import clock
    from tests.factories import rooms

    place = room.situation.territory
    shared = {"situation": room.situation, "territory": place, "instruction": "leave", "status_at": clock.now()}
    doors = [
        Case(**identify(CaseOrigin.ADDRESS, at), kind="address", size=0, headcount=0, **shared) for at in range(DOORS)
    ]
    households = [
        Case(
            **identify(CaseOrigin.STAFF, f"{room.pk}-{at}"),
            kind="household",
            name=f"Foyer {at}",
            status=STATUSES[at % 10],
            **shared,
        )
        for at in range(HOUSEHOLDS)
    ]
    Case.objects.bulk_create([*doors, *households])
    point = {"lat": place.lat, "lon": place.lon}
    room.shelters.create(territory=place, name="Salle des fêtes", opened_at=clock.now(), occupancy=20, **point)
    rooms.signal(room, "Au secours, ma voisine est coincée, l'eau monte")


def _time(run: Callable[[], Any]) -> float:
    started = time.perf_counter()
    run()
    return (time.perf_counter() - started) * 1000


def _publish_report(room: Any) -> None:
    from boucle.during.crisis.reports.actions import drafts, signatures
    from boucle.during.crisis.reports.exports import pdf

    user = room.situation.activated_by
    report = drafts.get_or_create_draft(room=room, user=user)
    room.reports.filter(pk=report.pk).update(sentences={"changed": {"text": "La crue monte."}})
    pdf.export_pdf(signatures.sign_report(report=report, user=user, version=report.version, override_reason="bench"))


def main() -> None:
    ground.setup_with_territories("group")
    from django.test import Client

    from boucle.foundation.territories import actions, queries
    from boucle.foundation.territories.enums import GroupAccess

    communes = list(queries.list_communes(queries.find_by_code("FR-30"))[:COMMUNES])
    group = actions.open_territory(territory=actions.save_basin(name="Vidourle", communes=communes))
    for commune in communes:
        actions.set_group_access(commune=commune, access=GroupAccess.FIGURES)
    for commune in communes[:IN_CRISIS]:
        _fill(_start_crisis(commune))
    room, client = _start_crisis(group), Client()
    client.force_login(room.situation.activated_by)
    for name, url in {"table of communes": f"/t/{group.slug}/communes/", "board": f"/room/{room.pk}/communes/"}.items():
        if client.get(url).status_code != 200:
            raise SystemExit("A page failed.")
        read = partial(client.get, url)
        figures.report(
            f"the group's {name}", statistics.median(_time(read) for _run in range(9)), "ms", at_most=MAX_PAGE_MS
        )
    figures.report(
        "its report: draft, signature and PDF", _time(lambda: _publish_report(room)), "ms", at_most=MAX_REPORT_MS
    )


if __name__ == "__main__":
    figures.run(main)
