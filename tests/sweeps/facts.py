"""A village with an adopted, public plan, and the facts that its secretary can type."""

import re
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import count

from django.core.cache import cache
from django.db import transaction
from django.test import Client
from django.urls import reverse

from boucle.before.plans import actions as plans_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Sector
from boucle.before.town.records import types
from boucle.before.town.records.succession import CORRECTION
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import data
from boucle.foundation.territories.actions import load_territories, open_territory
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import revision_cache
from tests.before.town.conftest import ANSWERS, Village
from tests.factories import accounts, contributions, orders, plan_active
from tests.html_forms import list_forms, submit

TYPED = ".//textarea | .//input[not(@type) or @type='text' or @type='tel' or @type='email']"
NOT_WORDS = {
    "it is a number or a period": "point hours_without_power on_call code",
    "it is an area, which the sweep of instructions follows": "streets row",
    "it is the trap for robots": "website",
}
SKIPPED = {name for names in NOT_WORDS.values() for name in names.split()}
FLOOD_NAME = "Crue de janvier"
LETTERS = str.maketrans("0123456789", "bcdfghjklm")


@dataclass(frozen=True)
class Fact:
    page: str
    name: str
    value: str
    is_private: bool  # by what its form says


class Town(Village):
    """Its records are those of the questionnaire, one of each other type, and a sector."""

    def __init__(self, place=None, answers=ANSWERS):
        place, client = open_territory(territory=place or contributions.commune()), Client()
        super().__init__(place, accounts.coordinator(place), client)
        self.numbers = count(100)
        client.force_login(self.user)
        places = {"post-name": "Maison Zarbel", "shelter1-name": "Halle Zorquin", "shelter1-address": "2 rue Zimbel"}
        self.answer(answers | {"places": places})
        self.submit(self.url("add", "reserve"), name="Réserve Zuldac")
        sector = {"name": "Quartier Zephal", "streets": "rue Basse", "refuge": Refuge.objects.get().pk}
        page = self.submit(self.url("sector_add"), **sector)
        assert submit(client, page, self.url("sector_add")).status_code == 302  # the pasted street comes back as a row

    @property
    def plan(self):
        return self.place.plans.get()

    def publish(self):
        [form] = [each for each in list_forms(self.get("plans:adopt", self.plan.slug)) if "on" in each.read()]
        assert submit(self.client, form).status_code == 302
        plans_actions.open_to_public(plan=self.plan, user=self.user)
        for section in self.plan.sections.exclude(contribution__state="published"):
            sections_actions.publish_section(section=section, user=self.user)

    def get(self, route, *args):
        return self.client.get(reverse(route, args=args))

    def list_edit_pages(self):
        pages = [self.url("sector", Sector.objects.get().pk)]
        for kind in types.TYPES:
            pages += [self.url("edit", kind.content, each.pk) for each in kind.objects[:2]]
        return pages

    def type_facts(self, *, keeps=False, **boxes):
        """Type a new word in each field of each record, or with `keeps` in the empty ones. Return what they hold."""
        return [fact for page in self.list_edit_pages() for fact in self._fill(page, keeps, boxes)]

    def _fill(self, page, keeps, boxes):
        form = max(list_forms(self.client.get(page)), key=lambda each: len(each.fields))
        shown = form.read()
        fields = [each for each in form.node.xpath(TYPED) if re.sub(r"\d.*", "", each.name) not in SKIPPED]
        typed = {each.name: self._invent(each.name) for each in fields if not (keeps and any(shown[each.name]))}
        boxes = {name: value for name, value in boxes.items() if form.node.xpath(".//*[@name=$name]", name=name)}
        answer = submit(self.client, form, **typed | boxes)
        if "name_change" in answer.text:
            answer = submit(self.client, answer, page, name_change=CORRECTION)
        assert answer.status_code == 302, (page, answer.context["form"].errors)
        is_open = "is_open" in max(list_forms(self.client.get(page)), key=lambda each: len(each.fields)).read()
        for field in fields:
            is_private = not (is_open or "sectors" in page) or _is_said_private(form, field)
            yield Fact(page, field.name, typed.get(field.name) or shown[field.name][0], is_private)

    def _invent(self, name):
        number = next(self.numbers)
        if "phone" in name:
            return f"06 39 98 0{number // 100} {number % 100:02}"
        word = f"zq{str(number).translate(LETTERS)}ovakul"  # a shorter one may turn up in a page's random tokens
        return f"{word}@boucle.example" if "email" in name else word.capitalize()

    @contextmanager
    def flood(self):
        """Start a flood and evacuate the sector, then take it all back. Yield its room's first page."""
        with transaction.atomic():
            scenario = self.plan.scenarios.get(hazard="flood")
            situation = plan_active.activation(scenario, nature=Nature.REAL, name=FLOOD_NAME).situation
            board = reverse("crisis:board", args=[situation.pk])
            self.client.get(board)
            page = self.client.get(
                reverse("crisis:give_order", args=[situation.pk]), {"sector": Sector.objects.get().pk}
            )
            orders.approve(self.client, orders.find_alert(orders.submit_area(self.client, page)))
            self.situation = situation
            yield board
            transaction.set_rollback(True)
        cache.clear()
        revision_cache.entries.clear()


def _is_said_private(form, field):
    ids = field.get("aria-describedby", "").split()
    described = " ".join(form.node.xpath("string(.//*[@id=$id])", id=each) for each in ids)
    return field.name.startswith("contact_") or "Réservé à la cellule de crise" in described


def build_real_town(name, country, **steps):
    """Open a real commune, alone on its site. Its secretary types no word that belongs to one country."""
    load_territories(places=data.list_places(countries=[country], departments=["01"] if country == "FR" else ()))
    roles = {"director-contact_name": "Odile Renkin", "coordinator-contact_name": "Paul Closset"}
    answers = ANSWERS | {"risks": {"hazards": ["flood", "shedding"]}, "roles": roles, "contacts": {}}
    return Town(Territory.objects.get(name=name, level=Level.COMMUNE), answers | steps)
