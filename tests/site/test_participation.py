"""One list and one code page, at every URL that used to have its own."""

import pytest

from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Method, Stage
from boucle.together.consultations.models import Consultation
from tests.factories import accounts, actors, consultations, workshops

pytestmark = pytest.mark.django_db


@pytest.fixture
def place(client):
    client.force_login(accounts.coordinator(actors.place()))
    return actors.place()


@pytest.mark.parametrize("path", ["participation", "workshops/prepare", "consultations/prepared", "budgets", "surveys"])
def test_one_list_has_every_kind(client, place, path):
    rows = [consultations.consultation(territory=place), workshops.workshop(place=place)[0]]
    page = client.get(f"/t/{place.slug}/{path}/").text
    assert all(row.contribution.reference in page for row in rows)
    assert "Que voulez-vous faire" in client.get(f"/t/{place.slug}/participation/new/").text


@pytest.mark.parametrize("path", ["/w/", "/circle/", "/take-part/"])
def test_any_code_page_takes_any_code(client, path):
    code = workshops.workshop()[0].code
    assert client.post(path, {"code": " ".join(code.lower())}).url == f"/w/{code}/"
    assert "7K4P-92QX-M3TD" in client.post(path, {"code": "7k4p 92qx m3td"}).url
    assert client.post(path, {"code": "--"}).status_code == 422


def test_a_merged_tool_that_was_switched_on_stays_in_the_menu_until_it_is_removed(client, place):
    Territory.objects.filter(pk=place.pk).update(tools="surveys panel")
    assert "/participation/" in client.get("/moderation/").text
    client.post(f"/t/{place.slug}/tools/", {"tool": "surveys"})
    assert "/participation/" not in client.get("/moderation/").text


def test_a_debrief_and_a_research_session_are_not_offered_as_workshops(client, place):
    page = client.get(f"/t/{place.slug}/workshops/prepare/new/").text
    assert [f'value="{code}"' in page for code in ("innovation", "debrief", "research")] == [True, False, False]


def test_a_budget_uses_its_own_words(client, place):
    consultations.consultation(Method.BUDGET, territory=place)
    Consultation.objects.update(ideas_until=clock.today())
    row = client.get(f"/t/{place.slug}/participation/").context["parts"][0][1][0]
    assert (row.kind, row.status) == ("Budget participatif", "appel à idées")
    page = client.get(row.url).text
    assert "2. Projets" in page and "Questions" not in page
    assert (
        Consultation(ideas_until=clock.today(), opened_at=clock.now(), stage=Stage.BETWEEN).stage_label
        == "vote terminé"
    )
