"""Each piece of news that a household can give, by each channel, and what it means in a ledger of its own."""

import re
from collections.abc import Callable
from contextlib import contextmanager
from dataclasses import dataclass, field
from unittest.mock import patch

from django.test import Client
from lxml import html

from boucle.during.cases.models import Case
from boucle.during.crisis.models import Team
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests.during.crisis.signals.observations_helpers import find_link
from tests.html_forms import list_forms, submit

RESCUE, TRANSPORT, TO_CONFIRM, STAYS, CASUALTY, SAFE = "rescue transport no_news stays casualty safe".split()
LASTING = (CASUALTY, STAYS, TRANSPORT, RESCUE)  # each gives way only to a later one, or to somebody who has seen it
SIZE = 3
# The detector flags each of these, and none is a person's declaration.
CALM_NOTE = "reste à l abri volets fermés"
QUESTION = "on part ou on reste ??"
NEIGHBOUR = "Mon voisin est inconscient, il ne respire plus"


@dataclass
class Home:
    scene: object
    name: str
    phone: str
    address: str
    state: str = TO_CONFIRM
    heads: int = 1  # until somebody says how many they are
    is_sheltered: bool = False
    has_words_to_read: bool = False
    report_url: str = ""
    keys: str = ""
    story: list[str] = field(default_factory=list)

    @property
    def details(self):
        return {"name": self.name, "phone": self.phone, "address": self.address, "size": SIZE}

    @property
    def page(self):
        case = Case.objects.filter(name=self.name, merged_into=None).earliest("pk")
        return self.scene.url("party", case.pk)

    def hear(self, state):
        """Apply news from somebody who has not seen what is known."""
        if self.state not in LASTING or (state in LASTING and LASTING.index(state) >= LASTING.index(self.state)):
            self.state = state


@dataclass(frozen=True)
class Piece:
    give: Callable[[Home], None]
    applies: Callable[[Home], bool] = lambda home: True


def _fill_in(what, state, text=""):
    def give(home):
        visitor = Client()
        receipt = submit(visitor, f"/t/{home.scene.place.slug}/evacuation/", what=what, text=text, **home.details)
        home.report_url = find_link(receipt.text) if what == "danger" else home.report_url
        home.has_words_to_read |= bool(text)
        if state:
            home.heads = SIZE
            home.hear(state)

    return Piece(give)


def _call(what, state):
    def give(home):
        submit(home.scene.mayor, home.scene.url("call"), "Enregistrer", what=what, caller="own", **home.details)
        home.heads = SIZE
        home.hear(state)

    return Piece(give)


def _text(words, state=""):
    def give(home):
        event = Incoming(home.phone, words, gateway_id=f"{home.phone}-{len(home.story)}")
        for _copy in range(1 + home.scene.repeats):
            receive.record_events([event])
        receive.dispatch_incoming()
        home.has_words_to_read |= not state
        if state:
            home.hear(state)

    return Piece(give)


def _press(key, state=""):
    """The machine rang at the order, and the key comes whenever the story says."""

    def give(home):
        for _copy in range(1 + home.scene.repeats):
            home.scene.calls[home.phone].press(key)
        home.keys += key
        if state:
            home.hear(state)

    return Piece(give, lambda home: "2" not in home.keys)


def _write_on_page(status, state, note=""):
    def give(home):
        submit(home.scene.mayor, home.page, status=status, note=note)
        home.state = state
        home.has_words_to_read = False

    return Piece(give, lambda home: state != TO_CONFIRM or not home.is_sheltered)


def _mark_door(status, state):
    def give(home):
        page = Client().get(Team.objects.get().path)
        [door] = [form for form in list_forms(page) if home.name in form.node.get("data-label", "")]
        submit(Client(), door, status=status)
        home.state = RESCUE if home.state == RESCUE else state

    return Piece(give, lambda home: home.state not in (SAFE, CASUALTY))


def _check_in(home):
    desk = home.scene.url("shelter", home.scene.shelter.pk)
    page = submit(home.scene.mayor, desk, "Enregistrer l’arrivée", follow=True, **home.details)
    if home.state in (RESCUE, STAYS):
        [question] = [form for form in list_forms(page) if form.node.get("data-label") == home.name]
        submit(home.scene.mayor, question, do="arrived")
    home.state = SAFE
    home.heads = SIZE
    home.is_sheltered = True


def _correct(home):
    visitor = Client()
    page = html.fromstring(visitor.get(home.report_url).text)
    link = page.xpath("string(//main//a[contains(., 'Modifier') or contains(., 'Corriger')]/@href)")
    submit(visitor, link, text=f"Personne n’est venu ({len(home.story)})")
    home.hear(RESCUE)


PIECES = {
    "form: danger": _fill_in("danger", RESCUE),
    "form: transport": _fill_in("transport", TRANSPORT),
    "form: staying": _fill_in("staying", STAYS, CALM_NOTE),
    "form: safe": _fill_in("safe", SAFE),
    "form: safe, about a neighbour": _fill_in("safe", SAFE, NEIGHBOUR),
    "correction": Piece(_correct, lambda home: bool(home.report_url)),
    "call: danger": _call("danger", RESCUE),
    "call: transport": _call("transport", TRANSPORT),
    "call: safe": _call("safe", SAFE),
    "sms: help": _text("Aide", RESCUE),
    "sms: transport": _text("transport", TRANSPORT),
    "sms: left": _text("Partis", SAFE),
    "sms: a question": _text(QUESTION),
    "sms: about a neighbour": _text(NEIGHBOUR),
    "voice: heard": _press("1"),
    "voice: help": _press("2", RESCUE),
    "page: warned, with a calm note": _write_on_page("warned", TO_CONFIRM, CALM_NOTE),
    "page: left": _write_on_page("left", SAFE),
    "page: hospital": _write_on_page("hospital", CASUALTY),
    "door: left": _mark_door("left", SAFE),
    "door: refuses": _mark_door("refuses", STAYS),
    "desk": Piece(_check_in, lambda home: not home.is_sheltered and home.state != CASUALTY),
}


@contextmanager
def sending_twice():
    """Send each form a second time, as a phone does when the answer to the first was lost."""
    post = Client.post

    def post_twice(client, path, data=None, **options):
        response = post(client, path, data, **options)
        if any(re.fullmatch("(form_)?key", name) for name in data or {}):
            post(client, path, data, **options)
        return response

    with patch.object(Client, "post", post_twice):
        yield
