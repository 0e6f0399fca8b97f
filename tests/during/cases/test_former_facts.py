"""The facts that earlier releases kept in keys and sentences reach their columns, from a database or a laptop."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection

from boucle.during.cases.migrations import _former_facts as former_facts
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.models import Message
from boucle.during.crisis.open_items.queries import select_unattended
from boucle.standby.journals import former_rows
from tests.during.crisis.people.wildfire import FAMILY, Fire

pytestmark = pytest.mark.essential
NOTE = "Fauteuil roulant. Numéro à rappeler\N{NO-BREAK SPACE}: 06 39 98 10 09"
TEXT = "La cave est inondée\nConcerne\N{NO-BREAK SPACE}: Léa Roux\nNombre de personnes\N{NO-BREAK SPACE}: 3"


@pytest.mark.parametrize(
    ("key", "facts"),
    [
        ("subscriber:12", ("subscriber", False, 12)),
        ("subscriber:purged:7", ("subscriber", True, None)),
        ("message:sms:41", ("sms", False, None)),
        ("message:phone:41", ("message", False, None)),
    ],
)
def test_a_key_gives_the_origin_the_erasure_and_the_subscriber(key, facts):
    assert tuple(former_facts.read_key(key).values()) == facts


@pytest.mark.shared
@pytest.mark.usefixtures("db", "gateway")
def test_the_upgrade_fills_the_columns_and_ends_no_emergency():
    fire = Fire()
    fire.fill_in("danger", text="Le feu est dans le jardin", **FAMILY)
    before = fire.count().states
    origins = list(Case.objects.order_by("pk").values_list("origin", "subscriber_id"))
    Case.objects.update(origin="staff", subscriber_id=None)
    StatusUpdate.objects.filter(status="help").update(note=NOTE)
    Message.objects.update(text=TEXT)

    for step in import_module("boucle.during.cases.migrations.0012_read_former_facts").Migration.operations:
        step.code(apps, SimpleNamespace(connection=connection))
    assert list(Case.objects.order_by("pk").values_list("origin", "subscriber_id")) == origins
    assert StatusUpdate.objects.get(status="help").callback == "06 39 98 10 09"
    assert Message.objects.values_list("name", "size", "text").get() == ("Léa Roux", 3, TEXT)
    assert (fire.count().states, before["rescue"]) == (before, 2)
    assert select_unattended().filter(wakes=True).exists()


@pytest.mark.parametrize(
    ("label", "row", "columns"),
    [
        ("cases.Case", {"key": "stay:1"}, {"origin": "stay", "is_erased": False, "site_id": None}),
        ("cases.Case", {"key": "subscriber:4"}, {"origin": "subscriber", "subscriber_id": 4}),
        ("cases.StatusUpdate", {"note": NOTE}, {"callback": "06 39 98 10 09", "is_unread": False}),
        ("watch.Message", {"text": TEXT}, {"name": "Léa Roux", "size": 3}),
        ("watch.Message", {"text": TEXT, "name": "", "size": None}, {"name": "", "size": None}),
        ("lifecycle.Contact", {"name": "—"}, {"name": ""}),
    ],
)
def test_a_laptops_waiting_row_gets_the_columns_that_it_lacks(label, row, columns):
    assert former_rows.upgrade(label, row).items() >= columns.items()
