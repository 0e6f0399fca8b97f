"""The offline copy of a plan: who gets it, what it contains, for how long."""

from datetime import datetime, timedelta

import pytest
from django.conf import settings
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Plan
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact, ContactReading
from tests import scenes
from tests.factories import accounts, plan_entries, plan_paper, plans

pytestmark = pytest.mark.django_db
PAGES = ("offline", "offline_copy", "offline_lasting")


@scenes.scene
def plan() -> Plan:
    return plan_paper.full_plan()


def plan_url(plan: Plan, name: str) -> str:
    return reverse(f"plans:{name}", args=[plan.slug])


@pytest.mark.parametrize("name", PAGES)
def test_only_the_crisis_staff_can_download_an_offline_copy(client: Client, plan: Plan, name: str) -> None:
    assert client.get(plan_url(plan, name)).status_code == 302
    client.force_login(accounts.stranger())
    assert client.get(plan_url(plan, name)).status_code == 403
    client.force_login(plans.manager(plan))
    response = client.get(plan_url(plan, name))
    assert (response.status_code, response["X-Robots-Tag"]) == (200, "noindex")
    assert "no-store" in response["Cache-Control"]
    assert client.get(reverse(f"plans:{name}", args=["rien"])).status_code == 404


def test_the_offline_copy_is_one_page_that_loads_only_its_styles(client: Client, plan: Plan) -> None:
    client.force_login(plans.manager(plan))
    shown = client.get(plan_url(plan, "offline_copy")).content.decode()
    for word in ("Foyers sous appareil", "concierge", "04 65 71 22 33", plan_entries.SOMEBODY.name, "Coupure annoncée"):
        assert word in shown
    for forbidden in ("<script", "<img", "<form", "<button", "<input", " style="):
        assert forbidden not in shown
    assert f"{settings.ORIGIN}/plans/{plan.slug}/" in shown


def test_an_offline_copy_shows_when_its_contacts_expire(client: Client, plan: Plan) -> None:
    client.force_login(plans.manager(plan))
    response = client.get(plan_url(plan, "offline_copy"))
    until = datetime.fromisoformat(response["X-Contacts-Until"])
    assert timedelta(days=6, hours=23) < until - clock.now() <= timedelta(days=7)
    assert "X-Contacts-Until" not in client.get(plan_url(plan, "offline_lasting"))


def test_what_stays_afterwards_names_nobody(client: Client, plan: Plan) -> None:
    client.force_login(plans.manager(plan))
    shown = client.get(plan_url(plan, "offline_lasting")).content.decode()
    assert plan_entries.SOMEBODY.name not in shown and plan_entries.SOMEBODY.phone not in shown
    assert "L’annuaire et les coordonnées ne sont plus dans cette copie" in shown
    assert "Maison des Aulnes" in shown


def test_each_download_logs_one_access_per_person(client: Client, plan: Plan) -> None:
    client.force_login(plans.manager(plan))
    client.get(plan_url(plan, "offline_copy"))
    readings = ContactReading.objects.filter(reader=plans.manager(plan))
    assert sorted(readings.values_list("contact", flat=True)) == sorted(set(readings.values_list("contact", flat=True)))
    assert readings.count() == Contact.objects.count() > 0
    client.get(plan_url(plan, "offline_lasting"))
    client.get(plan_url(plan, "offline"))
    assert readings.count() == Contact.objects.count() > 0


def test_signing_out_clears_the_device_storage(client: Client, plan: Plan) -> None:
    client.force_login(plans.manager(plan))
    response = client.post(reverse("account_logout"))
    assert (response.status_code, response["Clear-Site-Data"]) == (302, '"storage"')
