"""Testimonies: open to anybody, quoted only with consent, embargoed during an inquiry, third parties masked."""

import json
import re
from datetime import date, timedelta
from typing import Any

import pytest
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse

from boucle.after.lessons import models
from boucle.after.lessons.enums import Channel, Speaker
from boucle.after.lessons.testimonies import actions as testimonies_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, queries, registry, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Revision
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, lesson_pages, lessons

pytestmark = pytest.mark.django_db
SECRET = "Le réservoir était trop petit, on le savait."


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


def send(place: Territory, status: int = 200, **changes: Any) -> str:
    answer = Client().post(f"/t/{place.slug}/lessons/testify/", lesson_pages.build_form_data(**changes))
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ").replace("\u202f", " ")


def test_anybody_testifies_without_an_account(place: Territory) -> None:
    assert "Déposer un témoignage" in lesson_pages.page(Client(), f"/t/{place.slug}/lessons/testify/")
    html = send(place, pseudonym="Une voisine")
    row = models.Testimony.objects.get()
    assert row.contribution.reference in html
    assert (row.words, row.contribution.text, row.contribution.state) == (lessons.WORDS, lessons.WORDS, State.PROPOSED)
    assert (row.speaker, row.channel, row.pseudonym) == ("resident", Channel.FORM, "Une voisine")


def test_the_same_form_twice_is_one_testimony(place: Territory) -> None:
    form_data = lesson_pages.build_form_data()
    for _sent in range(2):
        Client().post(f"/t/{place.slug}/lessons/testify/", form_data)
    assert models.Testimony.objects.count() == 1


@pytest.mark.parametrize(
    ("field", "value", "expected"),
    [
        ("words", "", "Décrivez en quelques mots ce que vous avez vu"),
        ("consent", "", "sans votre accord"),
        ("seen_on", "2999-01-01", "dans le futur"),
    ],
)
def test_an_invalid_testimony_shows_errors_and_preserves_the_input(
    place: Territory, field: str, value: str, expected: str
) -> None:
    html = send(place, 422, pseudonym="Une voisine", **{field: value})
    assert expected in html
    assert "Une voisine" in html
    assert not models.Testimony.objects.exists()


def test_third_party_names_are_flagged_then_masked_on_request(place: Territory) -> None:
    words = "Hier soir Mme Dupont est tombée. Appelez le 04 65 71 12 34."
    html = send(place, 422, words=words)
    assert "Mme Dupont" in html
    assert "Les remplacer" in html
    assert words in html
    assert not models.Testimony.objects.exists()
    send(place, words=words, names="mask")
    row = models.Testimony.objects.get()
    assert row.words == row.contribution.text == "Hier soir […] est tombée. Appelez le […]."


def test_the_author_can_leave_names_that_are_not_people_unmasked(place: Territory) -> None:
    words = "Devant la salle Jean Moulin il faisait noir."
    send(place, 422, words=words)
    send(place, words=words, names="keep")
    assert models.Testimony.objects.get().words == words


def test_a_name_in_capitals_an_address_and_an_international_number_are_masked(place: Territory) -> None:
    words = "Mme ROUX est restée seule au 12 rue des Lilas. Il fallait appeler le +33 (0)6 39 98 00 12 avant midi."
    send(place, 422, words=words)
    send(place, words=words, names="mask")
    assert models.Testimony.objects.get().words == "[…] est restée seule au […]. Il fallait appeler le […] avant midi."


def test_unquotable_text_is_stored_in_no_public_row(place: Territory) -> None:
    row = lessons.published(place, words=SECRET, may_quote=False)
    assert row.words == SECRET
    stored = Contribution.objects.get(pk=row.pk)
    public = json.dumps([stored.title, stored.text, *Revision.objects.values_list("content", flat=True)])
    assert SECRET not in public
    page = lesson_pages.page(Client(), f"/testimonies/{stored.reference}/")
    assert "préfère ne pas être citée" in page
    assert SECRET not in page
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    assert SECRET in lesson_pages.page(coordinator, f"/testimonies/{stored.reference}/")
    columns = [column.name for column in registry.get_kind("testimony").columns]
    assert columns == ["speaker", "channel", "may_quote"]


def test_whoever_refuses_to_be_quoted_shows_neither_name_nor_role_nor_event(place: Territory) -> None:
    event = contributions.situation(place)
    known = {"event": event, "pseudonym": SECRET, "speaker": Speaker.FIELD, "seen_on": date(2026, 1, 14)}
    row = lessons.published(place, words="Rien à citer.", may_quote=False, **known)
    while jobs.process_outbox():
        pass
    found = f"/t/{place.slug}/search/?kind=testimony&format="
    reference, uid = row.contribution.reference, row.contribution.uid
    anybody = Client()
    pages = [*(f"{found}{each}" for each in ("json", "csv", "atom")), f"/api/v1/fiches/{uid}"]
    for page in [f"/testimonies/{reference}/", *pages]:
        response = anybody.get(page)
        shown = b"".join(response.streaming_content) if response.streaming else response.content
        text = shown.decode().partition("<main")[2] or shown.decode()
        assert response.status_code == 200
        assert [word for word in (SECRET, event.name, "errain", "field", "14 janvier") if word in text] == [], page
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    assert SECRET in lesson_pages.page(coordinator, f"/testimonies/{reference}/")


def test_a_testimony_is_embargoed_during_an_inquiry(place: Territory) -> None:
    row = lessons.published(place)
    coordinator = accounts.coordinator(place)
    testimonies_actions.set_embargo(testimony=row, user=coordinator, is_inquired=True)
    row.contribution.refresh_from_db()
    assert row.contribution.state == State.ARCHIVED
    with pytest.raises(NotAllowedError, match="enquête"):
        lifecycle_actions.restore(contribution=row.contribution, by=rules.Principal(user=coordinator))
    testimonies_actions.set_embargo(testimony=row, user=coordinator, is_inquired=False)
    lifecycle_actions.restore(contribution=row.contribution, by=rules.Principal(user=coordinator))


def test_an_embargo_until_a_day_ends_on_that_day(place: Territory) -> None:
    row = lessons.testimony(place)
    coordinator = accounts.coordinator(place)
    testimonies_actions.set_embargo(
        testimony=row, user=coordinator, is_inquired=False, until=clock.today() + timedelta(days=3)
    )
    with pytest.raises(NotAllowedError, match="embargo"):
        lifecycle_actions.publish(contribution=row.contribution, by=rules.Principal(user=coordinator))
    with clock.freeze(clock.now() + timedelta(days=3)):
        lifecycle_actions.publish(contribution=row.contribution, by=rules.Principal(user=coordinator))


def test_only_lesson_managers_can_set_an_embargo(place: Territory) -> None:
    row = lessons.testimony(place)
    stranger = accounts.coordinator(contributions.commune("Oullins"))
    with pytest.raises(ForbiddenError):
        testimonies_actions.set_embargo(testimony=row, user=stranger, is_inquired=True)
    path = f"/testimonies/{row.contribution.reference}/embargo/"
    assert lesson_pages.client_for(stranger).get(path).status_code == 403
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    lesson_pages.page(coordinator, path)
    assert coordinator.post(path, {"is_inquired": "on"}).status_code == 302
    row.refresh_from_db()
    assert row.is_inquired


def test_a_testimony_about_an_exercise_is_marked_as_exercise_data(place: Territory) -> None:
    row = lessons.testimony(place, event=contributions.situation(place, nature=Nature.EXERCISE))
    assert Contribution.objects.get(pk=row.pk).nature == Nature.EXERCISE


def test_an_agent_enters_a_testimony_received_by_telephone(place: Territory) -> None:
    path = f"/t/{place.slug}/lessons/work/enter/"
    client = lesson_pages.client_for(accounts.coordinator(place))
    lesson_pages.page(client, path)
    form_data = {"words": lessons.WORDS, "speaker": "resident", "channel": "phone", "may_quote": "on"}
    assert client.post(path, {**form_data, "words": ""}).status_code == 422
    assert client.post(path, form_data).status_code == 302
    row = models.Testimony.objects.get()
    assert (row.channel, row.contribution.origin) == (Channel.PHONE, "staff")
    assert lesson_pages.client_for(accounts.coordinator(contributions.commune("Oullins"))).get(path).status_code == 403


def test_the_author_follows_withdraws_restores_and_deletes(place: Territory) -> None:
    found = re.search(r'href="/my-testimony/([^/"]+)/"', send(place))
    assert found is not None
    path, client = f"/my-testimony/{found[1]}/", Client()
    assert "Aucun enseignement n’en a encore été tiré." in lesson_pages.page(client, path)
    row = models.Testimony.objects.get()
    for do, state in (("withdraw", State.WITHDRAWN), ("restore", State.PROPOSED)):
        client.post(f"{path}{do}/")
        row.contribution.refresh_from_db()
        assert row.contribution.state == state
    assert "Tout effacer" in lesson_pages.page(client, f"{path}erase/")
    assert "Tout est effacé" in client.post(f"{path}erase/").content.decode()
    assert not models.Testimony.objects.exists()
    for gone in (path, f"{path}erase/"):
        lesson_pages.page(client, gone, 404)


def test_an_unpublished_testimony_is_visible_to_its_managers_only(place: Territory) -> None:
    row = lessons.testimony(place)
    path = f"/testimonies/{row.contribution.reference}/"
    assert Client().get(path).status_code == 404
    assert lesson_pages.client_for(accounts.coordinator(contributions.commune("Oullins"))).get(path).status_code == 404
    assert lessons.WORDS in lesson_pages.page(lesson_pages.client_for(accounts.coordinator(place)), path)


def test_the_moderation_queue_never_shows_unquotable_text(place: Territory) -> None:
    row = lessons.testimony(place, may_quote=False, words=SECRET)
    client = lesson_pages.client_for(accounts.coordinator(place))
    page = lesson_pages.page(client, f"/moderation/{row.contribution.reference}/")
    assert "refuse d’être citée" in page
    assert SECRET not in page


def test_a_referent_sees_the_event_name_only_when_there_is_an_event(place: Territory) -> None:
    event = contributions.situation(place)
    coordinator = lesson_pages.client_for(accounts.coordinator(place))
    for given, expected in ((event, event.name), (None, "")):
        row = lessons.testimony(place, event=given).contribution
        page = coordinator.get(reverse("moderation:item", args=[row.reference]))
        values = {field.name: field.value for field in page.context["item"].changes.fields}
        assert values.get("event", "") == expected


def test_the_database_constrains_the_witness_fields(place: Territory) -> None:
    row = lessons.testimony(place)
    for fields in ({"speaker": "ghost"}, {"channel": "dream"}):
        with pytest.raises(IntegrityError), transaction.atomic():
            models.Testimony.objects.filter(pk=row.pk).update(**fields)
    assert queries.verify_history(row.contribution) is None


def test_a_lesson_counts_no_testimony_while_its_own_awaits_review(place: Territory) -> None:
    row = lessons.testimony(place, may_quote=False)
    lesson = lessons.lesson(territory=place, testimonies=[row])
    path = reverse("lessons:lesson", args=[lesson.contribution.reference])
    assert "en tout" not in lesson_pages.page(Client(), path)
    lifecycle_actions.publish(contribution=row.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    assert "1 témoignage en tout" in lesson_pages.page(Client(), path)
