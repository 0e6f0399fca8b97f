"""Distributing a signed report: by email, on paper, as data. Exercises are marked everywhere."""

from urllib.parse import urlsplit
from xml.etree import ElementTree

import orjson
import pytest
from django.core import mail
from django.core.exceptions import PermissionDenied
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.models import Reader, SituationReport
from boucle.during.crisis.reports import engine
from boucle.during.crisis.reports.actions import drafts, emails, readers, signatures
from boucle.during.crisis.reports.actions.drafts import ReportDraft, SectionEdit
from boucle.during.crisis.reports.exports import edxl, pdf
from boucle.foundation.lifecycle.models import Contact, ContactReading
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

WORDS = {"worries": "La **Vesdre** monte.\n- au pont\n- à l’école", "missing": "=10 pompes <script>"}


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def signed(crew: Crew) -> SituationReport:
    report = drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    data = {name: SectionEdit(text, engine.hash_text("")) for name, text in WORDS.items()}
    drafts.update_draft(report=report, user=crew.phone, draft=ReportDraft(data))
    version = SituationReport.objects.get(pk=report.pk).version
    return signatures.sign_report(report=report, user=crew.mayor, version=version)


def enrol(crew: Crew, function: str, *, is_for_exercises: bool = False) -> Reader:
    return readers.add_reader(
        territory=crew.room.situation.territory,
        user=crew.mayor,
        function=function,
        email=f"{function.lower()}@boucle.example",
        is_for_exercises=is_for_exercises,
    )


def send_emails() -> list[mail.EmailMessage]:
    jobs.send_all_due()
    return mail.outbox


def find_links(sent: mail.EmailMessage) -> list[str]:
    """Return the paths of the email's links, in order."""
    return [urlsplit(line).path for line in str(sent.body).splitlines() if "/report/" in line]


def test_an_email_contains_the_summary_and_opens_the_report_without_an_account(crew: Crew) -> None:
    enrol(crew, "Secours")
    report = signed(crew)
    assert emails.send_report(report=report, user=crew.mayor) == 1
    assert emails.send_report(report=report, user=crew.mayor) == 0  # pressed twice
    assert SituationReport.objects.get(pk=report.pk).sent_to == 1
    (sent,) = send_emails()
    assert "La Vesdre monte.\n- au pont\n- à l’école" in str(sent.body) and "=10 pompes <script>" in str(sent.body)
    assert OutgoingEmail.objects.get().once == {}  # the text is stored in the report only
    page, paper_file, _leave = find_links(sent)
    shown = Client().get(page).content.decode()
    assert "<strong>Vesdre</strong>" in shown and "<script>" not in shown.partition("<main")[2].partition("</main")[0]
    assert Client().get(paper_file).content.startswith(b"%PDF")
    assert Client().get(page.replace("report/", "report/1")).status_code == 404


def test_the_link_of_an_old_email_shows_that_a_newer_report_exists(crew: Crew) -> None:
    reader, first = enrol(crew, "Secours"), signed(crew)
    second = signed(crew)
    assert (
        readers.build_report_url(reader, second)
        in Client().get(readers.build_report_url(reader, first)).content.decode()
    )


def test_a_reader_unsubscribes_in_one_click_and_their_links_stop_working(crew: Crew) -> None:
    enrol(crew, "Secours")
    emails.send_report(report=signed(crew), user=crew.mayor)
    (sent,) = send_emails()
    leave = urlsplit(sent.extra_headers["List-Unsubscribe"].strip("<>")).path
    browser = Client(enforce_csrf_checks=True)
    assert "Secours" in browser.get(leave).content.decode() and Reader.objects.exists()
    assert browser.post(leave).status_code == 200
    assert not Reader.objects.exists() and not Contact.objects.filter(email="secours@boucle.example").exists()
    assert browser.get(find_links(sent)[0]).status_code == 404


def test_deciders_manage_the_list_and_access_to_its_addresses_is_logged(crew: Crew) -> None:
    page = reverse("crisis:readers", args=[crew.room.situation.territory.slug])
    client = Client()
    client.force_login(crew.phone)
    assert client.get(page).status_code == 403
    client.force_login(crew.mayor)
    data = {"do": "add", "function": "Préfecture", "email": "garde@boucle.example"}
    assert client.post(page, data).status_code == 302
    assert client.post(page, data).status_code == 422  # it is there already
    assert "garde@" not in client.get(page).content.decode() and not ContactReading.objects.exists()
    assert "garde@" in client.get(f"{page}?who").content.decode() and ContactReading.objects.count() == 1
    assert client.post(page, {"do": "keep"}).status_code == 302
    client.post(page, {"do": "remove", "reader": Reader.objects.get().pk})
    assert not Reader.objects.exists()
    with pytest.raises(PermissionDenied):
        readers.confirm_readers(territory=crew.room.situation.territory, user=crew.phone)
    enrol(crew, "Secours")
    with pytest.raises(NotAllowedError):
        enrol(crew, "SECOURS")


def test_a_report_is_exported_with_the_field_names_of_the_standard(crew: Crew) -> None:
    signed(crew)
    report = signed(crew)
    data = orjson.loads(edxl.export_json(report))
    assert (data["distributionStatus"], data["reportNumber"], data["reportVersion"]) == ("Actual", 2, "Update")
    assert data["figures"][0]["at"] == data["forTimePeriod"]["toDateTime"]
    root = ElementTree.fromstring(edxl.export_xml(report))
    sitrep = next(root.iter(f"{{{edxl.SITREP}}}sitRep"))
    names = [child.tag.partition("}")[2] for child in sitrep]
    assert names == [name for name in ORDER if name in names]
    assert set(names) >= REQUIRED
    assert "=10 pompes <script>" in str(sitrep.findtext(f".//{{{edxl.SITREP}}}immediateNeeds"))


ORDER = (  # of the elements of a SitRep, OASIS, Committee Specification 02, 2016
    "messageID", "preparedBy", "authorizedBy", "reportPurpose", "reportNumber", "reportVersion", "forTimePeriod",
    "reportTitle", "incidentID", "incidentLifecyclePhase", "originatingMessageID", "precedingMessageID", "urgency",
    "reportConfidence", "severity", "reportingLocation", "actionPlan", "nextContact", "report",
)  # fmt: skip
REQUIRED = set(ORDER[:7]) | {"incidentID", "reportConfidence", "severity", "report"}


def test_a_draft_can_be_printed_but_not_exported_as_data(crew: Crew) -> None:
    report = drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    client = Client()
    client.force_login(crew.phone)
    found = {
        form: client.get(reverse("crisis:report_file", args=[crew.room.pk, report.uid, form])).status_code
        for form in ("pdf", "json", "xml", "doc")
    }
    assert found == {"pdf": 200, "json": 404, "xml": 404, "doc": 404}


@pytest.mark.django_db
def test_an_exercise_report_goes_to_participants_and_is_marked_everywhere() -> None:
    crew = rooms.crew(is_exercise=True)
    enrol(crew, "Secours")
    enrol(crew, "Mairie", is_for_exercises=True)
    report = signed(crew)
    assert emails.send_report(report=report, user=crew.mayor) == 1
    (sent,) = send_emails()
    assert sent.to == ["mairie@boucle.example"] and sent.subject.startswith("[Exercice]")
    assert "CECI EST UN EXERCICE" in str(sent.body)
    assert "<title>[Exercice]" in Client().get(find_links(sent)[0]).content.decode()
    assert orjson.loads(edxl.export_json(report))["distributionStatus"] == "Exercise"
    assert b"<de:distributionStatus>Exercise</de:distributionStatus>" in edxl.export_xml(report)
    assert pdf.export_pdf(report).startswith(b"%PDF")
