"""Each place where somebody without an account writes words that the danger detector reads, and a town that has all."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from types import SimpleNamespace
from uuid import uuid4

from django.test import Client
from django.urls import reverse

from boucle.commons.opendata.actions import keys
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.teams.actions import tasks as room_tasks
from boucle.during.mutual_aid.enums import TrustLevel
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.tasks.actions import TaskDraft
from tests.commons.opendata import api_helpers
from tests.factories import accounts, contributions, initiatives, mutual_aid, recovery, search, situations
from tests.foundation.sms.helpers import reply
from tests.html_forms import submit

PHONE, QUEUE = "the phone of the member on duty", "the top of the moderation queue"
REQUESTER = "+33639980007"
DOOR = "3 rue Haute"
TITLE = "Au 12"  # the detector reads it with the words, and a title that says more would outweigh a short text


@dataclass(frozen=True)
class Entrance:
    route: str
    readers: str  # modules that run the detector on its words, without their first two levels
    write: Callable  # takes the town, the words and any other fields, and returns the response
    alarm: str = PHONE  # where grave words arrive
    is_about_listing: bool = False
    asks_who: bool = False  # its author may give a name, a phone and an email, and may leave them out


def build_town():
    """A crisis in which nobody is in danger yet."""
    place = mutual_aid.place()
    mayor = accounts.coordinator(place)
    mayor.phone = "+33639980099"
    mayor.save()
    crisis = situations.situation(place, by=mayor)
    room = crisis_actions.get_or_create_room(crisis)
    referent = accounts.referent(place, contributions.theme("manger"))
    town = SimpleNamespace(place=place, mayor=mayor, referent=referent, crisis=crisis, room=room)
    _add_neighbours(town)
    _add_links(town)
    made = initiatives.proposed(place, situation=crisis, theme="manger")
    town.listing = initiatives.publish(made, place, mayor)
    town.listing_secret = made.secret
    town.api_key = keys.create_key(name="Épicerie")
    town.recovery = recovery.start_early(crisis, mayor)
    town.file = recovery.file(town.recovery)
    search.work()
    return town


def _add_neighbours(town):
    need, town.need_secret = mutual_aid.need(town.place, phone=REQUESTER)
    offer, town.offer_secret = mutual_aid.offer(town.place)
    volunteers_actions.set_trust(offer=offer, user=town.mayor, trust=max(TrustLevel))  # so that no note is withheld
    mutual_aid.agreed(need, offer)


def _add_links(town):
    draft = opening.ShelterDraft(name="Gymnase", address="", capacity=50)
    town.shelter, _is_new = opening.open_shelter(room=town.room, user=town.mayor, draft=draft, form_key=uuid4())
    opening.set_check_in_link(shelter=town.shelter, user=town.mayor, is_enabled=True)
    town.shelter.refresh_from_db()
    members.join(room=town.room, name="Zoé", phone="0639980060", role="Équipe A", form_key=uuid4())
    room_tasks.add_task(room=town.room, user=town.mayor, draft=TaskDraft(title="Fermer le pont", role="Équipe A"))


def _send(route, args, button="", /, **typed):
    return submit(Client(), reverse(route, args=args), button, **typed)


def _tell_the_town(route, what):
    def write(town, words, **who):
        return _send(route, [town.place.slug], what=what, text=words, address=DOOR, **(who or {"phone": "0639980011"}))

    return write


def _correct_a_report(town, words):
    receipt = _tell_the_town("crisis:report_signal", "information")(town, "Le lampadaire est éteint")
    link = re.search(r"/reported/[\w-]+/", receipt.text)[0]
    return submit(Client(), f"{link}revise/", text=words)


def _ask_neighbours(town, words, **who):
    who = who or {"name": "Maëlle", "phone": "0639980011"}
    return _send("mutual_aid:ask", [town.place.slug], text=words, theme="manger", address=DOOR, **who)


def _correct_a_request(town, words):
    return _send("mutual_aid:revise_need", [town.need_secret], text=words)


def _write_note(side):
    def write(town, words):
        return _send(f"mutual_aid:{side}", [getattr(town, f"{side}_secret")], do="write", text=words)

    return write


def _write_in_circle(town, words):
    founder = Client()
    opened = submit(founder, reverse("mutual_aid:open_circle", args=[town.place.slug]), name="Rue", nickname="Awa")
    return submit(founder, opened.url, text=words)


def _propose_a_listing(town, words):
    typed = {"title": TITLE, "theme": "manger", "email": "moi@soupe.example"}
    return _send("initiatives:propose", [town.place.slug], text=words, consent=True, **typed)


def _correct_a_listing(town, words):
    return _send("initiatives:revise", [town.listing_secret], title=TITLE, text=words)


def _write_about_listing(route):
    def write(town, words):
        return _send(route, [town.listing.reference], text=words)

    return write


def _propose_by_api(town, words):
    content = api_helpers.SOUP | {"title": TITLE, "text": words, "territory": town.place.code}
    return api_helpers.post(Client(), town.api_key, content)


def _correct_by_api(town, words):
    content = api_helpers.SOUP | {"title": TITLE, "text": words}
    return Client().put("/api/v1/follow", content, "application/json", headers=api_helpers.bearer(town.listing_secret))


def _declare_damage(town, words):
    typed = {"name": "Ana Roux", "street": DOOR, "damage": "damaged", "lodging": "home", "phone": "0639980011"}
    return _send("recovery:declare", [town.place.slug, town.recovery.pk], description=words, **typed)


def _add_news(town, words):
    return _send("recovery:follow", [town.file.link_key], note=words)


def _check_in(town, words):
    name = f"Foyer {next(initiatives.numbers)}"
    return _send("crisis:shelter_link", [town.shelter.pk, town.shelter.link_key], name=name, size=1, needs=words)


def _note_on_task(town, words):
    title = f"Ouvrir la salle {next(initiatives.numbers)}"
    room_tasks.add_task(room=town.room, user=town.mayor, draft=TaskDraft(title=title, role="Équipe A"))
    return submit(Client(), town.crisis.teams.get().path, f"C’est fait : {title}", evidence=words)


def _text_from(number):
    def write(town, words):
        return reply(words, number)

    return write


ENTRANCES = {
    "a need on the crisis form": Entrance(
        "crisis:declare", "crisis.people.forms.news", _tell_the_town("crisis:declare", "need"), asks_who=True
    ),
    "information on the crisis form": Entrance(
        "crisis:report_signal",
        "crisis.people.answers",
        _tell_the_town("crisis:report_signal", "information"),
        asks_who=True,
    ),
    "a corrected report": Entrance("crisis:revise_report", "crisis.signals.classifier", _correct_a_report),
    "a request": Entrance("mutual_aid:ask", "mutual_aid.needs.emergency", _ask_neighbours, asks_who=True),
    "a corrected request": Entrance("mutual_aid:revise_need", "mutual_aid.needs.actions", _correct_a_request),
    "a note to a volunteer": Entrance("mutual_aid:answer_need", "mutual_aid.matching.views", _write_note("need")),
    "a volunteer's note": Entrance(
        "mutual_aid:answer_offer", "mutual_aid.matching.actions.notes", _write_note("offer")
    ),
    "a note in a circle": Entrance("mutual_aid:write_in_circle", "mutual_aid.circles.actions", _write_in_circle),
    "a listing": Entrance(
        "initiatives:propose", "initiatives.forms.visitors", _propose_a_listing, QUEUE, is_about_listing=True
    ),
    "a corrected listing": Entrance(
        "initiatives:revise", "initiatives.actions.proposals", _correct_a_listing, QUEUE, is_about_listing=True
    ),
    "a listing by the API": Entrance(
        "opendata:api-1:propose", "opendata.actions.propose", _propose_by_api, QUEUE, is_about_listing=True
    ),
    "a correction by the API": Entrance(
        "opendata:api-1:revise", "opendata.actions.propose", _correct_by_api, QUEUE, is_about_listing=True
    ),
    "a report on a listing": Entrance(
        "initiatives:report",
        "initiatives.forms.visitors",
        _write_about_listing("initiatives:report"),
        is_about_listing=True,
    ),
    "a message to a listing": Entrance(
        "initiatives:message",
        "initiatives.forms.visitors",
        _write_about_listing("initiatives:message"),
        is_about_listing=True,
    ),
    "a declaration": Entrance("recovery:declare", "recovery.forms recovery.actions.declarations", _declare_damage),
    "a victim's news": Entrance("recovery:follow", "recovery.actions.declarations", _add_news),
    "an arrival at a shelter": Entrance("crisis:shelter_link", "crisis.shelters.actions.register", _check_in),
    "a team's note": Entrance("crisis:doors", "tasks.actions crisis.log.danger", _note_on_task),
    "a stranger's SMS": Entrance(
        "sms:webhook", "crisis.signals.actions.sms mutual_aid.calls.actions", _text_from("+33639980012")
    ),
    "a requester's SMS": Entrance("sms:webhook", "mutual_aid.matching.actions.sms_replies", _text_from(REQUESTER)),
}
