"""Witnesses are notified once of the outcome, and edit, withdraw or restore their testimony by private link."""

import re
from datetime import date
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from boucle.after.lessons import models
from boucle.after.lessons.enums import Speaker, Stage, Verdict
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.after.lessons.testimonies import actions as testimonies_actions
from boucle.after.lessons.testimonies import emails
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, lesson_pages, lessons
from tests.html_forms import submit

pytestmark = pytest.mark.django_db

OTHER = "Plus d’eau dès six heures, et le réservoir vide à sept."


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


def witness(place: Territory, email: str = "voisine@exemple.be", **fields: Any) -> models.Testimony:
    contact = ContactDetails(email=email) if email else None
    return lessons.testimony(place, contact=contact, **fields)


def create_lesson(place: Territory, stage: Stage, *witnessed: models.Testimony, **fields: Any) -> Lesson:
    return lessons.lesson(stage, place, testimonies=witnessed, **fields)


def list_queued_emails() -> list[OutgoingEmail]:
    return list(OutgoingEmail.objects.filter(template="testimony_became").order_by("pk"))


def list_sent_emails() -> list[Any]:
    """List the sent emails about the outcome of testimonies."""
    jobs.send_due()
    return [one for one in mail.outbox if "/testimony-became/" in one.body]


def test_a_witness_is_emailed_when_a_lesson_closes_with_its_evidence(place: Territory) -> None:
    row = create_lesson(place, Stage.VERIFIED, witness(place, may_quote=False), witness(place, email=""))
    (sent,) = list_sent_emails()
    assert sent.to == ["voisine@exemple.be"]
    assert sent.subject == f"Votre témoignage a conduit à un changement : « {row.contribution.title} »"
    assert "Relevé du réservoir" in sent.body
    assert f"/l/{row.contribution.reference}/" in sent.body
    assert lessons.WORDS not in sent.body
    found = re.search(r"/testimony-became/[^/\s]+/", sent.body)
    assert found is not None
    page = lesson_pages.page(Client(), found[0])
    assert lessons.WORDS in page
    assert row.contribution.reference in page
    assert "Retirer" not in page
    assert Client().post(found[0]).status_code == 405


def test_a_witness_is_emailed_why_a_lesson_was_rejected(place: Territory) -> None:
    create_lesson(place, Stage.REFUSED, witness(place))
    (sent,) = list_sent_emails()
    assert sent.subject.startswith("Suite donnée à votre témoignage")
    assert "Deux groupes de plus coûtent 31 000 €." in sent.body


def test_an_unsigned_link_is_rejected(place: Territory) -> None:
    lesson_pages.page(Client(), f"/testimony-became/{witness(place).contribution.uid.hex}:forged/", 404)


def test_each_distinct_outcome_is_notified_once(place: Territory) -> None:
    row = create_lesson(place, Stage.REFUSED, witness(place))
    coordinator = lessons.manager(row)
    row = steps_lessons.reopen_lesson(lesson=row, user=coordinator, why="Un don de la province.")
    lessons.decide(row, Verdict.REFUSED, reason="Le don n’est pas venu.")
    assert emails.notify_witnesses(lesson=lessons.fresh(row)) == 1
    assert [email.context["why"] for email in list_queued_emails()] == ["Deux groupes de plus coûtent 31 000 €."]
    row = steps_lessons.reopen_lesson(lesson=lessons.fresh(row), user=coordinator, why="Il est venu.")
    lessons.decide(row)
    lessons.act(row)
    lessons.done(row)
    lessons.check(row)
    assert [email.context["end"] for email in list_queued_emails()] == ["refused", "verified"]


def test_no_email_is_sent_before_the_outcome_or_for_a_staff_only_lesson(place: Territory) -> None:
    row = create_lesson(place, Stage.DONE, witness(place), is_public=False)
    assert list_queued_emails() == []
    lessons.check(row)
    assert list_queued_emails() == []
    steps_lessons.publish_lesson(lesson=row, user=lessons.manager(row))
    assert [email.context["end"] for email in list_queued_emails()] == ["verified"]


def test_a_witness_who_withdrew_is_not_notified(place: Territory) -> None:
    made = lessons.submit_testimony(place, contact=ContactDetails(email="voisine@exemple.be"))
    row = create_lesson(place, Stage.DONE, models.Testimony.objects.get(pk=made.contribution.pk))
    lifecycle_actions.withdraw(contribution=made.contribution, by=rules.Principal(secret=made.secret))
    lessons.check(row)
    assert list_queued_emails() == []


def submit_testimony(place: Territory, state: State = State.PROPOSED, **fields: Any) -> tuple[models.Testimony, str]:
    made = lessons.submit_testimony(place, **fields)
    if state == State.PUBLISHED:
        lifecycle_actions.publish(contribution=made.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    return models.Testimony.objects.get(pk=made.contribution.pk), made.secret


def edit_testimony(row: models.Testimony, secret: str, **fields: Any) -> models.Testimony:
    known = {
        "words": OTHER,
        "speaker": Speaker.FIELD,
        "may_quote": True,
        "by": rules.Principal(secret=secret),
        **fields,
    }
    return testimonies_actions.correct_testimony(testimony=row, **known)


def test_the_author_edits_an_unpublished_testimony(place: Territory) -> None:
    row, secret = submit_testimony(place)
    path, client = f"/my-testimony/{secret}/", Client()
    assert f"{path}revise/" in lesson_pages.page(client, path)
    assert lessons.WORDS in lesson_pages.page(client, f"{path}revise/")
    refused = client.post(f"{path}revise/", {"words": "", "speaker": "field"})
    assert refused.status_code == 422
    assert client.post(f"{path}revise/", {"words": OTHER, "speaker": "field", "may_quote": "on"}).status_code == 302
    row.refresh_from_db()
    assert (row.words, row.speaker, row.contribution.text) == (OTHER, "field", OTHER)
    assert "Nous avons bien reçu votre correction." in client.get(path).content.decode()


def test_an_edit_to_a_public_testimony_awaits_review_but_staff_see_the_new_text(place: Territory) -> None:
    row, secret = submit_testimony(place, State.PUBLISHED)
    row = edit_testimony(row, secret)
    assert (row.contribution.text, row.words) == (lessons.WORDS, OTHER)
    assert row.contribution.has_waiting_revision
    assert "Votre correction attend la relecture d’un référent" in lesson_pages.page(
        Client(), f"/my-testimony/{secret}/"
    )
    lifecycle_actions.publish(contribution=row.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    row.refresh_from_db()
    assert (row.contribution.text, row.speaker) == (OTHER, "field")


def test_revoking_consent_removes_the_text_from_earlier_versions(place: Territory) -> None:
    row, secret = submit_testimony(place)
    row = edit_testimony(row, secret, may_quote=False)
    assert row.words == OTHER
    texts = [version.content["text"] for version in row.contribution.revisions.all()]
    assert [lessons.WORDS in text or OTHER in text for text in texts] == [False, False]


def test_a_pending_consent_that_is_revoked_is_never_published(place: Territory) -> None:
    row, secret = submit_testimony(place, State.PUBLISHED, may_quote=False)
    row = edit_testimony(row, secret, speaker=row.speaker)
    assert row.contribution.has_waiting_revision
    row = edit_testimony(row, secret, speaker=row.speaker, may_quote=False)
    assert not row.contribution.has_waiting_revision
    with pytest.raises(NotAllowedError):
        lifecycle_actions.publish(contribution=row.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    row.refresh_from_db()
    assert (row.may_quote, row.words) == (False, OTHER)
    stored = str(list(row.contribution.revisions.values_list("content", flat=True)))
    assert [words in stored for words in (OTHER, lessons.WORDS)] == [False, False]


def test_a_second_edit_starts_from_the_pending_revision_and_preserves_it(place: Territory) -> None:
    row, secret = submit_testimony(place, State.PUBLISHED, may_quote=False)
    first = {"speaker": Speaker.FIELD, "pseudonym": "Une infirmière", "seen_on": date(2026, 1, 14)}
    row = edit_testimony(row, secret, **first)
    path = f"/my-testimony/{secret}/revise/"
    form = Client().get(path).context["form"]
    sent = {name: form[name].value() for name in ("words", "seen_on", "speaker", "pseudonym", "may_quote", "seen")}
    assert sent | {"seen": 0} == {"words": OTHER, **first, "seen_on": "2026-01-14", "may_quote": True, "seen": 0}
    assert Client().post(path, {**sent, "words": "Autre chose."}).status_code == 302
    waiting = queries.get_pending_revision(models.Testimony.objects.get(pk=row.pk).contribution)
    assert waiting is not None
    known = {name: waiting.content[name] for name in ("speaker", "pseudonym", "seen_on", "may_quote", "text")}
    assert known == {**first, "seen_on": "2026-01-14", "may_quote": True, "text": "Autre chose."}


def test_public_text_is_hidden_by_withdrawal_not_by_an_edit(place: Territory) -> None:
    row, secret = submit_testimony(place, State.PUBLISHED)
    with pytest.raises(NotAllowedError, match="retirez"):
        edit_testimony(row, secret, may_quote=False)
    page = lesson_pages.page(Client(), f"/my-testimony/{secret}/revise/")
    assert 'name="may_quote"' not in page
    assert f"/my-testimony/{secret}/withdraw/" in page


def test_a_testimony_under_embargo_is_not_corrected(place: Territory) -> None:
    row, secret = submit_testimony(place)
    testimonies_actions.set_embargo(testimony=row, user=accounts.coordinator(place), is_inquired=True)
    with pytest.raises(NotAllowedError, match="embargo"):
        edit_testimony(row, secret)
    path, client = f"/my-testimony/{secret}/", Client()
    assert f"{path}revise/" not in lesson_pages.page(client, path)
    assert "sous embargo" in lesson_pages.page(client, f"{path}revise/", 409)
    row.refresh_from_db()
    assert row.words == lessons.WORDS


def test_a_stale_form_shows_an_error_and_preserves_the_input(place: Territory) -> None:
    row, secret = submit_testimony(place)
    path, client = f"/my-testimony/{secret}/revise/", Client()
    page = client.get(path)
    edit_testimony(row, secret, words="Autre chose.")
    stale = submit(client, page, words=OTHER, speaker="field", may_quote="on")
    assert stale.status_code == 409
    assert OTHER in stale.content.decode()


def test_nobody_else_corrects_it_and_an_empty_one_is_refused(place: Territory) -> None:
    row, secret = submit_testimony(place)
    with pytest.raises(ForbiddenError):
        edit_testimony(row, "another")
    with pytest.raises(NotAllowedError):
        edit_testimony(row, secret, words="  ")
    lesson_pages.page(Client(), "/my-testimony/another/revise/", 404)


def test_third_party_names_are_flagged_in_an_edit_too(place: Territory) -> None:
    _row, secret = submit_testimony(place)
    data = {"words": "Madame Jeanne Lambert a tout perdu.", "speaker": "resident"}
    answer = Client().post(f"/my-testimony/{secret}/revise/", data)
    assert answer.status_code == 422
    assert "Jeanne Lambert" in answer.content.decode()


def test_one_click_withdraws_a_testimony_and_one_restores_it(place: Territory) -> None:
    row, secret = submit_testimony(place)
    client = Client()
    for what, state in (("withdraw", State.WITHDRAWN), ("restore", State.PROPOSED)):
        path = f"/my-testimony/{secret}/{what}/"
        lesson_pages.page(client, path)
        row.contribution.refresh_from_db()
        assert row.contribution.state != state
        assert client.post(path).status_code == 302
        row.contribution.refresh_from_db()
        assert row.contribution.state == state
    assert client.post(f"/my-testimony/{secret}/restore/").status_code == 409
