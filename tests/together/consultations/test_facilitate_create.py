"""Creating a consultation: errors name their field and the input is preserved."""

from typing import Any
from uuid import uuid4

import pytest
from django.urls import reverse
from pytest_django import DjangoAssertNumQueries

from boucle.foundation.lifecycle.models import Link
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Access, Method, Stage
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.setup import actions as setup_actions
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import consultations as consultations_factories
from tests.roles import read_page
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db

FORM_DATA = {
    "method": "delphi",
    "title": "Que faire avant une coupure ?",
    "text": "Le conseil décide en mars.",
    "access": "panel",
    "anonymity": "yes",
    "is_hidden": "on",
    "minimum_cell": "5",
}


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def test_a_coordinator_creates_a_consultation_that_nobody_else_sees(place: Territory) -> None:
    client = client_for(accounts.coordinator(place))
    page = client.get(reverse("consultations:new", args=[place.slug]), {"method": "delphi"})
    assert "This cannot be changed" in page.content.decode()
    answer = client.post(page.request["PATH_INFO"], FORM_DATA | {"form_key": str(uuid4())})
    row = Consultation.objects.get()
    assert answer["Location"] == consultation_url(row, "facilitate")
    assert (row.stage, row.access, row.is_anonymous, row.is_hidden) == (Stage.DRAFT, Access.PANEL, True, True)
    assert client_for().get(reverse("consultations:consultation", args=[row.contribution.reference])).status_code == 404


def test_the_same_form_sent_twice_makes_one(place: Territory) -> None:
    client = client_for(accounts.coordinator(place))
    sent = FORM_DATA | {"form_key": str(uuid4())}
    first, again = (client.post(reverse("consultations:new", args=[place.slug]), sent) for _ in range(2))
    assert first["Location"] == again["Location"]
    assert Consultation.objects.count() == 1


def test_every_form_field_is_stored(place: Territory) -> None:
    situation = contributions.situation(place)
    lesson = contributions.contribution(territory=place)
    extra = {
        "anonymity": "no",
        "is_fast": "on",
        "situation": str(situation.pk),
        "about": lesson.reference.lower(),
        "quorum": "12",
        "population": "400",
        "minimum_cell": "4",
    }
    sent = {name: value for name, value in FORM_DATA.items() if name != "is_hidden"} | extra
    client_for(accounts.coordinator(place)).post(reverse("consultations:new", args=[place.slug]), sent)
    row = Consultation.objects.get()
    assert (row.is_anonymous, row.is_hidden, row.is_fast) == (False, False, True)
    assert (row.quorum, row.population, row.minimum_cell) == (12, 400, 4)
    assert row.contribution.situation == situation
    assert row.rule["stop"] == {"rounds_at_most": 2}
    assert Link.objects.get(source=row.contribution).target == lesson


@pytest.mark.parametrize(
    ("changes", "field", "sentence"),
    [
        ({"method": ""}, "method", "Choose a method."),
        ({"title": ""}, "title", "Enter the question."),
        ({"text": ""}, "text", "Explain why the question is asked: it encourages people to answer."),
        ({"minimum_cell": "2"}, "minimum_cell", "Ensure this value is greater than or equal to 3."),
        ({"about": "rien-01"}, "about", "Reference “RIEN-01” not found: check what you entered."),
        (
            {"is_open_to_statements": "on"},
            "is_open_to_statements",
            "This method does not accept statements from the public: untick the box.",
        ),
        (
            {"method": "vote", "is_fast": "on"},
            "is_fast",
            "The short format is for a Delphi: untick it, or choose Delphi.",
        ),
    ],
)
def test_an_invalid_field_is_reported_and_all_input_preserved(
    place: Territory, changes: dict[str, Any], field: str, sentence: str
) -> None:
    url = reverse("consultations:new", args=[place.slug])
    answer = client_for(accounts.coordinator(place)).post(url, FORM_DATA | {"population": "777"} | changes)
    assert answer.status_code == 422
    assert answer.context["form"].errors[field] == [sentence]
    assert 'value="777"' in answer.content.decode()
    assert not Consultation.objects.exists()


@pytest.mark.parametrize("route", ["consultations:new", "site:participation", "site:participation_new"])
def test_only_coordinators_of_the_territory_come_here(place: Territory, route: str) -> None:
    url = reverse(route, args=[place.slug])
    assert client_for(accounts.coordinator(place)).get(url).status_code == 200
    assert client_for(accounts.stranger()).get(url).status_code == 403
    assert client_for(accounts.referent(place)).get(url).status_code == 403
    assert client_for().get(url).status_code == 302
    missing = reverse(route, args=["nulle-part"])
    assert client_for(accounts.stranger()).get(missing).status_code == 404


def test_the_list_has_what_is_prepared_and_what_runs(
    place: Territory, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    user = accounts.coordinator(place)
    client, url = client_for(user), reverse("site:participation", args=[place.slug])
    draft = consultations_factories.consultation(territory=place, user=user)
    running = consultations_factories.consultation(Method.VOTE, territory=place, user=user)
    consultations_factories.open_round(running)
    page = client.get(url)
    assert [[row.title for row in rows] for _title, rows in page.context["parts"]] == [[str(running), str(draft)], []]
    for _ in range(4):
        consultations_factories.consultation(territory=place, user=user)
    with django_assert_max_num_queries(16):
        client.get(url)


def test_the_work_navigation_leads_coordinators_there(place: Territory) -> None:
    url = reverse("site:participation", args=[place.slug])
    page = client_for(accounts.coordinator(place)).get(url)
    assert (url, "page") in [
        (link["href"], link["aria-current"]) for link in read_page(page).all("link", "Participation")
    ]


def test_its_texts_can_be_edited_until_the_first_round() -> None:
    row = consultations_factories.consultation()
    client = client_for(consultations_factories.facilitator(row))
    words = {"title": "Que faire ?", "text": "Pour décider.", "minimum_cell": "3", "quorum": "8"}
    assert client.post(consultation_url(row, "settings"), words)["Location"] == consultation_url(row, "facilitate")
    row = Consultation.objects.get()
    assert (row.contribution.title, row.minimum_cell, row.quorum, row.is_hidden) == ("Que faire ?", 3, 8, False)
    consultations_factories.open_round(row)
    answer = client.post(consultation_url(row, "settings"), words | {"title": "Autre chose ?"})
    assert answer.status_code == 422
    assert "the description can no longer be edited" in answer.content.decode()
    assert Consultation.objects.get().contribution.title == "Que faire ?"


def test_a_setting_that_never_changes_is_refused() -> None:
    row = consultations_factories.consultation()
    with pytest.raises(TypeError, match="is_anonymous"):
        setup_actions.update_settings(
            consultation=row, user=consultations_factories.facilitator(row), title="Quoi ?", text="", is_anonymous=False
        )


def test_a_link_from_a_section_fills_in_what_the_answers_may_change(place: Territory) -> None:
    section = contributions.contribution(territory=place, kind="section")
    client = client_for(accounts.coordinator(place))
    address_ = reverse("consultations:new", args=[place.slug])
    page = client.get(address_, {"about": section.reference})
    assert page.context["form"]["about"].value() == section.reference
    client.post(address_, FORM_DATA | {"form_key": str(uuid4()), "about": section.reference})
    link = Link.objects.get()
    assert (link.source, link.target, link.type) == (Consultation.objects.get().contribution, section, "changes")
