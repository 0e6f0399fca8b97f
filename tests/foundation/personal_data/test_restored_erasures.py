"""An erasure after a restore: one that had finished is done at once, and one that waited is not counted."""

from contextlib import contextmanager

import pytest
from django.db import transaction
from django.utils import translation

from boucle.during.cases.models import Case
from boucle.during.crisis.log.actions import redaction, submission
from boucle.during.crisis.models import LogEntry, Signal
from boucle.during.crisis.signals.actions import triage
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.open_items import actions as open_items
from boucle.foundation.open_items.models import Item
from boucle.foundation.personal_data import queries
from boucle.foundation.personal_data.actions import endings, erasure
from boucle.foundation.personal_data.models import Ending, PendingErasure
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from tests.factories import rooms
from tests.foundation.personal_data import canary

pytestmark = pytest.mark.django_db


@pytest.fixture
def crew():
    """The backup is taken while her emergency is open."""
    made = rooms.crew()
    person = ListedPerson(canary.NAME, phones=(canary.E164,), remarks="Dialyse, code 4471B")
    register_actions.import_people(territory=made.room.situation.territory, user=made.mayor, people=[person])
    canary.call(made, is_urgent=True, case="new")
    return made


@contextmanager
def lost(journal):
    with transaction.atomic():
        yield
        journal += Ending.objects.all()
        transaction.set_rollback(True)


def erase(crew):
    place = crew.room.situation.territory
    found = queries.find_person(place, phone=canary.PHONE)
    erasure.erase_person(territory=place, user=crew.mayor, found=found, keys=[each.key for each in found.results])


def end_the_crisis(crew):
    canary.end_signal(crew, Signal.objects.get(), f"{canary.NAME} est à l’abri")
    Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
    erasure.finish_pending()


@pytest.mark.parametrize("asks_first", [True, False])
def test_a_finished_erasure_is_replayed_at_once(crew, asks_first):
    journal = []
    with lost(journal):
        for step in (erase, end_the_crisis) if asks_first else (end_the_crisis, erase):
            step(crew)
        assert canary.find_traces() == {}
    report = endings.replay(journal)
    assert (report.applied, report.waiting, report.failed, canary.find_traces()) == (1, 0, [], {})
    assert not PendingErasure.objects.exists()


@pytest.mark.parametrize("is_released_format", [True, False])
def test_a_waiting_erasure_is_not_counted_and_masks_what_is_written_meanwhile(crew, is_released_format):
    journal = []
    with lost(journal):
        erase(crew)
    if is_released_format:
        del journal[0].content["unticked"]
    report = endings.replay(journal)
    assert (report.applied, report.waiting) == (0, 1) and canary.find_traces()
    end_the_crisis(crew)
    assert canary.find_traces() == {}


def test_an_ending_about_rows_newer_than_the_backup_is_not_counted(crew):
    journal = []
    with lost(journal):
        entry = canary.write_entry(crew, "Rappeler Yves Brochard")
        redaction.redact_entry(entry=entry, user=crew.mayor, role="", passages=["Yves Brochard"])
    assert (len(journal), endings.replay(journal).applied) == (1, 0)


def test_an_alarming_entry_can_be_answered_and_redacted_after_the_crisis(crew):
    draft = submission.entries.EntryDraft("Yves Brochard est coincé dans sa cave, l’eau monte")
    entry = submission.entries.create_entry(room=crew.room, draft=draft, user=crew.mayor)
    assert entry.is_danger_asked
    Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
    entry = LogEntry.objects.get(pk=entry.pk)
    submission.rule_out_danger(entry=entry, user=crew.mayor)
    redaction.redact_entry(entry=entry, user=crew.mayor, role="", passages=["Yves Brochard"])
    assert not LogEntry.objects.filter(text__contains="Brochard").exists()


def ask_for_insulin(crew):
    here = crew.room.situation.territory
    content = {"title": "Insuline", "text": "Plus d’insuline", "territory": here.code}
    made = needs_actions.submit_need(territory=here, content=content, contact=canary.DETAILS, follow=str)
    Need.objects.filter(pk=made.contribution.pk).update(urgent_since=clock.now())


def report_a_danger(crew):
    canary.report(crew)
    Signal.objects.update(urgency=Signal.objects.earliest("pk").urgency)


@pytest.mark.parametrize("call_again", [lambda crew: None, ask_for_insulin, report_a_danger])
def test_an_erased_person_does_not_come_back_as_a_nameless_rescue(crew, call_again):
    call_again(crew)
    for signal in Signal.objects.all():
        triage.assign_task(signal=signal, user=crew.mayor, title="Y aller en barque", to="Pompiers")
    assert Task.objects.filter(is_rescue=True).count() == Signal.objects.count()
    journal = []
    with lost(journal):
        for need in Need.objects.all():
            mutual_aid_actions.lower_urgency(need=need, user=crew.mayor)
        for signal in Signal.objects.all():
            canary.end_signal(crew, signal, "À l’abri")
        for task in Task.objects.open():
            tasks_actions.finish_task(task=task, by=crew.mayor, evidence="Fait")
        Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
        erase(crew)
        assert canary.find_traces() == {}
    report = endings.replay(journal)
    open_items.settle()
    assert (report.failed, report.waiting, canary.find_traces()) == ([], 0, {})
    assert list(Item.objects.filter(is_urgent=True).values_list("key", flat=True)) == []
    assert Case.objects.filter(origin="message").earliest("pk").status == "left"
    assert "restauration" in Signal.objects.earliest("pk").outcome
    assert not Task.objects.open().exists()


@pytest.mark.parametrize("language", ["fr", "en"])
def test_the_trace_of_a_redaction_is_not_taken_for_a_danger(crew, language):
    entry = canary.write_entry(crew, "Yves Brochard prête sa barque")
    with translation.override(language):
        redaction.redact_entry(entry=entry, user=crew.mayor, role="", passages=["Yves Brochard"])
    assert not LogEntry.objects.latest("pk").is_danger_asked
