"""The next morning: where the time went."""

from contextlib import AbstractContextManager
from datetime import timedelta

from django.test import Client
from django.urls import reverse

from boucle.after.lessons.debrief import shortfalls
from boucle.during.crisis.enums import EntryKind, Origin, VerificationLevel
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import Check, Room
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.during.crisis.workspace import delays
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.tasks import actions as tasks_actions
from tests import scenes
from tests.factories import rooms, tasks
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def simulate_hour(crew: Crew) -> None:
    """A signal is checked after 10 minutes and denied after 25; a question is answered after 40."""
    start = clock.now() - timedelta(hours=1)

    def at(minutes: int) -> AbstractContextManager[None]:
        return clock.freeze(start + timedelta(minutes=minutes))

    with at(0):
        signal = ingest_messages(room=crew.room, drafts=[MessageDraft("Le barrage a cédé", Origin.PHONE)])[0].signal
        question = EntryDraft("Le barrage tient-il ?", kind=EntryKind.QUESTION)
        asked = entries.create_entry(room=crew.room, draft=question, user=crew.phone)
    for minutes, rung in ((10, VerificationLevel.CHECKING), (25, VerificationLevel.DENIED)):
        Check.objects.create(signal=signal, target=rung, at=start + timedelta(minutes=minutes), by=crew.checker)
    with at(5):
        entries.create_entry(room=crew.room, draft=EntryDraft("On appelle la salle de contrôle"), user=crew.phone)
    with at(40):
        entries.create_entry(room=crew.room, draft=EntryDraft("Il est intact", settles=asked), user=crew.phone)


def test_each_step_reports_its_duration(client: Client, crew: Crew) -> None:
    simulate_hour(crew)
    measured = [(delay.median_minutes, delay.count, delay.pending_count) for delay in delays.measure_delays(crew.room)]
    assert measured == [(10, 1, 0), (15, 1, 0), (40, 1, 0), (0, 3, 0)]
    silence = delays.find_longest_gap(crew.room.entries.values_list("happened_at", flat=True))
    assert silence is not None and silence.minutes == 35
    client.force_login(crew.phone)
    page = client.get(reverse("crisis:debrief", args=[crew.room.pk])).content.decode()
    assert "Délai de réponse à une question\u00a0: 40\u00a0min" in page and "a duré 35 minutes" in page
    client.force_login(crew.outsider)
    assert client.get(reverse("crisis:debrief", args=[crew.room.pk])).status_code == 403


def test_the_debrief_starts_from_these_facts(crew: Crew) -> None:
    assert registry.FACT_PROVIDERS["crisis"](crew.room.situation) == []
    simulate_hour(crew)
    room = Room.objects.get(pk=crew.room.pk)
    facts = {str(fact.what): fact.figure for fact in registry.FACT_PROVIDERS["crisis"](room.situation)}
    assert facts["Plus longue interruption de la main courante"] == 35 and facts["Lignes de la main courante"] == 3


def test_bars_show_the_hours_without_a_log_entry() -> None:
    start = clock.now()
    minutes, bars = delays.build_histogram([start, start + timedelta(minutes=25)])
    assert (minutes, [count for _at, count in bars]) == (10, [1, 0, 1])
    assert delays.build_histogram([]) == (10, [])


def test_a_task_with_evidence_is_not_reported_as_not_done(crew):
    situation = crew.room.situation
    opened, _other = (tasks.task(situation.territory, situation=situation, title=each, due_at=None) for each in "AB")
    tasks_actions.add_evidence(task=opened, evidence="Centre ouvert.")
    assert [each.status for each in shortfalls.list_shortfalls(crew.room)] == ["réalisation non confirmée", "non faite"]
