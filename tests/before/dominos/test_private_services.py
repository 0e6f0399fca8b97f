"""Homes, devices and small groups of vulnerable people are always private, in the database and in every input path."""

import itertools
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import IntegrityError, connection, transaction
from django.test import Client
from django.urls import reverse

from boucle.before.dominos.challenges import actions as challenges_actions
from boucle.before.dominos.enums import Kind, Vulnerability
from boucle.before.dominos.models import Inventory, Service
from boucle.before.dominos.models.nodes import MUST_BE_PRIVATE
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from tests.before.dominos.pages_helpers import every_public_page
from tests.factories import dominos

pytestmark = pytest.mark.django_db
SECRET = "zzsecret"
FILE = f"""id,name,kind,people,vulnerability,lat,lon
home,Respirateur {SECRET},devices,1,devices,45.7301,4.9101
flat,Logement {SECRET},homes,40,everybody,45.7302,4.9102
alone,Voisine {SECRET},other,1,isolated,45.7303,4.9103
lift,Ascenseur {SECRET},lift,3,disabled,45.7304,4.9104
group,Quatorze appareils,devices,14,devices,,
care,Maison de repos,care_home,8,elderly,45.7305,4.9105
"""


def test_the_database_and_the_forms_make_the_same_services_private() -> None:
    """Each kind with each vulnerability, alone, in a small group and in a large one, with a point and without."""
    made = dominos.inventory()
    points = ({}, {"lat": 45.73, "lon": 4.91, "tile": 1})
    every = itertools.product(Kind.values, Vulnerability.values, (0, 1, 9, 10), points)
    Service.objects.bulk_create(
        Service(
            inventory=made, code=f"c{n}", name="x", kind=kind, vulnerability=who, people=people, is_open=False, **point
        )
        for n, (kind, who, people, point) in enumerate(every)
    )  # fmt: skip
    closed = set(Service.objects.filter(MUST_BE_PRIVATE).values_list("code", flat=True))
    assert {one.code for one in Service.objects.all() if one.must_be_private} == closed
    Service.objects.exclude(MUST_BE_PRIVATE).update(is_open=True)
    one = Service.objects.get(kind=Kind.DEVICES, vulnerability=Vulnerability.DEVICES, people=1, lat=None)
    with pytest.raises(IntegrityError), transaction.atomic():
        Service.objects.filter(pk=one.pk).update(is_open=True)
    with pytest.raises(NotAllowedError):
        dominos.service(made, "home", "homes", people=1, lat=45.73, lon=4.91)


def test_a_home_imported_into_a_public_inventory_is_on_no_public_page(client: Client) -> None:
    made = dominos.town()
    client.force_login(dominos.manager(made))
    file = SimpleUploadedFile("services.csv", FILE.encode())
    checked = client.post(reverse("dominos:import", args=[made.slug]), {"services": file})["Location"]
    assert client.get(checked).content.decode().count("importé comme confidentiel") == 4
    client.post(checked)
    dominos.need(made.services.get(code="home"), made.services.get(code="feeder"), likely=60)
    opened = set(made.services.filter(is_open=True).values_list("code", flat=True))
    assert opened & {"home", "flat", "alone", "lift", "group", "care"} == {"group", "care"}
    schedule = dominos.schedule(made)
    for page in every_public_page(made, schedule):
        shown = Client().get(page).content.decode()
        assert SECRET not in shown and "45.7301" not in shown, page
    for code in ("home", "flat", "alone", "lift"):
        assert Client().get(reverse("dominos:service", args=[made.slug, code])).status_code == 404


def test_the_migration_makes_existing_public_homes_private() -> None:
    made = dominos.town()
    home = dominos.service(made, "home", "homes", people=1, is_open=False)
    with unguarded():
        Service.objects.filter(pk=home.pk).update(is_open=True)
        import_module("boucle.before.dominos.migrations.0003_closed_by_nature").close(apps, None)
    assert not Service.objects.get(pk=home.pk).is_open
    assert Service.objects.filter(inventory=made, is_open=True).exists()
    assert Inventory.objects.get(pk=made.pk).revision == made.revision + 1, "its runs showed the home"


@contextmanager
def unguarded() -> Iterator[None]:
    """Drop the constraint to allow legacy rows; restore it after the test."""
    with connection.cursor() as cursor:
        if connection.vendor != "sqlite":
            cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
            cursor.execute("ALTER TABLE dominos_service DROP CONSTRAINT service_closed_by_nature")
            yield
            return
        cursor.execute("PRAGMA ignore_check_constraints = ON")
        try:
            yield
        finally:
            cursor.execute("PRAGMA ignore_check_constraints = OFF")


def test_a_home_entered_by_hand_is_private_or_rejected_with_one_message(client: Client) -> None:
    made = dominos.inventory()
    client.force_login(dominos.manager(made))
    page = reverse("dominos:new_service", args=[made.slug])
    entered = {
        "code": "home", "name": "Respirateur", "kind": "devices", "people": "1", "vulnerability": "devices",
        "source": "visite", "confidence": "declared",
    }  # fmt: skip
    answer = client.post(page, entered)
    assert answer.status_code == 422 and "ne sont jamais montrés" in answer.content.decode()
    assert client.post(page, {**entered, "is_closed": "on"}).status_code == 302
    assert not made.services.get().is_open


def test_an_inventory_is_published_after_confirmation_and_unpublished_again(client: Client) -> None:
    """Once unpublished, its pages are gone and its challenges are in no search or export."""
    made = dominos.town(is_open=False)
    territories_actions.open_territory(territory=made.territory)
    client.force_login(dominos.manager(made))
    opening, page = reverse("dominos:open", args=[made.slug]), reverse("dominos:inventory", args=[made.slug])
    asked = client.get(opening).content.decode()
    assert "Relais du Ry" in asked and "Personne cachée" not in asked
    assert Client().get(page).status_code == 404, "a question opens nothing"
    client.post(opening)
    made.refresh_from_db()
    assert Client().get(page).status_code == 200
    submitted = challenges_actions.submit_challenge(
        row=made.services.get(code="mast"), figure="people", value="12", text=f"{SECRET} dit douze.", source="Voisin"
    )
    by = lifecycle_rules.Principal(user=dominos.manager(made))
    lifecycle_actions.publish(contribution=submitted.contribution, by=by)
    while jobs.process_outbox():
        pass
    found = (f"/t/{made.territory.slug}/search/?q=douze", f"/contest/{submitted.contribution.reference}/")
    assert [SECRET in Client().get(each).content.decode() for each in found] == [True] * 2
    client.post(reverse("dominos:close", args=[made.slug]))
    assert Client().get(page).status_code == 404
    assert [SECRET in Client().get(each).content.decode() for each in found] == [False] * 2
    client.post(opening)
    assert [SECRET in Client().get(each).content.decode() for each in found] == [True] * 2
