"""Seeded random nights. Whatever happens, every unresolved request is on a staff page, and every urgent one has
notified somebody or shows that it could not.

`Night` keeps its own record of what is unresolved and urgent: only a person's explicit act takes something off it.
"""

import os
import random
from contextlib import suppress
from datetime import timedelta

import pytest
from django.test import Client, override_settings

from boucle.commons.moderation.actions import close
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.signals.actions import ingest, membership, triage, verification
from boucle.during.crisis.workspace.actions import closure
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import periodic, workflow
from boucle.during.mutual_aid.models import Match, Need
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import jobs as lifecycle_jobs
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import jobs as messages_jobs
from tests import scenes
from tests.factories import contributions, mutual_aid, rooms
from tests.roles import read_main

STEPS = 50
SEEDS = range(40 if os.environ.get("ALL") else 1)
TEXTS = (
    "La cave est inondée au 12 rue des Tanneurs",
    "La cave est inondée au 12 rue des Tanneurs, venez",
    "Il paraît que la route du Bief est coupée",
    "La route du Bief est coupée, je le vois",
    "Bravo à tous",
    "Je peux héberger deux personnes",
)


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme()
    return rooms.crew()


class Night:
    def __init__(self, crew, seed, mail_down):
        self.crew, self.random, self.mail_down = crew, random.Random(seed), mail_down
        self.now, self.mail_settings = clock.now(), {}
        self.messages, self.needs = {}, {}  # unresolved, by id: whether it is urgent
        self.client = Client()
        self.client.force_login(crew.mayor)

    @property
    def room(self):
        return Room.objects.select_related("situation__territory").get(pk=self.crew.room.pk)

    def pick(self, rows):
        rows = list(rows.order_by("pk"))
        if not rows:
            raise NotAllowedError("nothing to act on")
        return self.random.choice(rows)

    def pick_signal(self):
        return self.pick(Signal.objects.filter(merged_into=None))

    def resolve(self, signal):
        for pk in signal.messages.values_list("pk", flat=True):
            self.messages.pop(pk, None)

    def send_message(self):
        is_urgent, origin = self.random.random() < 0.35, self.random.choice(ingest.DIRECT_ORIGINS)
        draft = ingest.MessageDraft(self.random.choice(TEXTS), Origin(origin), is_urgent=is_urgent)
        try:
            [message] = ingest.ingest_messages(room=self.room, drafts=[draft])
        except NotAllowedError as error:
            pytest.fail(f"A call for help was refused: {error}")
        self.messages[message.pk] = is_urgent

    def sort_signal(self):
        signal = self.pick_signal()
        changes = self.random.choice([{"reading": "noise"}, {"reading": "offer"}, {"urgency": "0"}, {"title": "Vu"}])
        triage.triage_signal(signal=signal, user=self.crew.phone, changes=changes)
        if changes == {"reading": "noise"}:
            self.resolve(signal)
        elif "urgency" in changes:
            self.messages |= {each.pk: False for each in signal.messages.all() if each.pk in self.messages}

    def deny_signal(self):
        signal = self.pick_signal()
        verification.deny_signal(
            signal=signal, user=self.crew.checker, evidence=verification.Evidence(note="Patrouille")
        )
        self.resolve(signal)

    def end_signal(self):
        signal = self.pick_signal()
        triage.end_signal(signal=signal, user=self.crew.phone, outcome="Fait")
        self.resolve(signal)

    def merge_signals(self):
        membership.merge_signals(signal=self.pick_signal(), other=self.pick_signal(), user=self.crew.checker)

    def ask_for_help(self):
        due_on = clock.today() + timedelta(days=self.random.choice([0, 1, 21]))
        need, _secret = mutual_aid.need(self.room.situation.territory, due_on=due_on.isoformat())
        self.needs[need.pk] = False

    def raise_need(self):
        need = self.pick(Need.objects.all())
        mutual_aid_actions.flag_need_as_urgent(need=need, text="Elle ne répond plus")
        self.needs[need.pk] = True

    def match_need(self):
        need, (offer, _secret) = self.pick(Need.objects.all()), mutual_aid.offer(self.room.situation.territory)
        match = workflow.propose_match(need=need, offer=offer, user=self.crew.mayor)
        workflow.answer_match(match=match, is_helper=False, agrees=True)

    def answer_match(self):
        workflow.answer_match(match=self.pick(Match.objects.all()), is_helper=True, agrees=self.random.random() < 0.7)

    def close_need(self):
        need = self.pick(Need.objects.all())
        workflow.close_need(need, Stage.MET, outcome="Fait", user=self.crew.mayor)
        self.needs.pop(need.pk, None)

    def pass_time(self):
        self.now += self.random.choice([timedelta(minutes=12), timedelta(hours=5), timedelta(days=8), timedelta(200)])

    def switch_mail(self):
        self.mail_settings = {} if self.mail_settings else self.mail_down

    def close_or_reopen(self):
        situation = self.room.situation
        if situation.is_closed:
            closure.reopen_situation(situation=situation, user=self.crew.mayor)
        else:
            close.process_closing(situation=closure.close_situation(situation=situation, user=self.crew.mayor))

    def step(self):
        signals = [self.send_message] * 5 + [self.sort_signal, self.deny_signal, self.end_signal, self.merge_signals]
        needs = [self.ask_for_help] * 2 + [self.raise_need, self.match_need, self.answer_match, self.close_need]
        act = self.random.choice([*signals, *needs, self.pass_time, self.switch_mail, self.close_or_reopen])
        with clock.freeze(self.now), suppress(NotAllowedError):
            act()
        self.now += timedelta(seconds=30)
        with clock.freeze(self.now), override_settings(**self.mail_settings):
            lifecycle_jobs.process_outbox()
            periodic.process_matches()
            contact.purge_contacts()
            escalation.escalate_items()
            messages_jobs.send_all_due()
        return act.__name__

    def list_violations(self):
        with clock.freeze(self.now):
            page = read_main(self.client.get("/open-items/"))
        shown = {}
        for row in page.all("listitem"):  # a need and its callback share a URL
            shown.setdefault(row.all("link")[0]["href"], row.text)
        expected = [
            (f"/room/{message.room_id}/signals/{message.signal_id}/", self.messages[message.pk])
            for message in Message.objects.filter(pk__in=self.messages)
        ] + [(mutual_aid.staff_path(need), self.needs[need.pk]) for need in Need.objects.filter(pk__in=self.needs)]
        assert len(expected) == len(self.messages) + len(self.needs), "a request was deleted"
        return [
            (url, shown.get(url))
            for url, is_urgent in expected
            if url not in shown or (is_urgent and not any(each in shown[url] for each in ("l envoyé à", "non envoyé")))
        ]


@pytest.mark.parametrize("seed", SEEDS)
def test_every_request_stays_visible_and_every_emergency_notifies(crew, seed, mail_down):
    night, history = Night(crew, seed, mail_down), []
    for _step in range(STEPS):
        history.append(night.step())
        assert night.list_violations() == [], history
    assert Message.objects.filter(is_urgent=True).exists() and Need.objects.exists()
