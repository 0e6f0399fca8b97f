"""Give and end orders, and read the public pages about them."""

from unittest.mock import patch
from uuid import uuid4

import shapely
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.during.crisis import actions
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import PublicAlert, Zone
from boucle.foundation.situations.actions import invalidate_pages
from tests.during.crisis.alerts.alerts_helpers import draft
from tests.factories import accounts, situations

LEAVE = "Quittez la zone"


def start_crisis(place, name="Feu", **fields):
    return actions.get_or_create_room(situations.situation(place, by=accounts.coordinator(place), name=name, **fields))


def give(room, *streets, kind=ZoneKind.EVACUATED, box=None, shape=None, shelter=None):
    """`box` is a drawing: west, south, east, north."""
    drawing = shapely.box(*box) if box else shape
    where = ", ".join(streets) or "le bas du village"
    order = maps_actions.ZoneDraft(uuid4(), kind, where, list(streets), drawing, is_drawn=bool(drawing))
    zone = maps_actions.create_zone(room=room, user=room.situation.activated_by, draft=order, is_public=False)
    Zone.objects.filter(pk=zone.pk).update(hazard="fire", shelter=shelter)
    invalidate_pages(room.situation)
    return zone


def end(zone):
    maps_actions.end_zone(zone=zone, user=zone.room.situation.activated_by)


def alert(room, headline, *steps, zone=None, **fields):
    """Without a `zone`, it is an alert of an earlier release, which gave no order."""
    content, user = draft(headline=headline, **fields), room.situation.activated_by
    content.texts[0]["steps"] = list(steps)
    with patch.object(publication, "_prepare_order", return_value=None):
        written = publication.create_alert(room=room, user=user, draft=content)
        sent = publication.approve_alert(alert=written, user=user, override_reason="Seul")
    PublicAlert.objects.filter(pk=sent.pk).update(zone=zone)
    invalidate_pages(room.situation)
    return sent


def read(response):
    assert response.status_code == 200
    page = html.fromstring(response.text)
    for drawing in page.xpath("//svg"):
        drawing.drop_tree()
    return " ".join(page.body.text_content().split())


def post(place, address, visitor=None):
    return (visitor or Client()).post(reverse("crisis:check_address", args=[place.slug]), {"address": address})


def ask(place, address, visitor=None):
    [verdict] = html.fromstring(post(place, address, visitor).text).xpath("//@data-order")
    return verdict
