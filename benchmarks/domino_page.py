"""Benchmark a simulation page for a commune of 500 services.

python -m benchmarks.domino_page

The page is requested through Django, for a different minute each time to bypass the page cache. The target is 200 ms;
the engine's run of the same schedule is timed too, to reveal a slow machine.
"""

from datetime import date
from typing import Any

from benchmarks import figures, ground

SERVICES, REPEATS, MAX_SECONDS = 500, 15, 0.2
SERVICES_PER_FEEDER = 20


def main() -> None:
    ground.setup_database("domino_page", fresh=True)
    _measure(_seed_inventory())


def _seed_inventory() -> Any:
    """Import feeders, battery-backed masts, pumps, reservoirs and homes; return a schedule."""
    from io import BytesIO

    from boucle.before.dominos.files import actions as files_actions
    from boucle.before.dominos.files import parser
    from boucle.before.dominos.inventory import actions as inventory_actions
    from boucle.before.dominos.schedules import actions as schedules_actions
    from boucle.foundation.accounts import actions as accounts_actions
    from boucle.foundation.accounts import rules
    from boucle.foundation.accounts.enums import Post, Right
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories.engine.places import Place
    from boucle.foundation.territories.models import Territory

    territories_actions.load_territories(places=[Place("69029", "Bron", "commune", lat=45.73, lon=4.91, radius=3000)])
    territory = territories_actions.open_territory(territory=Territory.objects.get(code="69029"))
    user = accounts_actions.create_member(email="b@bron.example", name="B", password="soupe chaude")
    offer = rules.ScopeOffer(territory, None, Post.COORDINATOR, frozenset(Right))
    accounts_actions.grant_scope(user=user, offer=offer)
    inventory = inventory_actions.create_inventory(territory=territory, user=user, name="Commune de 500 services")
    services, needs = _build_csv_files()
    parsed = parser.parse_files(inventory, BytesIO(services.encode()), BytesIO(needs.encode()), "bench")
    files_actions.import_files(inventory=inventory, user=user, parsed=parsed)
    schedule = schedules_actions.create_schedule(inventory=inventory, user=user, name="Un soir", day=date(2026, 11, 18))
    schedules_actions.add_cut(schedule=schedule, user=user, tranche="4", start=17 * 60, end=20 * 60)
    inventory_actions.open_to_public(inventory=inventory, user=user)
    return schedule


def _build_csv_files() -> tuple[str, str]:
    services, needs = ["id,name,kind,people,tranche,lat,lon"], ["service,supplier,autonomy_min,autonomy,autonomy_max"]
    kinds = ("mast", "pump", "reservoir", "care_home", "school", "lift", "shop")
    for number in range(SERVICES):
        at = f"{45.70 + number % 25 / 400},{4.88 + number // 25 / 300}"
        feeder = f"s{number - number % SERVICES_PER_FEEDER}"
        if feeder == f"s{number}":
            tranche = number // SERVICES_PER_FEEDER % 8 + 1
            services.append(f"{feeder},Courant {number},feeder,1500,{tranche},{at}")
            continue
        kind = kinds[number % len(kinds)]
        services.append(f"s{number},Service {number},{kind},{10 * (number % 90)},,{at}")
        needs.append(f"s{number},{feeder},0:20,0:{30 + number % 25},1:30")
        if number % SERVICES_PER_FEEDER > 2:
            needs.append(f"s{number},s{number - 1},1:00,2:00,4:00")
    return "\n".join(services) + "\n", "\n".join(needs) + "\n"


def _measure(schedule: Any) -> None:
    from django.test import Client

    from boucle.before.dominos.runs import simulation

    client = Client(headers={"host": "localhost"})
    url = f"/dominos/{schedule.inventory.slug}/{schedule.slug}/"
    page = [
        figures.time_call(lambda minute=minute: _request_page(client, f"{url}?t={minute}"))[0]
        for minute in _list_minutes()
    ]
    schedule.inventory.refresh_from_db()
    engine = [figures.time_call(lambda: simulation.run_schedule(schedule, is_whole=False))[0] for _ in range(REPEATS)]
    median, run = sorted(page)[REPEATS // 2], sorted(engine)[REPEATS // 2]
    figures.report(f"simulation page, {SERVICES} services", median, "s", baseline=run, at_most=MAX_SECONDS)


def _list_minutes() -> list[int]:
    return [17 * 60 + 5 * turn for turn in range(REPEATS)]


def _request_page(client: Any, url: str) -> None:
    assert client.get(url).status_code == 200


if __name__ == "__main__":
    figures.run(main)
