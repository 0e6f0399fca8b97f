"""Helpers that `test_alert_areas.py` shares with other tests."""

from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.models import PublicAlert
from tests.factories.lesson_pages import client_for
from tests.factories.orders import submit_area

STREETS = "chemin de la Court, route de Grimaud"
EVACUATION = {
    "headline": "Mairie : évacuez le secteur indiqué.",
    "steps": "Prenez vos papiers.",
    "to": "streets",
    "streets": STREETS,
}


def write(crew, query="", **fields):
    client = client_for(crew.mayor)
    page = client.get(f"/room/{crew.room.pk}/alerts/new/{query}")
    return submit_area(client, page, **{"event": "fire", "languages": []} | fields)


def publish(crew, query="", **fields):
    assert write(crew, query, **fields).status_code == 302
    return publication.approve_alert(alert=PublicAlert.objects.first(), user=crew.press)
