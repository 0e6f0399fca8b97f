"""Helpers that `test_alert_areas.py` shares with other tests."""

from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.models import PublicAlert
from tests.factories.lesson_pages import client_for

STREETS = "chemin de la Court, route de Grimaud"
EVACUATION = {
    "headline": "Mairie : évacuez le secteur indiqué.",
    "steps": "Prenez vos papiers.",
    "to": "streets",
    "streets": STREETS,
}


def submit(crew, query="", **fields):
    client, url = client_for(crew.mayor), f"/room/{crew.room.pk}/alerts/new/{query}"
    initial = {name: value for name, value in client.get(url).context["form"].initial.items() if value is not None}
    return client.post(url, {**initial, "event": "fire", "languages": [], **fields})


def publish(crew, query="", **fields):
    assert submit(crew, query, **fields).status_code == 302
    return publication.approve_alert(alert=PublicAlert.objects.first(), user=crew.press)
