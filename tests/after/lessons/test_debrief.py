"""One ending, one debrief and one after-action report."""

import io
import zipfile
from datetime import timedelta

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.utils.translation import gettext

from boucle.after.lessons.debrief import report
from boucle.after.lessons.models import Lesson
from boucle.before.plans.models import Activation
from boucle.during.crisis import actions
from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Nature
from tests import scenes
from tests.factories import accounts, plan_active, rooms, tasks

ANSWERS = {"format": "debrief", "people": 4, "expected": "Une heure.", "happened": "Deux heures.", "why": "La clé."}


def client_for(user):
    client = Client()
    client.force_login(user)
    return client


def write_debrief(client, situation_id, **changes):
    data = {**ANSWERS, "held_on": clock.today(), "next": "- Doubler la clé\n- Tester la sirène", **changes}
    return client.post(f"/room/{situation_id}/debrief/", data, follow=True)


@scenes.scene
def activation():
    return plan_active.activation(nature=Nature.REAL)


def test_closing_ends_the_activation_and_leads_to_the_debrief_until_it_is_reopened(activation):
    client, situation = client_for(activation.started_by), activation.situation
    situation.tasks.update(created_at=clock.now() - timedelta(hours=1), due_at=clock.now() - timedelta(minutes=5))
    url = client.get(f"/activations/{activation.pk}/end/").url
    page = client.post(url, {"step": "close"}, follow=True)
    assert page.redirect_chain == [(f"/room/{situation.pk}/debrief/", 302)] and Activation.objects.get().ended_at
    assert plan_active.tasks(activation)[0].title in page.context["form"]["expected"].value()
    client.post(url.replace("close", "reopen"))
    assert Activation.objects.get().ended_at is None


def test_a_situation_without_an_activation_is_debriefed_by_its_coordinators(db):
    crew = rooms.crew()
    assert write_debrief(client_for(crew.checker), crew.room.pk).status_code == 403
    write_debrief(client_for(crew.mayor), crew.room.pk)
    assert "Deux heures." in client_for(crew.phone).get(f"/room/{crew.room.pk}/debrief/").text


def test_a_line_of_the_debrief_becomes_one_private_analysed_lesson(activation):
    client, url = client_for(activation.started_by), f"/room/{activation.situation_id}/debrief/lesson/"
    first, second = write_debrief(client, activation.situation_id).context["proposals"]
    for _ in range(2):
        page = client.post(url, {"proposal": first.key}, follow=True)
    lesson = Lesson.objects.get()
    assert (lesson.next, lesson.happened, lesson.stage) == ("Doubler la clé", "Deux heures.", "analysed")
    assert not lesson.contribution.is_public and page.context["proposals"] == [second]
    assert "modifié entre-temps" in client.post(url, {"proposal": "other"}, follow=True).text


def test_a_debrief_is_published_only_as_previewed_and_without_copied_lines(activation):
    client, room = client_for(activation.started_by), actions.get_or_create_room(activation.situation)
    url, public = f"/room/{room.pk}/debrief/publish/", f"/activations/{activation.pk}/debrief/"
    private = "Odette attend seule au premier étage de la maison bleue"
    entries.create_entry(room=room, draft=entries.EntryDraft(private))
    expected = client.get(f"/room/{room.pk}/debrief/").context["form"]["expected"].value()
    page = write_debrief(client, room.pk, expected=expected, happened=f"Deux heures.\nÀ 23 h, {private}.", is_open="on")
    client.post(f"/room/{room.pk}/debrief/lesson/", {"proposal": page.context["proposals"][0].key})
    assert Lesson.objects.get().happened == "Deux heures."
    first = client.get(url).context
    client.post(url, {"seen": first["seen"]})
    assert first["copied"] == [f"À 23 h, {private}."] and Client().get(public).status_code == 403
    write_debrief(client, room.pk, expected=expected, seen=first["seen"])
    client.post(url, {"seen": "an earlier version"})
    assert Client().get(public).status_code == 403
    seen = client.get(url).context["seen"]
    client.post(url, {"seen": seen})
    assert "Deux heures." in Client().get(public).text
    write_debrief(client, room.pk, happened=private, seen=seen)
    assert Client().get(public).status_code == 403


def test_the_report_holds_findings_tasks_evidence_decisions_and_the_timeline(activation):
    client, task = client_for(activation.started_by), plan_active.tasks(activation)[0]
    room = actions.get_or_create_room(activation.situation)
    decision = entries.EntryDraft("Évacuer #le <quai> $x", kind=EntryKind.DECISION, sender="Maire", reason="La crue")
    entries.create_entry(room=room, draft=decision)
    for _ in range(2):
        client.post(f"/tasks/{task.uid}/files/", {"files": SimpleUploadedFile("facture.html", b"<b>12</b>")})
    client.post(f"/tasks/{task.uid}/move/", {"do": "finish", "evidence": "Vu à 23 h"})
    write_debrief(client, room.pk)
    odt = client.get(f"/room/{room.pk}/debrief/report.odt").content
    xml = zipfile.ZipFile(io.BytesIO(odt)).read("content.xml").decode()
    for text in (
        "Deux heures.",
        "Vu à 23 h",
        "facture.html",
        "Évacuer #le &lt;quai&gt; $x",
        "La crue",
        "Déclenchement",
    ):
        assert text in xml
    assert client.get(f"/room/{room.pk}/debrief/report.pdf").content.startswith(b"%PDF")
    file_url = f"/tasks/{task.uid}/files/{task.files.get().pk}/"
    assert client.get(file_url)["Content-Type"] == "application/octet-stream"
    for url in (file_url, f"/room/{room.pk}/debrief/report.pdf"):
        assert client_for(accounts.stranger()).get(url).status_code == 403


def test_the_timeline_of_a_long_log_says_what_it_leaves_out(activation, monkeypatch):
    monkeypatch.setattr(report, "MAX_TIMELINE_ENTRIES", 1)
    room = actions.get_or_create_room(activation.situation)
    entries.create_entry(
        room=room, draft=entries.EntryDraft("Évacuer", kind=EntryKind.DECISION, sender="M", reason="R")
    )
    timeline = report.build_report(room).parts[-1]
    assert [row[2] for row in timeline.blocks[0].rows] == ["Évacuer"] and "sur 2" in timeline.facts


def find_part(room, title):
    return next(each for each in report.build_report(room).parts if each.title == title)


def test_the_report_judges_lateness_at_the_end_like_its_figures(activation):
    situation = activation.situation
    tasks.task(situation.territory, situation=situation, title="Barrières", due_at=clock.now() + timedelta(hours=1))
    tasks.task(situation.territory, situation=situation, title="Pompe", due_at=clock.now() + timedelta(minutes=20))
    Activation.objects.update(ended_at=clock.now() + timedelta(minutes=40))
    with clock.freeze(clock.now() + timedelta(days=2)):
        missed = find_part(actions.get_or_create_room(situation), gettext("Late or missed"))
    assert {row[0] for row in missed.blocks[0].rows} & {"Barrières", "Pompe"} == {"Pompe"}


def test_the_prefilled_tasks_of_an_unpublished_plan_can_be_published_and_name_nobody(activation):
    client, url = client_for(activation.started_by), f"/room/{activation.situation_id}/debrief/"
    planned, private = plan_active.tasks(activation)[:2]
    Contribution.objects.filter(kind="section").update(state="proposed")
    for task, title in ((planned, "Ouvrir la salle des fêtes"), (private, "Appeler Mme Roux au 06 39 98 00 12")):
        activation.situation.tasks.filter(pk=task.pk).update(title=title, due_at=None)
    write_debrief(client, activation.situation_id, expected=client.get(url).context["form"]["expected"].value())
    client.post(f"{url}publish/", {"seen": client.get(f"{url}publish/").context["seen"]})
    page = Client().get(f"/activations/{activation.pk}/debrief/").text
    assert "Ouvrir la salle des fêtes" in page and "Roux" not in page


def test_a_decision_written_only_in_situation_reports_is_listed_once(activation):
    room, now, user = actions.get_or_create_room(activation.situation), clock.now(), activation.started_by
    signed = dict.fromkeys(("from_at", "to_at", "written_at", "signed_at"), now) | {"override_reason": "Seule"}
    for number, text in ((1, "Évacuer la rue Basse"), (2, "Évacuer la rue Basse\n- Fermer le pont")):
        room.reports.create(
            number=number, sentences={"decided": {"text": text}}, written_by=user, signed_by=user, **signed
        )
    rows = find_part(room, gettext("Decisions taken during the crisis")).blocks[0].rows
    assert [row[1] for row in rows if "point de situation" in row[3]] == ["Évacuer la rue Basse", "Fermer le pont"]
