"""Erasing a resident ends no call for help unannounced, and waits for any emergency."""

from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.models import Signal, Stay
from boucle.during.crisis.shelters.actions import register
from boucle.during.crisis.workspace.actions import closure
from boucle.during.initiatives.actions import visitors
from boucle.during.mutual_aid.actions import flag_need_as_urgent
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.matching.actions import notes, reports, workflow
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.lifecycle import jobs
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items import registry as items_registry
from boucle.foundation.open_items.models import Item
from boucle.foundation.personal_data.models import PendingErasure
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests import scenes
from tests.during.crisis.orders.public_orders import give
from tests.during.crisis.people.news.helpers import tell
from tests.during.crisis.shelters.shelters_helpers import arrive, open_typed
from tests.factories import contributions, initiatives, mutual_aid, recovery, rooms
from tests.factories.lesson_pages import client_for
from tests.foundation.personal_data import canary
from tests.html_forms import submit
from tests.sweeps import routes
from tests.tiers import sample

# The kinds of open items that are no resident's call for help.
EXCEPTIONS = {
    "it is staff's own work": """
        alert alert_calls commitment disputed_denial duplicate_crisis evacuation idle_campaign kept_alert late_action
        log_entry notice proposal recipient resource_request shelter situation_report standby_conflict task worsening
    """,
    "it is a question about a signal or a request, which has its own item": "shared_phone transfer",
    "its sender asks for no help": "enquiry fiche_problem",
}
WAITS, STAYS, ENDS = "the erasure waits", "it stays open", "it ends"
ANNOUNCEMENTS = {WAITS: "Programmer l’effacement", STAYS: "n’est pas encore traité", ENDS: "attend encore une aide"}


@scenes.scene
def crew():
    contributions.theme()
    contributions.theme("hebergement")
    return rooms.crew()


def get_place(crew):
    return crew.room.situation.territory


def report(crew, urgency=Urgency.SOON):
    canary.report(crew)
    Signal.objects.update(urgency=urgency)


def send_sms(crew):
    canary.subscribe(get_place(crew), crew.mayor)
    receive.record_events([Incoming(canary.E164, "Où trouver des graines pour mon perroquet ?", gateway_id="1")])
    receive.dispatch_incoming()


def give_news(crew, what, **answers):
    give(crew.room, "impasse des Xylophones")
    tell(crew, what, name=canary.NAME, phone=canary.PHONE, address=canary.ADDRESS, **answers)


def ask(crew):
    return mutual_aid.need(get_place(crew), "Des graines pour mon perroquet", email="", phone=canary.PHONE)[0]


def agree(crew):
    return mutual_aid.agreed(ask(crew), mutual_aid.offer(get_place(crew))[0])


def await_callback(crew):
    workflow.propose_match(need=ask(crew), offer=mutual_aid.offer(get_place(crew))[0], user=None)


def write_to_volunteer(crew):
    notes.send_note(match=agree(crew), is_helper=False, text="Venez plutôt demain")


def await_welfare_call(crew):
    listed = ListedPerson(canary.NAME, canary.ADDRESS, (canary.PHONE,), "")
    [row] = register_actions.import_people(territory=get_place(crew), user=crew.mayor, people=[listed])
    calls_actions.start_campaign(
        territory=get_place(crew), user=crew.mayor, name="Crue", script="", people=[row.person]
    )


def check_in(crew):
    staff = client_for(crew.mayor)
    arrive(staff, open_typed(staff, crew.room), canary.NAME, phone=canary.PHONE, needs="Une cage pour le perroquet")


def leave_shelter(crew):
    check_in(crew)
    register.set_presence(household=Stay.objects.get(), user=crew.mayor, is_present=False)
    end_crisis(crew)


def end_crisis(crew):
    """Until then, the list of people holds back the erasure of anybody on it."""
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)


def write_about_listing(crew):
    listing = initiatives.published(get_place(crew))
    visitors.create_report(
        contribution=listing, text="Au secours", form_key=uuid4(), is_urgent=True, email=canary.EMAIL
    )


def await_lodging(crew):
    recovery.file(recovery.start(crew.room.situation, crew.mayor), **vars(canary.DETAILS), lodging="nowhere")


# The ledger: each way to call for help, the kind of item that it opens, and what erasing the caller does to it.
CALLS = {
    "report": (report, "signal", STAYS),
    "urgent report": (lambda crew: report(crew, Urgency.HIGH), "signal", WAITS),
    "call": (canary.call, "signal", STAYS),
    "urgent call": (lambda crew: canary.call(crew, is_urgent=True), "signal", WAITS),
    "SMS": (send_sms, "signal", STAYS),
    "transport": (lambda crew: give_news(crew, "transport"), "party", WAITS),
    "note": (lambda crew: give_news(crew, "safe", text="Mon perroquet est resté"), "case_note", WAITS),
    "request": (ask, "need", ENDS),
    "urgent request": (lambda crew: flag_need_as_urgent(need=ask(crew), text="Au secours"), "need", WAITS),
    "callback": (await_callback, "callback", ENDS),
    "message to a volunteer": (write_to_volunteer, "note", WAITS),
    "volunteer reported": (
        lambda crew: reports.report_match(match=agree(crew), is_helper=False),
        "match_report",
        WAITS,
    ),
    "welfare call": (await_welfare_call, "welfare_call", WAITS),
    "need in a shelter": (check_in, "shelter_need", WAITS),
    "need after a shelter": (leave_shelter, "shelter_need", ENDS),
    "danger on a listing": (write_about_listing, "fiche_report", WAITS),
    "lodging": (await_lodging, "recovery", ENDS),
}
IN_CI = ("report", "request", "need after a shelter", "danger on a listing", "lodging")


def list_open(kind):
    while jobs.process_outbox():
        pass
    open_items_actions.settle()
    return set(Item.objects.filter(kind=kind).values_list("key", flat=True))


def erase(crew, who):
    """Return what the confirmation page announced."""
    staff = client_for(crew.mayor)
    found = submit(staff, reverse("site:person_data", args=[get_place(crew).slug]), who=who)
    review = submit(staff, found, do="review")
    submit(staff, review, do="erase")
    return {fate for fate, words in ANNOUNCEMENTS.items() if words in review.text}


def test_every_kind_of_open_item_is_swept_or_named():
    swept = {kind for _call, kind, _fate in CALLS.values()}
    assert set(items_registry.get_kinds()) == swept | routes.list_named(EXCEPTIONS)


@pytest.mark.parametrize("name", sample(CALLS, IN_CI))
def test_an_erasure_does_to_a_call_for_help_what_its_page_announced(crew, name):
    call, kind, fate = CALLS[name]
    call(crew)
    before = list_open(kind)
    assert before
    announced = erase(crew, canary.EMAIL if call is write_about_listing else canary.PHONE)
    assert list_open(kind) == (set() if fate == ENDS else before)
    assert PendingErasure.objects.exists() == (fate == WAITS)
    assert fate in announced
    if fate != WAITS:
        assert announced == {fate}
        assert canary.find_traces() == {}
        assert not Signal.objects.exclude(lat=None).exists()


@pytest.mark.exhaustive
def test_nothing_is_announced_of_calls_that_were_dealt_with(crew):
    canary.live_through_a_crisis(crew)
    assert erase(crew, canary.PHONE) == set()
