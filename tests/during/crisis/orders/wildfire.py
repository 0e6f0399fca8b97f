"""Le Plan-de-la-Tour, with its subscribers and its register, and no address base."""

import csv

from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.enums import AlertChannel
from boucle.foundation.core import phones
from boucle.foundation.sms.models import OutgoingSms
from tests.conftest import SHARED
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.people.live_list_helpers import register
from tests.factories import address_towns, orders, rooms, territories
from tests.factories.lesson_pages import client_for

CASE = SHARED / "data/cases/round7/night"
COMMUNE = territories.commune("83094", "Le Plan-de-la-Tour", "83120", 3000, 43.34, 6.55, ("FR",))
EVACUATED = "hameau des Gastons\nchemin des Arbousiers\nimpasse des Cigales\nroute du Muy"
MARTIN, BLANC, ARNAUD, NGUYEN, GARCIA = (f"+336399810{end}" for end in ("05", "11", "16", "18", "21"))
GERMAN, DUTCH = "+33639981050", "+33639981051"


def read_rows(name):
    return list(csv.reader((CASE / name).read_text(encoding="utf-8").splitlines(), delimiter=";"))[1:]


def take_texts():
    while dispatch.queue_next_chunks():
        pass
    waiting = OutgoingSms.objects.filter(batch__startswith="alert:").exclude(next_at=None)
    rows = list(waiting.values_list("number", "text"))
    waiting.update(next_at=None, status="sent")
    assert len(rows) == len(dict(rows))
    return dict(rows)


class Night:
    def __init__(self):
        self.place = address_towns.open_commune(territories.FRANCE, COMMUNE)
        self.crew = rooms.crew(place=self.place)
        self.mayor = client_for(self.crew.mayor)
        for name, written, address in read_rows("abonnes.csv"):
            channel = AlertChannel.SMS if written.startswith("06") else AlertChannel.CALL
            subscribe(self.crew, phones.to_e164(written, "FR"), channel, name=name, address=address)
        for number, language in ((GERMAN, "de"), (DUTCH, "nl")):
            subscribe(self.crew, number, address="850 route du Muy", language=language)
        rows = read_rows("registre.csv")
        register(self.crew, *((f"{row[1]} {row[0]}", row[3], (row[2].replace(" ", ""),)) for row in rows))

    def give(self, streets, **fields):
        return orders.give_order(self.mayor, self.crew.room, streets=streets, **fields)

    def give_both(self):
        self.evacuation = self.give(EVACUATED)
        self.give("avenue des Lauriers\nrue des Oliviers", kind="confined")
        return take_texts()

    def find(self, name):
        return Case.objects.filter(name=name, merged_into=None).first()
