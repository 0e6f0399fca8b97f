"""Neighbours of Bron who need a hand, and others who can give one."""

import itertools
from typing import Any

from django.test import Client

from boucle.during.mutual_aid.enums import ANY_TIME_SLOT, NOT_SENSITIVE
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.offers import actions as offers_actions
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import contributions, open_items

numbers = itertools.count(1)


def place() -> Territory:
    contributions.theme()
    return territories_actions.open_territory(territory=contributions.commune())


def need(
    here: Territory,
    text: str = "Monter mes courses au troisième",
    *,
    email: str = "odile@exemple.fr",
    phone: str = "04 00 00 00 07",
    **changes: Any,
) -> tuple[Need, str]:
    """And the secret of its private link."""
    content = {
        "title": "Courses, Bron",
        "text": text,
        "theme": "manger",
        "territory": here.code,
        "lat": 45.735,
        "lon": 4.91,
        "moments": ANY_TIME_SLOT,
        "cares": [NOT_SENSITIVE],
        **changes,
    }
    contact = ContactDetails(name="Odile", email=email, phone=phone, street="7 rue des Canaris")
    made = needs_actions.submit_need(
        territory=here, content=content, contact=contact, follow=lambda secret: f"/n/{secret}/"
    )
    return made.contribution.need, made.secret


def offer(
    here: Territory, *, lat: float = 45.736, email: str = "", phone: str = "", **changes: Any
) -> tuple[Offer, str]:
    content = {
        "title": "Aide à Bron",
        "text": "",
        "theme": "manger",
        "themes": ["manger"],
        "territory": here.code,
        "lat": lat,
        "lon": 4.91,
        "means": "bicycle",
        "reach": 5,
        "people": 1,
        **changes,
    }
    number = next(numbers)  # a shared email or phone would make two volunteers one person
    contact = ContactDetails(
        name="Sami", email=email or f"sami{number}@exemple.fr", phone=phone or f"06 39 98 {number:04}"
    )
    made = offers_actions.create_offer(
        territory=here, content=content, contact=contact, follow=lambda secret: f"/o/{secret}/"
    )
    return made.contribution.offer, made.secret


def agreed(request: Need, helper: Offer) -> Match:
    match = workflow.propose_match(need=request, offer=helper, user=None)
    for is_helper in (True, False):
        match = workflow.answer_match(match=match, is_helper=is_helper, agrees=True)
    return match


def read(client: Client, path: str, /, **data: Any) -> str:
    """The page at `path`, or the one that posting `data` to it leads to, with plain spaces."""
    response = client.post(path, data, follow=True) if data else client.get(path)
    assert response.status_code == 200, response.status_code
    return " ".join(response.content.decode().split())


def propose(request: Need, helper: Offer) -> dict[str, object]:
    """The form data of a dispatcher who confirms the request's categories and asks this volunteer."""
    return {"do": "propose", "offer": helper.pk, "confirms_categories": "on", "revision": request.contribution.number}


def staff_path(request: Need) -> str:
    return f"/neighbours/{request.contribution.reference}/follow/"


def items(kind: str, *, unattended: bool = False) -> list[OpenItem]:
    """The open items of a kind, or only those that staff are notified of."""
    return [item for item in open_items.list_items(kind) if item.unattended_since or not unattended]
