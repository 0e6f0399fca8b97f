"""Helpers that `test_interview.py` shares with other tests."""

from typing import Any

from django.test import Client

from boucle.before.plans.interview import model_text
from boucle.before.plans.law import coverage
from boucle.before.plans.models import Plan
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import KnownRisk, Territory
from tests.factories import accounts, contributions, plan_pages

SELECTS = {
    **{
        f"means{n}_{name}": value
        for n in range(1, 5)
        for name, value in (("variety", "machine"), ("ownership", "private"))
    },
}


def open_town(country: str) -> tuple[Territory, User]:
    place = contributions.commune()
    Territory.objects.filter(pk=place.pk).update(is_open=True, country=country)
    place.refresh_from_db()
    return place, accounts.coordinator(place)


def answer(client: Client, place: Territory, step: str, **data: Any) -> Any:
    return client.post(f"/t/{place.slug}/plans/interview/?step={step}", SELECTS | data)


def draft_plan(country: str, **equipment: str) -> Plan:
    place, user = open_town(country)
    client = plan_pages.client_for(user)
    KnownRisk.objects.create(territory=place, code="13", label="Séisme", hazard="quake")
    answer(client, place, "risks", hazards=model_text.list_hazard_codes()[:15], local="Quai {bas}")
    answer(client, place, "team", person1_name="Anne Roy", person1_phone="+33 6 39 98 00 01")
    answer(
        client,
        place,
        "roles",
        director="person1",
        care="person1",
        coordinator=f"member{user.pk}",
        deputy=f"member{user.pk}",
    )
    answer(client, place, "places", meeting="Salle du conseil", shelter1_name="Gymnase")
    answer(client, place, "equipment", channels=["door"], stock1="20", **equipment)
    return Plan.objects.get(slug=answer(client, place, "contacts")["Location"].split("/")[2])


def get_verdicts(plan: Plan) -> dict[str, str]:
    return {line.code: line.verdict for chapter in coverage.list_coverage(plan)[0].chapters for line in chapter.lines}
