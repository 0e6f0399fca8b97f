"""Several research sessions add up: themes, practitioners' questions, the synthesis, and what a lead becomes."""

import io
from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from pypdf import PdfReader

from boucle.after.lessons.models import Lesson
from boucle.after.library.models import Article, Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.after.library.sessions import actions, synthesis
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.tasks.models import Task
from tests.factories import accounts, library, plan_pages
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
GUIDE = "Guide de l’alerte : https://guides.example.org/alerte"


@pytest.fixture
def place():
    return library.place()


@pytest.fixture
def user(place):
    return accounts.coordinator(place)


def hold_session(place, user, title, topic, *notes):
    client = plan_pages.client_for(user)
    url = submit(client, reverse("library:new_session", args=[place.slug]), title=title, topic=topic).url
    for variety, note, own_topic in notes:
        submit(client, url, "Ajouter la note", variety=variety, note=note, topic=own_topic)
    return reports_actions.publish_draft(draft=Draft.objects.get(title=title), user=user)


@pytest.fixture
def sessions(place, user):
    first = [
        ("question", "Qui lit nos affiches ?", ""),
        ("reference", GUIDE, ""),
        ("lead", "Télétravail subi", "Agents"),
    ]
    second = [("lead", "Tester le message la veille", ""), ("reference", GUIDE, ""), ("fieldwork", "Deux tours", "")]
    return [hold_session(place, user, "Mai", "Alerte", *first), hold_session(place, user, "Juillet", "alerte", *second)]


def read_topics(place, *sessions):
    found = synthesis.build_synthesis(place, [each.reference for each in sessions])
    return {
        topic.name: [(label, [len(note.sessions) for note in notes]) for label, notes in topic.groups]
        for topic in found.topics
    }


def test_sessions_are_gathered_by_theme_and_a_shared_resource_appears_once(place, sessions):
    assert read_topics(place) == {
        "Alerte": [("Questions aux chercheurs", [1]), ("Pistes", [1]), ("Terrains", [1]), ("Références", [2])],
        "Agents": [("Pistes", [1])],
    }
    assert list(read_topics(place, sessions[1])) == ["alerte"]


def test_the_page_and_the_document_hold_the_chosen_sessions(place, sessions):
    url = reverse("library:synthesis", args=[place.slug])
    assert all(each in Client().get(url).text for each in ("Qui lit nos affiches", "Deux tours", "Télétravail subi"))
    page = Client().get(url, {"session": sessions[1].reference}).text
    link = reverse("library:synthesis_document", args=[place.slug, "pdf"], query={"session": sessions[1].reference})
    assert link in page
    printed = " ".join(each.extract_text() for each in PdfReader(io.BytesIO(Client().get(link).content)).pages)
    assert "Deux tours" in printed and "Télétravail" not in printed


def test_an_imported_session_is_classified_by_sub_theme_and_a_correction_keeps_its_theme(place, user):
    session = library.session().parts.order_by("position").first()
    lead = session.parts.exclude(part="").order_by("position").first()
    client = plan_pages.client_for(accounts.coordinator(session.contribution.territory))
    submit(
        client,
        reverse("library:classify", args=[session.contribution.reference]),
        topic="Eau",
        **{f"part_{lead.pk}": "Agents"},
    )
    by = Principal(user=user)
    lifecycle_actions.publish(
        contribution=lifecycle_actions.revise(contribution=lead.contribution, content={"title": "Corrigée"}, by=by),
        by=by,
    )
    assert {"Eau", "Agents"} <= set(read_topics(session.contribution.territory))
    assert Article.objects.get(pk=lead.pk).topic == "Agents"


def test_a_theme_does_not_give_away_a_speaker_who_refused_to_be_named(place, user):
    draft = actions.create_session(
        territory=place, user=user, key=uuid4(), title="Mai", day=clock.today(), topic="Thèse de Léa Morvan"
    )
    actions.save_speaker(draft=draft, user=user, key=uuid4(), name="Léa Morvan", role="sociologue", agreed=False)
    actions.save_note(draft=draft, user=user, key=uuid4(), variety="lead", note="Une piste", topic="Selon Morvan")
    reports_actions.publish_draft(draft=draft, user=user)
    assert not Article.objects.filter(topic__contains="Morvan").exists()


def test_a_lead_becomes_a_lesson_once_and_a_task(place, user, sessions):
    lead = Article.objects.get(contribution__title="Tester le message la veille").contribution
    client = plan_pages.client_for(user)
    page = client.get(url := reverse("library:sheet", args=[lead.reference]))
    lesson = submit(client, page, "En faire un enseignement", follow=True)
    submit(client, page, "En faire un enseignement")
    assert (Lesson.objects.get().contribution.title, url in lesson.text) == (lead.title, True)
    due = (clock.today() + timedelta(days=9)).isoformat()
    submit(client, reverse("lessons:lead_task", args=[place.slug, lead.reference]), role="Communication", due=due)
    task = Task.objects.get()
    assert (task.title, task.origin) == (lead.title, lead)
    assert str(task.uid) in client.get(url).text
    assert "En faire" not in Client().get(url).text
