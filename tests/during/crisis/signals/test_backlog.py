"""Residents' reports are listed at once, and grouped later by the worker."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import connection, transaction
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.during.cases.enums import CaseOrigin
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.models import Message, Signal, SimilarityKey
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.actions import backlog, ingest, source_counts, triage
from boucle.foundation.danger import detector
from boucle.foundation.danger.detector import Grade
from boucle.foundation.lifecycle.models import Contribution, Revision, Transition
from boucle.foundation.server.actions import scheduler, sequences
from boucle.standby.journals import changes
from boucle.standby.journals.actions import repair, rows
from tests import scenes
from tests.during.crisis.signals.backlog_helpers import send_twice
from tests.during.crisis.signals.observations_helpers import BRIDGE, find_link, read, send
from tests.factories import rooms
from tests.factories.rooms import Crew

OTHER = "La boulangerie du marché distribue du pain"


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def correct(link: str, text: str) -> None:
    read(f"{link}revise/", text=text, in_danger="no", seen=1)


def test_reports_are_listed_without_a_worker_with_their_number_and_age(crew: Crew, client: Client) -> None:
    for text in (BRIDGE, BRIDGE, OTHER):
        send(crew, text=text)
    client.force_login(crew.mayor)
    url = reverse("crisis:signals", args=[crew.room.pk])
    page = client.get(url).text
    assert BRIDGE in page and OTHER in page and "encore regroupé" not in page
    assert OTHER in client.get(reverse("crisis:open_items")).text
    Signal.objects.update(ungrouped_since=Signal.objects.earliest("pk").first_at - timedelta(minutes=1))
    assert "3 signalements figurent dans la liste sans être encore regroupés" in client.get(url).text
    scheduler.not_before.clear()
    scheduler.run_cycle()
    assert "encore regroupé" not in client.get(url).text


def test_an_emergency_does_not_wait_for_the_worker(crew: Crew) -> None:
    send(crew, text=OTHER)
    send(crew, in_danger="yes")
    first = rooms.list_waiting_signals(crew.room)[0]
    assert (first.title, first.urgency, first.ungrouped_since) == (BRIDGE, Urgency.HIGH, None)


@pytest.mark.parametrize(("is_erased", "counts"), [(False, [2]), (True, [0, 1])])
def test_an_emergency_checks_its_match_again_under_the_lock(
    crew: Crew, monkeypatch: pytest.MonkeyPatch, is_erased: bool, counts: list[int]
) -> None:
    link, prepare = find_link(send(crew, address="3 rue du Lac")), ingest.prepare_message
    backlog.group_next_batch()
    if is_erased:
        monkeypatch.setattr(ingest, "prepare_message", lambda **args: (prepare(**args), read(f"{link}erase/", go=1))[0])
    monkeypatch.setattr(detector, "grade_text", lambda text: Grade.DANGER)
    send(crew, address="3 rue du Lac")
    assert list(Signal.objects.order_by("pk").values_list("messages_count", flat=True)) == counts
    assert Signal.objects.get(queue.OPEN, queue.URGENT).title == BRIDGE


def test_the_form_never_reads_earlier_reports(crew: Crew) -> None:
    send_twice(crew)
    with CaptureQueriesContext(connection) as statements:
        send(crew)
    assert not [each for each in statements if 'FROM "watch_message"' in each["sql"] or "likeness" in each["sql"]]


def test_grouping_keeps_the_deadline_and_the_link_but_no_copy_of_the_text(crew: Crew, client: Client) -> None:
    first, second, link = send_twice(crew)
    triage.end_signal(signal=first, user=crew.mayor)
    backlog.group_next_batch()
    first.refresh_from_db()
    assert first.is_open and (first.unread_since, first.attention_at) == (second.unread_since, second.attention_at)
    assert Signal.objects.get(pk=second.pk).title == "" and BRIDGE in read(link)
    client.force_login(crew.mayor)
    response = client.get(reverse("crisis:signal", args=[crew.room.pk, second.pk]))
    assert response["Location"] == reverse("crisis:signal", args=[crew.room.pk, first.pk])


def test_a_page_loaded_before_grouping_does_not_mark_the_grouped_report_as_read(crew: Crew) -> None:
    first, _second, _link = send_twice(crew)
    first.last_seen_message = queue.get_last_message_id(crew.room)
    backlog.group_next_batch()
    triage.mark_signal_read(signal=first, user=crew.mayor)
    assert first.messages.filter(is_unread=True).count() == 1


@pytest.mark.parametrize("action", ["read", "correct", "erase"])
def test_what_happens_during_the_search_for_matches_is_kept(
    crew: Crew, action: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, second, link = send_twice(crew)
    find_matches = backlog._find_matches
    actions: dict[str, Callable[[], object]] = {
        "read": lambda: triage.mark_signal_read(signal=second, user=crew.mayor),
        "correct": lambda: correct(link, OTHER),
        "erase": lambda: read(f"{link}erase/", go=1),
    }
    monkeypatch.setattr(backlog, "_find_matches", lambda *args: (find_matches(*args), actions[action]())[0])
    backlog.group_next_batch()
    assert first.messages.count() == 1 and not Signal.objects.filter(queue.UNGROUPED).exists()
    texts = list(second.messages.values_list("text", flat=True))
    assert texts == {"read": [BRIDGE], "correct": [OTHER], "erase": []}[action]


def hand_back(on_laptop: Callable[[], object], on_site: Callable[[], object]) -> None:
    models = (Contribution, Revision, Transition, Signal, Message, SimilarityKey)

    def load() -> dict[tuple[Any, int], Any]:
        keys = [(model, pk) for model in models for pk in model._base_manager.values_list("pk", flat=True)]
        return {key: changes.load_row(*key) for key in keys}

    before = load()
    with transaction.atomic():
        for model in models:
            sequences.advance_sequence(model, gap=1000)
        on_laptop()
        after = load()
        transaction.set_rollback(True)
    on_site()
    journal = [changes.Change(key[0], before.get(key), after.get(key)) for key in before | after]
    merge = rows.Merge({})
    assert merge.apply_all(change for change in journal if change.old != change.new) == []
    repair.repair_derived_data(merge)


def test_a_report_grouped_on_both_sides_is_kept_once_with_its_correction(crew: Crew) -> None:
    first, _second, link = send_twice(crew)
    hand_back(lambda: (backlog.group_next_batch(), correct(link, OTHER)), backlog.group_next_batch)
    assert sorted(first.messages.values_list("text", "is_unread")) == [(OTHER, True), (BRIDGE, True)]


def test_an_urgency_raised_on_the_site_survives_grouping_on_the_laptop(crew: Crew) -> None:
    first, second, _link = send_twice(crew)
    urgent = {"urgency": str(Urgency.HIGH.value)}
    hand_back(backlog.group_next_batch, lambda: triage.triage_signal(signal=second, user=crew.mayor, changes=urgent))
    assert list(Signal.objects.filter(queue.OPEN).values_list("pk", "urgency")) == [(first.pk, Urgency.HIGH)]
    assert first.messages.count() == 2


@pytest.mark.parametrize("authors", ["abcde", "abcba"])
def test_counts_kept_across_transactions_equal_a_recount(crew: Crew, monkeypatch, authors: str) -> None:
    monkeypatch.setattr(backlog, "TRANSACTION_SIZE", 2)
    reworded = " ".join(reversed(BRIDGE.split()))
    for author, text in zip(authors, (BRIDGE, reworded, BRIDGE, BRIDGE, reworded), strict=True):
        send(crew, text=text, address="rue du Lac")
        Message.objects.filter(pk=Message.objects.latest("pk").pk).update(author=author)
    assert backlog.group_next_batch() == 5
    signal = Signal.objects.get(queue.OPEN)
    kept = signal.messages_count, signal.source_count
    source_counts.recount_sources({signal.pk: signal})
    assert kept == (signal.messages_count, signal.source_count) == (5, 2 if authors == "abcde" else 1)


def test_in_a_rush_emergencies_are_listed_at_once_and_grouped_first_by_household(crew, monkeypatch):
    for _ in range(ingest.RUSH_BACKLOG):
        send(crew, text=OTHER)
    for number in (3, 3, 5):
        send(crew, address=f"{number} rue du Lac", in_danger="yes")
    assert [each.urgency for each in rooms.list_waiting_signals(crew.room)[:3]] == [Urgency.HIGH] * 3
    monkeypatch.setattr(backlog, "BATCH_SIZE", 3)
    backlog.group_next_batch()
    urgent = Signal.objects.filter(queue.OPEN, queue.URGENT, queue.UNREAD, ungrouped_since=None)
    assert dict(urgent.values_list("place", "messages_count")) == {"3 rue du Lac": 2, "5 rue du Lac": 1}


def test_in_a_rush_an_emergency_still_overturns_a_denial_without_the_worker(crew):
    denied = rooms.signal(crew.room, BRIDGE)
    Signal.objects.update(verification_level="denied")
    for _ in range(ingest.RUSH_BACKLOG):
        send(crew, text=OTHER)
    send(crew, in_danger="yes")
    assert Signal.objects.get(queue.OPEN, queue.URGENT) == denied


def test_a_report_keeps_the_person_who_was_listed_while_it_was_compared(crew, monkeypatch):
    for _witness in range(2):
        send(crew, text=BRIDGE)
    find_matches = backlog._find_matches

    def list_meanwhile(room, signal_ids):
        reports = find_matches(room, signal_ids)
        for message in Message.objects.all():
            source = {"origin": CaseOrigin.MESSAGE, "reference": f"resident:{message.pk}"}
            message.case, _is_new = new_cases.add_row(situation=room.situation, draft=new_cases.UNNAMED, **source)
            message.save()
        return reports

    monkeypatch.setattr(backlog, "_find_matches", list_meanwhile)
    backlog.group_next_batch()
    first, second = Message.objects.all()
    assert first.signal == second.signal and first.case and second.case
