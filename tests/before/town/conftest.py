"""A village whose secretary has answered the questionnaire, and holds three roles."""

from dataclasses import dataclass

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Plan
from boucle.before.town.models import Holder, Person
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions

ANSWERS = {
    "risks": {"hazards": ["flood"]},
    "team": {
        "person1_name": "Odile Ferrand",
        "person1_phone": "06 39 98 00 01",
        "person2_name": "Inès Morel",
        "person2_phone": "06 39 98 00 02",
        "person2_email": "ines@exemple.fr",
        "person3_name": "Paul Gache",
        "person3_phone": "04 65 71 00 03",
    },
    "roles": {
        "director": "person1",
        "coordinator": "person3",
        "secretary": "person2",
        "information": "person2",
        "logistics": "person3",
        "care": "person2",
    },
    "places": {"meeting": "Mairie", "shelter1_name": "Salle des fêtes", "shelter1_address": "2 rue Haute"},
    "equipment": {"channels": ["door"], "stock0": "1"},
    "contacts": {"site1_name": "Camping de la Plage", "site1_variety": "camp", "site1_phone": "04 65 71 00 09"},
}


@dataclass
class Village:
    place: Territory
    user: User
    client: Client

    @property
    def plan(self) -> Plan:
        return Plan.objects.get(territory=self.place, regimes__code="pcs")

    @property
    def dicrim(self) -> Plan:
        return Plan.objects.get(territory=self.place, regimes__code="dicrim")

    def url(self, name, *args) -> str:
        return reverse(f"town:{name}", args=[self.place.slug, *args])

    def submit(self, url, **changes):
        """Send a form with the values that its page shows, except for `changes`."""
        shown = {field.name: field.value() for field in self.client.get(url).context["form"]}
        data = {name: value for name, value in (shown | changes).items() if value not in (None, False)}
        return self.client.post(url, data)

    def answer(self, answers) -> None:
        for step in ANSWERS:
            url = f"{reverse('plans:interview', args=[self.place.slug])}?step={step}"
            response = self.submit(url, **answers.get(step, {}))
            assert response.status_code == 302, response.context["form"].errors

    def edit(self, content, record, **changes):
        return self.submit(self.url("edit", content, record.pk), **changes)

    def role(self, function) -> Person:
        return Person.objects.get(town=self.place, function__startswith=function, stands_in_for=None)

    def holder(self, name) -> Holder:
        return Holder.objects.get(town=self.place, contact__name=name)


@pytest.fixture
def empty_village(client: Client, db: None) -> Village:
    place = contributions.commune()
    user = accounts.coordinator(place)
    client.force_login(user)
    return Village(place, user, client)


@scenes.scene
def answered() -> tuple[Territory, User]:
    place, client = contributions.commune(), Client()
    user = accounts.coordinator(place)
    client.force_login(user)
    Village(place, user, client).answer(ANSWERS)
    return place, user


@pytest.fixture
def village(answered, client: Client, db: None) -> Village:
    client.force_login(answered[1])
    return Village(*answered, client)
