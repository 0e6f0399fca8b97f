"""A village whose secretary has answered the questionnaire, and holds three roles."""

from dataclasses import dataclass
from urllib.parse import urlsplit

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.leaflet.content import build_content
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.models import Plan
from boucle.before.town.models import Holder, Role
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions
from tests.html_forms import submit

ANSWERS = {
    "risks": {"hazards": ["flood"]},
    "roles": {
        "director-contact_name": "Odile Ferrand",
        "director-contact_phone": "06 39 98 00 01",
        "coordinator-contact_name": "Paul Gache",
        "coordinator-contact_phone": "04 65 71 00 03",
        "secretary-contact_name": "Inès Morel",
        "information-contact_name": "Inès Morel",
        "information-contact_phone": "06 39 98 00 02",
        "information-contact_email": "ines@exemple.fr",
        "care-contact_name": "Inès Morel",
    },
    "places": {"post-name": "Mairie", "shelter1-name": "Salle des fêtes", "shelter1-address": "2 rue Haute"},
    "equipment": {"channels": ["door"], "stock0-quantity": "1"},
    "contacts": {"site1-name": "Camping de la Plage", "site1-variety": "camp", "site1-contact_phone": "04 65 71 00 09"},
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
    def leaflet(self):
        return build_content(get_leaflet(self.place))

    def url(self, name, *args) -> str:
        return reverse(f"town:{name}", args=[self.place.slug, *args])

    def submit(self, url, **changes):
        """A changed name is questioned on the next page, which gets the answers to `name_change`."""
        answers = {name: changes.pop(name) for name in list(changes) if name.endswith("name_change")}
        page = submit(self.client, self.client.get(url), urlsplit(url).path, **changes)
        return submit(self.client, page, urlsplit(url).path, **answers) if answers else page

    def step(self, name) -> str:
        return reverse("plans:interview", args=[self.place.slug], query={"step": name})

    def answer(self, answers) -> None:
        for step in ANSWERS:
            response = self.submit(self.step(step), **answers.get(step, {}))
            assert response.status_code == 302, [row.form.errors for row in response.context["form"].rows]

    def edit(self, content, record, **changes):
        return self.submit(self.url("edit", content, record.pk), **changes)

    def role(self, function) -> Role:
        return Role.objects.get(town=self.place, function__startswith=function, stands_in_for=None)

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
