"""Helpers that `test_zones.py` shares with other tests."""

import uuid

from django.urls import reverse

from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson

BRON = ("69500", "69029", "Bron")
HOUSES = (
    ("1", "", "Rue du Moulin", *BRON, 45.7300, 4.9100),
    ("3", "", "Rue du Moulin", *BRON, 45.7302, 4.9101),
    ("91", "", "Rue du Moulin", *BRON, 45.7400, 4.9100),
    ("2", "", "Rue des Tilleuls", *BRON, 45.7450, 4.9300),
)
PEOPLE = {
    "Ana Dedans": "1 rue du Moulin",
    "Bob Faute": "3 r. du Moulinn, 69500 Bron",
    "Cléo Loin": "91 rue du Moulin",
    "Dan Ailleurs": "2 rue des Tilleuls",
    "Eva Inconnue": "",
    "Fred Sansnuméro": "77 rue du Moulin",
}


def post_zone(client, crew, **fields):
    data = {"kind": "flood", "form_key": uuid.uuid4(), **fields}
    return client.post(reverse("crisis:map", args=[crew.room.pk]), data, follow=True)


def register(crew):
    people = [ListedPerson(name, address, (f"063998000{n}",)) for n, (name, address) in enumerate(PEOPLE.items())]
    register_actions.import_people(territory=crew.room.situation.territory, user=crew.mayor, people=people)


def list_names(people):
    return sorted(person.contact.name.split()[0] for person in people)
