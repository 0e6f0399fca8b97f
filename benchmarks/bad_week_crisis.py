"""The crisis of `bad_week`, in which residents ask for transport. Its commands run on the site's database."""

import http.client
import json
import sys
import uuid
from dataclasses import dataclass, field
from http import HTTPStatus
from urllib.parse import urlencode

import django

from benchmarks.night import CSRF_TOKEN, HIDDEN_FIELD

TULLE = "19272"
FORM_URL = "/t/tulle/evacuation/"
HOUSES = 2000
SPELLINGS = ("{} avenue des Tanneurs", "av. des tanneurs {}", "{}, AVENUE DES TANNEURS 19000 Tulle")


@dataclass
class Resident:
    """Sends the same form again after a failure, as a phone's outbox does."""

    house: int
    key: uuid.UUID = field(default_factory=uuid.uuid4)
    hidden: dict[str, str] = field(default_factory=dict)

    def ask_for_transport(self, connection: http.client.HTTPConnection) -> bool:
        headers = {"Cookie": f"csrftoken={CSRF_TOKEN}"}
        if not self.hidden:
            connection.request("GET", FORM_URL, headers=headers)
            self.hidden = dict(HIDDEN_FIELD.findall(connection.getresponse().read().decode()))
        if not self.hidden:
            return False
        address = SPELLINGS[self.house % len(SPELLINGS)].format(self.house)
        form = {"what": "transport", "caller": "own", "size": 2, "address": address}
        form |= {"name": f"Foyer {self.house}", "phone": f"063998{self.house:04}"}
        headers |= {"Content-Type": "application/x-www-form-urlencoded", "Outbox-Key": str(self.key)}
        connection.request("POST", FORM_URL, urlencode(self.hidden | form), headers)
        response = connection.getresponse()
        response.read()
        return response.status < HTTPStatus.BAD_REQUEST


def start() -> None:
    from boucle.foundation.territories import queries
    from tests.factories import addresses, rooms

    street = ("Avenue des Tanneurs", "19000", TULLE, "Tulle")
    addresses.load([(str(house), "", *street, 45.267, 1.76 + house * 1e-5) for house in range(1, HOUSES + 1)])
    rooms.crew(place=queries.find_by_code(TULLE))


def check() -> dict[str, list[str]]:
    """`waiting` names the households that have an open item, and are stored at their own house."""
    from boucle.during.cases.models import Case
    from boucle.foundation.open_items.models import Item
    from tests.factories import open_items, stored_addresses

    items = open_items.list_differences_under_lock()
    cases = Case.objects.filter(pk__in=Item.objects.values("case_id"))
    waiting = [each.name for each in cases if each.location.is_in_base and each.name == f"Foyer {each.location.number}"]
    return {"items": items, "addresses": stored_addresses.list_differences(), "waiting": waiting}


if __name__ == "__main__":
    django.setup()
    print(json.dumps({"start": start, "check": check}[sys.argv[1]]()))
