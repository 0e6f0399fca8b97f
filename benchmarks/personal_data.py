"""Benchmark the page that finds a person among 100,000 records.

python -m benchmarks.personal_data
"""

import random
from functools import partial
from typing import Any

from benchmarks import figures, ground
from benchmarks.room import create_room
from benchmarks.zones import SYLLABLES

EACH = 20_000  # subscribers, registered people, listed people, SMS and log entries
MAX_SECONDS = 1.0
FIRST_NAMES = ("Hélène", "Jean", "Marie", "Karim", "Léa", "Paul", "Awa", "François", "Inès", "Louis")
NAME, PHONE, EMAIL = "Marie Roux", "+33639987741", "roux@exemple.fr"


def main() -> None:
    ground.setup_with_territories("personal_data")
    from django.test import Client

    room, client, slowest = create_room(), Client(), 0.0
    seed(room)
    client.force_login(room.situation.activated_by)
    url = f"/t/{room.situation.territory.slug}/personal-data/"
    client.get(url)
    for who in (PHONE, EMAIL, NAME):
        for _run in range(3):
            seconds, response = figures.time_call(partial(client.post, url, {"who": who}))
            if response.content.count(b'name="keys"') != 5:
                raise SystemExit("The page must find the person's five records.")
            slowest = max(slowest, seconds)
    figures.report(f"a person among {5 * EACH:,} records, slowest", slowest, "s", at_most=MAX_SECONDS)


def seed(room: Any) -> None:
    from boucle.during.cases.models import Case
    from boucle.during.crisis.models import AlertSubscriber, LogEntry
    from boucle.during.mutual_aid.models import RegisteredPerson
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.models import Contact
    from boucle.foundation.sms.models import OutgoingSms

    rng, here, now, today = random.Random(ground.SEED), room.situation.territory, clock.now(), clock.today()
    names = (f"{rng.choice(FIRST_NAMES)} {''.join(rng.choices(SYLLABLES, k=3)).title()}" for _each in range(EACH - 1))
    people = [
        (NAME, PHONE, EMAIL),
        *((name, f"+336{rng.randrange(10**8):08}", f"p{at}@exemple.fr") for at, name in enumerate(names)),
    ]
    contacts = Contact.objects.bulk_create(
        Contact(purpose="directory", name=name, phone=phone, email=email, consent_at=now, keep_until=today)
        for name, phone, email in people
    )
    RegisteredPerson.objects.bulk_create(
        RegisteredPerson(
            territory=here, contact=each, phones=[each.phone], remarks="La voisine a la clé", confirmed_on=today
        )
        for each in contacts
    )
    AlertSubscriber.objects.bulk_create(
        AlertSubscriber(territory=here, channel="sms", destination=each.phone, name=each.name, created_at=now)
        for each in contacts
    )
    Case.objects.bulk_create(
        Case(
            territory=room.situation.territory,
            situation=room.situation,
            origin="register",
            key=f"register:{each.pk}",
            name=each.name,
            phones=each.phone,
        )
        for each in contacts
    )
    OutgoingSms.objects.bulk_create(
        OutgoingSms(
            territory=here,
            batch=str(each.pk),
            segments=1,
            priority=1,
            number=each.phone,
            created_at=now,
            expires_at=now,
        )
        for each in contacts
    )
    text = "La mairie a joint {} : de l’eau dans la cave, la route reste ouverte."
    LogEntry.objects.bulk_create(
        LogEntry(room=room, number=100 + each.pk, text=text.format(each.name), happened_at=now, written_at=now)
        for each in contacts
    )


if __name__ == "__main__":
    figures.run(main)
