"""Benchmark importing a list of subscribers while an alert and an evacuation are in force.

python -m benchmarks.subscribers [rows]

Times are CPU seconds. New subscribers get the alert, or join the list of people if their street is evacuated.
"""

import io
import sys
import time
import uuid
from typing import Any

from benchmarks import figures, ground, profiles, sms, zones
from benchmarks.gateway import serve as serve_gateway

TARGET_RATE = 1000  # rows a second
EVACUATED_SHARE = 0.1


def main() -> None:
    count = int(sys.argv[1]) if sys.argv[1:] else 2000
    ground.setup_database("subscribers", fresh=True)
    from django.conf import settings

    from boucle.foundation.sms.models import OutgoingSms

    houses = zones.list_houses()[:count]
    with serve_gateway() as gateway:
        settings.BOUCLE.update(gateway.settings)
        crew = _start_crisis(houses)
        started = time.process_time()
        _import(crew, houses, "0612")
        rate = count / (time.process_time() - started)
        figures.report("texted, outside the evacuation", _count_numbers(OutgoingSms))
        if not figures.report(f"{count:,} subscribers imported during an alert", rate, "/s", at_least=TARGET_RATE):
            profiles.profile_calls("an import", [lambda: _import(crew, houses, "0613")])


def _count_numbers(model: Any) -> int:
    return int(model.objects.filter(number__startswith="+33612").values("number").distinct().count())


def _start_crisis(houses: list[Any]) -> Any:
    from boucle.during.crisis.enums import ZoneKind
    from boucle.during.crisis.maps import actions
    from boucle.foundation.situations.actions import load_themes
    from tests.factories import rooms

    load_themes()
    crew = rooms.crew()
    zones.load_addresses(houses, crew.room.situation.territory.code)
    streets = [house[1] for house in houses[: int(len(houses) * EVACUATED_SHARE) : zones.HOUSES]]
    draft = actions.ZoneDraft(uuid.uuid4(), ZoneKind.EVACUATED, "Bench", streets)
    actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=False)
    sms.publish_alert(crew)
    return crew


def _import(crew: Any, houses: list[Any], prefix: str) -> None:
    from boucle.during.crisis.alerts.subscribers.actions.importer import SubscriberImporter
    from tests.import_pages import import_as_guessed

    lines = ["Nom;Téléphone;Adresse"]
    for index, (number, street, _lat, _lon) in enumerate(houses):
        surname = "".join(zones.SYLLABLES[int(digit)] for digit in f"{prefix[-1]}{index:05}").title()
        lines.append(f"Anne {surname};{prefix}{index:06};{number} {street}")
    importer = SubscriberImporter(crew.room.situation.territory, crew.mayor)
    import_as_guessed(importer, io.BytesIO("\n".join(lines).encode()))


if __name__ == "__main__":
    figures.run(main)
