"""Situation reports: begun from the last one, written by several, signed by another, never changed."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.db import DatabaseError, IntegrityError, transaction
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import EntryKind, Origin, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry, SituationReport
from boucle.during.crisis.reports import comparison, engine, figures, sections
from boucle.during.crisis.reports import queries as reports_queries
from boucle.during.crisis.reports.actions import drafts as reports_drafts
from boucle.during.crisis.reports.actions import signatures
from boucle.during.crisis.reports.actions.drafts import ReportDraft, SectionEdit
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live.models import Event
from tests import scenes
from tests.during.crisis.reports.reports_helpers import read, sign, signed, write
from tests.factories import rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def count(report: SituationReport) -> dict[str, float]:
    return {figure.name: figure.value for figure in figures.load_figures(report)}


def test_a_report_computes_its_figures_and_freezes_them(crew: Crew) -> None:
    entries.create_entry(room=crew.room, draft=EntryDraft("Pont coupé", priority=Priority.URGENT), user=crew.phone)
    ingest.ingest_messages(room=crew.room, drafts=[MessageDraft("De l’eau dans la rue", Origin.PHONE)])
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    found = count(report)
    assert (found["log.lines"], found["log.urgent"], found["signals.reported"], found["signals.unheld"]) == (1, 1, 1, 1)
    entries.create_entry(room=crew.room, draft=EntryDraft("Il pleut"), user=crew.phone)
    assert count(SituationReport.objects.get(pk=report.pk))["log.lines"] == 1
    write(report, crew.phone, worries="La Vesdre monte.")
    again = reports_drafts.refresh_figures(report=report, user=crew.phone)
    assert count(again)["log.lines"] == 2 and again.to_at > report.to_at
    assert read(report)["worries"].text == "La Vesdre monte."


def test_each_figure_leads_to_a_page_that_opens_for_whoever_sits_in_the_room(crew: Crew) -> None:
    client = Client()
    client.force_login(crew.phone)
    own = figures.load_figures(reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone))
    addresses = {figure.address for figure in own if figure.group != "more"}
    assert len(addresses) > 10
    assert {address: client.get(address).status_code for address in addresses} == dict.fromkeys(addresses, 200)


def test_the_page_of_a_log_figure_shows_as_many_entries(crew: Crew) -> None:
    entries.create_entry(room=crew.room, draft=EntryDraft("Pont coupé", priority=Priority.URGENT), user=crew.phone)
    entries.create_entry(room=crew.room, draft=EntryDraft("Il pleut"), user=crew.phone)
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    entries.create_entry(room=crew.room, draft=EntryDraft("Le pont tient", priority=Priority.URGENT), user=crew.phone)
    client = Client()
    client.force_login(crew.phone)
    pages = {
        each.name: client.get(each.address).content.decode()
        for each in figures.load_figures(report)
        if each.name in ("log.lines", "log.urgent")
    }
    assert {name: page.count('id="ligne-') for name, page in pages.items()} == {"log.lines": 2, "log.urgent": 1}


@scenes.scene
def report(crew: Crew):
    return reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)


def test_pressed_twice_a_report_is_begun_once(crew: Crew, report) -> None:
    first = report
    assert reports_drafts.get_or_create_draft(room=crew.room, user=crew.checker) == first
    with pytest.raises(IntegrityError), transaction.atomic():
        SituationReport.objects.create(
            room=crew.room,
            from_at=clock.now(),
            to_at=clock.now(),
            written_by=crew.phone,
            written_at=clock.now(),
        )


def test_two_people_write_at_once_and_no_text_is_lost(crew: Crew, report) -> None:
    write(report, crew.phone, worries="La Vesdre monte.")
    base = engine.hash_text("La Vesdre monte.")
    mine = {
        "worries": SectionEdit("La Vesdre monte.\nLa crèche n’a plus d’eau.", base),
        "missing": SectionEdit("", engine.hash_text("")),
    }
    theirs = {
        "worries": SectionEdit("La Vesdre monte.\nLe pont tremble.", base),
        "missing": SectionEdit("Des pompes", engine.hash_text("")),
    }
    assert reports_drafts.update_draft(report=report, user=crew.phone, draft=ReportDraft(mine)) == []
    assert reports_drafts.update_draft(report=report, user=crew.checker, draft=ReportDraft(theirs)) == ["worries"]
    assert reports_drafts.update_draft(report=report, user=crew.phone, draft=ReportDraft(mine)) == ["worries"]
    there = read(report)
    assert there["missing"].text == "Des pompes"
    assert there["worries"].text.split("\n") == ["La Vesdre monte.", "La crèche n’a plus d’eau.", "Le pont tremble."]


def test_somebody_else_signs_and_a_small_edit_does_not_make_one_the_author(crew: Crew, report) -> None:
    with pytest.raises(NotAllowedError):
        sign(report, crew.mayor)  # nothing is written
    write(report, crew.checker, worries="La Vesdre monte vite, la crèche est sans eau.")
    with pytest.raises(PermissionDenied):
        sign(report, crew.phone)
    with pytest.raises(NotAllowedError):
        sign(report, crew.checker)
    write(report, crew.mayor, worries="La Vesdre monte vite, l’école est sans eau.")
    assert sign(report, crew.mayor).signed_by == crew.mayor


def test_whoever_signs_has_read_the_latest_text(crew: Crew, report) -> None:
    write(report, crew.phone, worries="La Vesdre monte.")
    seen = SituationReport.objects.get(pk=report.pk).version
    write(report, crew.phone, worries="La Vesdre baisse.")
    with pytest.raises(NotAllowedError):
        signatures.sign_report(report=report, user=crew.mayor, version=seen)


def test_a_signed_report_is_numbered_without_gaps_logged_and_immutable(crew: Crew) -> None:
    first, second = signed(crew), signed(crew, missing="Des pompes")
    assert [first.number, second.number] == [1, 2]
    assert sign(second, crew.mayor).number == 2  # pressed twice
    assert LogEntry.objects.filter(room=crew.room, written_by=crew.mayor).count() == 2
    assert '"state":"signed"' in Event.objects.filter(text__contains="report").latest("pk").text
    with pytest.raises(NotAllowedError):
        write(first, crew.phone, worries="Tout va bien.")
    for change in (lambda: SituationReport.objects.filter(pk=first.pk).update(sentences={}), first.delete):
        with pytest.raises(DatabaseError), transaction.atomic():
            change()


def test_the_database_refuses_the_signature_of_the_writer(crew: Crew, report) -> None:
    with pytest.raises(IntegrityError), transaction.atomic():
        SituationReport.objects.filter(pk=report.pk).update(number=1, signed_by=crew.phone, signed_at=clock.now())


def test_the_next_report_carries_over_the_last_text_until_it_is_reviewed(crew: Crew) -> None:
    signed(crew, worries="La Vesdre monte.", changed="Le pont est coupé.", public="Restez chez vous.")
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    there = read(report)
    assert there["worries"] == sections.SectionText("La Vesdre monte.", crew.phone.pk, since=1, is_taken=True)
    assert there["changed"].text == ""  # what changed then is no news now
    base = engine.hash_text("La Vesdre monte.")
    typed = {"worries": SectionEdit("La Vesdre monte.", base, is_read=True)}
    reports_drafts.update_draft(report=report, user=crew.checker, draft=ReportDraft(typed))
    there = read(report)
    assert (there["worries"].is_taken, there["worries"].since, there["public"].is_taken) == (False, 1, True)
    assert not any(each.is_taken for each in read(sign(report, crew.mayor)).values())


def test_log_entries_are_included_once_with_their_numbers(crew: Crew) -> None:
    decision = EntryDraft("On évacue", kind=EntryKind.DECISION, sender="Maire", reason="L’eau monte")
    for draft in (decision, EntryDraft("Il pleut"), EntryDraft("Le pont tremble", priority=Priority.URGENT)):
        entries.create_entry(room=crew.room, draft=draft, user=crew.phone)
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    assert [entry.number for entry in reports_queries.list_suggested_entries(report)] == [1, 2, 3]
    for _press in range(2):
        reports_drafts.update_draft(report=report, user=crew.phone, draft=ReportDraft(lines=[1]))
    assert read(report)["decided"].text.partition(" – ")[2] == "Maire\u00a0: On évacue (ligne 1)"
    report.refresh_from_db()
    assert [entry.number for entry in reports_queries.list_suggested_entries(report)] == [2, 3]


def test_the_list_shows_who_is_awaited(crew: Crew, report) -> None:
    assert reports_queries.get_pending_step(report).names == ["Telephone (phone)"]
    write(report, crew.checker, worries="La Vesdre monte.")
    awaited = reports_queries.get_pending_step(
        SituationReport.objects.select_related("room__situation").get(pk=report.pk)
    )
    assert awaited.needs_signature and awaited.names == ["Mayor (mayor)", "Communication (press)"]


def test_the_next_report_is_announced_at_the_same_interval_as_the_last(crew: Crew, report) -> None:
    draft = ReportDraft(
        {"worries": SectionEdit("L’eau", engine.hash_text(""))}, next_at=clock.now() + timedelta(hours=2)
    )
    reports_drafts.update_draft(report=report, user=crew.phone, draft=draft)
    sign(report, crew.mayor)
    following = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    assert following.next_at is not None
    assert abs(following.next_at - following.to_at - timedelta(hours=2)) <= timedelta(minutes=3)


def test_changed_figures_are_shown_with_their_difference(crew: Crew) -> None:
    signed(crew)
    drafts = [MessageDraft(f"Message {number}", Origin.PHONE) for number in range(3)]
    ingest.ingest_messages(room=crew.room, drafts=drafts)
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    rows = comparison.compare_figures(report, reports_queries.find_last_signed(crew.room))
    moved = {row.figure.name: row.change for row in comparison.list_highlights(rows)}
    assert moved["signals.reported"] == "+3" and len(moved) <= comparison.MAX_HIGHLIGHTS


def test_a_closed_situation_has_no_new_report(crew: Crew) -> None:
    situation = crew.room.situation
    situation.closed_at, situation.closed_by = clock.now(), crew.mayor
    situation.save()
    with pytest.raises(NotAllowedError):
        reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)


def test_the_pages_of_a_report_from_its_beginning_to_its_signature(crew: Crew) -> None:
    writer, signer = Client(), Client()
    writer.force_login(crew.phone)
    signer.force_login(crew.mayor)
    page = writer.post(reverse("crisis:begin_report", args=[crew.room.pk]), follow=True)
    address = page.redirect_chain[-1][0]
    typed = {"worries": "<b>La Vesdre</b> monte.", "base-worries": engine.hash_text(""), "next_at": "demain"}
    refused = writer.post(address, typed)
    assert refused.status_code == 422 and "La Vesdre" in refused.content.decode()
    typed |= {"next_at": "2030-01-01T10:00", "do": "ready", "kept": "1"}
    shown = writer.post(address, typed, follow=True)
    assert shown.redirect_chain[-1][0].endswith("?kept") and "&lt;b&gt;La Vesdre" in shown.content.decode()
    report = SituationReport.objects.get()
    sign_address = reverse("crisis:sign_report", args=[crew.room.pk, report.uid])
    assert writer.post(sign_address, {"version": report.version}).status_code == 403
    assert "Point n°\u00a01" in signer.post(sign_address, {"version": report.version}, follow=True).content.decode()
    listed = writer.get(reverse("crisis:reports", args=[crew.room.pk])).content.decode()
    assert reverse("crisis:report", args=[crew.room.pk, report.uid]) in listed


def test_a_stranger_reads_no_report(crew: Crew) -> None:
    report = signed(crew)
    client = Client()
    client.force_login(crew.outsider)
    for name, args in (("reports", []), ("report", [report.uid]), ("report_file", [report.uid, "pdf"])):
        assert client.get(reverse(f"crisis:{name}", args=[crew.room.pk, *args])).status_code == 403
