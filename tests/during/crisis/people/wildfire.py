"""The wildfire of Le Plan-de-la-Tour with its campsite, its care home and its shelter."""

from uuid import uuid4

from django.test import Client
from django.urls import reverse

from boucle.before.town.enums import Content, StakeType
from boucle.during.cases import tally
from boucle.during.crisis.models import Signal
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.shelters.actions import opening
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.orders.wildfire import Night
from tests.factories import plan_entries, plans
from tests.html_forms import submit

SCHMIDT, LUCIE = "+33639981052", "+33639981006"
FAMILY = {"name": "Paul Martin", "phone": "0639981005", "address": "4 chemin des Arbousiers", "size": 2}


class Fire(Night):
    def __init__(self):
        super().__init__()
        self.situation = self.crew.room.situation
        section = plan_entries.section(Content.STAKES, plans.plan(self.place))
        for name, address, variety, size in (
            ("Camping Les Chênes-Lièges", "850 route du Muy", StakeType.CAMP, 120),
            ("EHPAD Les Mimosas", "12 avenue des Lauriers", StakeType.CARE, 42),
        ):
            plan_entries.entry(section, name=name, address=address, variety=variety, people=size, lat=None, lon=None)
        subscribe(self.crew, SCHMIDT, name="Jonas Schmidt", address="850 route du Muy", language="de")
        draft = opening.ShelterDraft("Foyer rural", "")
        self.shelter = opening.open_shelter(room=self.crew.room, user=self.crew.mayor, draft=draft, form_key=uuid4())[0]
        self.give_both()

    def url(self, route, *args):
        return reverse(f"crisis:{route}", args=[self.situation.pk, *args])

    def count(self):
        mentions.catch_up()
        return tally.count_cases(self.situation)

    def check_in(self, **fields):
        return submit(self.mayor, self.url("shelter", self.shelter.pk), "Enregistrer l’arrivée", follow=True, **fields)

    def fill_in(self, what, **fields):
        return submit(Client(), f"/t/{self.place.slug}/evacuation/", what=what, **fields)

    def open_last_signal(self):
        return self.mayor.get(self.url("signal", Signal.objects.latest("pk").pk))
