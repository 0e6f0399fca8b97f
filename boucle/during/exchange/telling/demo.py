"""The demo's neighbours during the cut: one is helped, one waits, one could not be, and thirty people are being rung.

Told through the actions that people use, with the clock moved back, by people who are invented.
"""

import json
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any

from django.db import transaction

from boucle.during.exchange.actions import claim_need, lower_urgency
from boucle.during.exchange.asking import actions as asking
from boucle.during.exchange.calls import actions as calls
from boucle.during.exchange.enums import ANY_MOMENT, NO_CARE, Outcome, Stage, Trust
from boucle.during.exchange.matching import actions as matching
from boucle.during.exchange.matching.notifications import record_call
from boucle.during.exchange.models import Campaign, Need, Offer
from boucle.during.exchange.offering import actions as offering
from boucle.during.exchange.register.actions import import_people
from boucle.during.exchange.register.parsing import ListedPerson
from boucle.during.exchange.volunteers.actions import give_trust
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.territories.models import Territory

DATA = Path(__file__).parents[1] / "data" / "demo.json"
RUNG = 14  # of the thirty


@transaction.atomic
def tell_neighbours(*, territory: Territory, user: User, say: Callable[[str], object] = lambda sentence: None) -> None:
    """Whole or not at all, once for each territory."""
    if Need.objects.filter(contribution__territory__outward__outside=territory).exists():
        return
    say("Voisins…")
    told = json.loads(DATA.read_text(encoding="utf-8"))
    communes = {row["commune"] for part in ("needs", "offers") for row in told[part]}
    places = {place.name: place for place in Territory.objects.filter(name__in=communes, outward__outside=territory)}
    offers = [tell_offer(places[row["commune"]], user, row) for row in told["offers"]]
    for row in told["needs"]:
        with clock.at(clock.now() - timedelta(hours=row["hours_ago"])):
            tell_need(places[row["commune"]], user, row, offers)
    tell_calls(territory, user, told["calls"])


def find_point(place: Territory, row: dict[str, Any]) -> dict[str, Any]:
    """Some hundred metres from the middle of the commune."""
    assert place.lat is not None and place.lon is not None, "communes have a middle"
    return {"lat": round(place.lat + row["north"], 3), "lon": round(place.lon + row["east"], 3)}


def tell_offer(place: Territory, user: User, row: dict[str, Any]) -> Offer:
    content = {
        "title": f"Aide à {place.name}",
        "text": row["text"],
        "theme": row["themes"][0],
        "themes": row["themes"],
        "territory": place.code,
        "means": row["means"],
        "reach": row["reach"],
        "people": row["people"],
        "moments": row["moments"],
        **find_point(place, row),
    }
    contact = ContactDetails(name=row["name"], email=row["email"], phone=row["phone"])
    with clock.at(clock.now() - timedelta(days=3)):
        made = offering.take_offer(territory=place, content=content, contact=contact, follow=lambda secret: "")
        return give_trust(offer=made.contribution.offer, user=user, trust=Trust(row["trust"]))


def tell_need(place: Territory, user: User, row: dict[str, Any], offers: list[Offer]) -> None:
    content = {
        "title": f"{row['title']}, {place.name}",
        "text": row["text"],
        "theme": row["theme"],
        "territory": place.code,
        "cares": row["cares"] or [NO_CARE],
        "moments": ANY_MOMENT,
        **find_point(place, row),
    }
    contact = ContactDetails(name=row["name"], phone=row["phone"], street=row["street"])
    made = asking.take_need(
        territory=place, content=content, contact=contact, user=user, is_by_agent=True, follow=lambda secret: ""
    )
    need = made.contribution.need
    claim_need(need=need, user=user)
    if need.is_urgent:
        lower_urgency(need=need, user=user)
    if row["helper"] is not None:
        match = matching.propose_match(need=need, offer=offers[row["helper"]], user=user)
        for is_helper in (True, False)[: row["yeses"]]:
            matching.answer_match(match=match, is_helper=is_helper, agrees=True)
        if row["end"] == Stage.MET:
            matching.say_outcome(match=match, is_helper=False, happened=True)
    elif row["end"]:
        matching.close_need(need, Stage(row["end"]), service=row.get("service", ""), outcome=row["outcome"])
    for notification in need.notifications.filter(letter=None, is_obsolete=False):
        record_call(notification=notification, user=user, is_reached=True)


def tell_calls(territory: Territory, user: User, told: dict[str, Any]) -> Campaign:
    """Half done: whoever opens the demo can take it over."""
    people = [
        ListedPerson(name, street, (f"04 65 71 09 {number:02}",), known)
        for number, (name, street, known) in enumerate(told["people"])
    ]
    with clock.at(clock.now() - timedelta(hours=2)):
        rows = import_people(territory=territory, user=user, people=people)
        campaign = calls.begin_campaign(
            territory=territory,
            user=user,
            name=told["name"],
            script=told["script"],
            people=[row.person for row in rows],
        )
        for number in range(RUNG):
            callee = calls.take_next(campaign=campaign, user=user)
            assert callee is not None, "thirty people wait"
            outcome, heard = told["heard"].get(str(number), [Outcome.FINE, ""])
            calls.note_call(callee=callee, outcome=Outcome(outcome), heard=heard, user=user)
    return campaign
