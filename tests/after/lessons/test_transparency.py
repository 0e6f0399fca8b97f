"""No lesson ends or changes silently: early rejection, edits after closing, actions assigned to a service."""

from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from boucle.after.lessons.enums import Stage, Target, Verdict
from boucle.after.lessons.steps.actions import changes
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.before.town.enums import Content
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import jobs
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import TaskStatus
from tests.factories import accounts, contributions, lessons, plan_entries, plans

pytestmark = pytest.mark.django_db
WITNESS = "voisine@example.org"


def test_a_witness_is_notified_when_an_unpublished_lesson_is_rejected(client: Client, mailoutbox: list[Any]) -> None:
    place = contributions.commune()
    seen = lessons.testimony(place, contact=ContactDetails(email=WITNESS))
    row = lessons.begun(place, title="Titre de travail de l’équipe", testimonies=[seen])
    lessons.decide(row, Verdict.REFUSED, reason="Le bus ne changera pas d’horaire.")
    jobs.send_due()
    email = next(mail for mail in mailoutbox if "témoignage" in mail.subject)
    assert email.to == [WITNESS] and "Le bus ne changera pas d’horaire." in email.body
    assert "Titre de travail" not in email.subject + email.body
    path = next(word for word in email.body.split() if "testimony-became" in word)
    page = client.get(path[path.index("/testimony-became") :]).content.decode()
    assert "Le bus ne changera pas d’horaire." in page and "Titre de travail" not in page


def test_a_witness_who_declined_quotation_is_not_shown_their_text_as_public(
    client: Client, mailoutbox: list[Any]
) -> None:
    row = lessons.published(contact=ContactDetails(email=WITNESS), may_quote=False)
    jobs.notify_author(row.contribution.transitions.get(verb=Verb.PUBLISH).pk)
    jobs.send_due()
    received, read = [str(mail.body) for mail in mailoutbox]
    assert "il n’est pas publié" in received and "Votre texte n’est pas publié" in read
    assert "paraisse" not in received and "pour tout le monde" not in read
    path = next(word for word in received.split() if "/my-testimony/" in word)
    page = client.get(path[path.index("/my-testimony/") :]).content.decode()
    assert "votre texte n’est pas publié" in page and "Publiée" not in page


def test_changes_made_since_the_lesson_are_offered_newest_first(client: Client) -> None:
    place = contributions.commune()
    with clock.freeze(clock.now() - timedelta(days=40)):
        plan = plans.plan(place)
        plans.section(plan, title="Annuaire")
    row = lessons.lesson(Stage.UNDER_WAY, place)
    plans.section(plan, title="Eau potable")
    plans.section(plan, title="Clés et accès")
    client.force_login(lessons.manager(row))
    page = client.get(reverse("lessons:change", args=[row.contribution.reference])).content.decode()
    offered = page[page.index("<select") : page.index("</select>")]
    assert "Annuaire" not in offered and offered.index("Clés et accès") < offered.index("Eau potable")
    assert "Le plan reste à modifier" in page and reverse("plans:list", args=[place.slug]) in page


def test_editing_a_closed_lesson_shows_the_previous_text(client: Client) -> None:
    row = lessons.lesson(Stage.VERIFIED)
    user = lessons.manager(row)
    with pytest.raises(NotAllowedError, match="est clos"):
        steps_lessons.revise_lesson(lesson=row, user=user, content={"happened": "Il n’est rien arrivé."})
    content = {"happened": "Il s’est vidé en 65 minutes."}
    steps_lessons.revise_lesson(lesson=row, user=user, content=content, why="La mesure était fausse.")
    page = client.get(reverse("lessons:lesson", args=[row.contribution.reference])).content.decode()
    assert "La mesure était fausse." in page and "<del>" in page and "70" in page
    client.force_login(user)
    data = {"title": "Une heure d’eau", "happened": "En une heure.", "novelty": 0, "severity": 0}
    known = [
        client.post(reverse("lessons:analyse", args=[row.contribution.reference]), data | more).status_code
        for more in ({}, {"reason": "Dite en mots."})
    ]
    assert known == [422, 302]
    steps_lessons.publish_error(lesson=row, user=user, words="Personne n’avait mesuré.")  # which carries its own reason


def test_a_service_is_emailed_its_action_and_can_respond_by_the_link(client: Client, mailoutbox: list[Any]) -> None:
    row = lessons.lesson(Stage.DECIDED)
    task = lessons.act(row, role="Service des eaux", email="eaux@example.org")
    jobs.send_due()
    email = next(mail for mail in mailoutbox if mail.to == ["eaux@example.org"])
    assert task.title in email.subject
    (entrusted,) = task.entrusted.all()
    path = tasks_queries.build_contact_path(entrusted.contact)
    assert path in email.body and task.title in client.get(path).content.decode()
    client.post(path, {"task": task.pk, "do": "finish", "evidence": "Posée."})
    task.refresh_from_db()
    assert (task.status, task.evidence, task.ended_by) == (TaskStatus.DONE, "Posée.", None)
    other = lessons.act(row, title="Autre chose")
    client.post(path, {"task": other.pk, "do": "finish"})
    other.refresh_from_db()
    assert other.status == TaskStatus.TO_DO
    assert client.get(path[:-3] + "x/").status_code == 404


def test_a_service_listed_in_the_plan_is_emailed_without_entering_its_address() -> None:
    row = lessons.lesson(Stage.DECIDED)
    plan = plans.plan(row.contribution.territory, user=lessons.manager(row))
    directory = plan_entries.section(Content.DIRECTORY, of=plan)
    plan_entries.entry(directory, ContactDetails(email="travaux@example.org"), organisation="Service des travaux")
    task = lessons.act(row, role="Service des travaux")
    assert [one.contact.email for one in task.entrusted.all()] == ["travaux@example.org"]


def test_a_new_section_counts_as_a_change(client: Client) -> None:
    row = lessons.lesson(Stage.DECIDED)
    user = lessons.manager(row)
    section = plans.section(plans.plan(row.contribution.territory, user=user), text="Le réservoir tient une heure.")
    known: dict[str, Any] = {"lesson": row, "user": user, "target": Target.SECTION, "section": section.contribution}
    with pytest.raises(NotAllowedError):
        changes.record_change(**known, revisions=(0, 7))
    changes.record_change(**known, revisions=(0, 1))
    client.force_login(accounts.coordinator(row.contribution.territory))
    page = client.get(reverse("lessons:lesson", args=[row.contribution.reference])).content.decode()
    assert "Nouveau dans le plan" in page and "<ins>" in page
