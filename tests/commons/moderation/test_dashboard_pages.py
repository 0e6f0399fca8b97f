"""The dashboard's page, its CSV files, and what a coordinator does from there."""

import csv
from datetime import timedelta
from io import StringIO

import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.commons.moderation.views import dashboard_tables
from boucle.commons.search.models import EmptySearch
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.moderation.conftest import SignedIn
from tests.factories import accounts, contributions, situations
from tests.html_forms import submit

pytestmark = pytest.mark.django_db

PUBLIC_WEIGHT = 50_000


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def moderation_url(territory: Territory, name: str = "dashboard", *rest: str) -> str:
    return reverse(f"moderation:{name}", args=[territory.slug, *rest])


def late(territory: Territory, **options: object) -> Contribution:
    with clock.freeze(clock.now() - timedelta(hours=60)):
        return contributions.proposed(territory, **options).contribution


def returned(territory: Territory) -> Contribution:
    contact = lifecycle_actions.ContactDetails(email="ines@bron.example")
    with clock.freeze(clock.now() - timedelta(hours=60)):
        return contributions.contribution(State.RETURNED, territory=territory, contact=contact)


def send_emails() -> list[mail.EmailMessage]:
    mail.outbox.clear()
    messages_jobs.send_due()
    return list(mail.outbox)


def test_a_coordinator_sees_the_dashboard(place: Territory, signed_in: SignedIn) -> None:
    row = late(place)
    page = signed_in(accounts.coordinator(place)).get(moderation_url(place))
    assert page.status_code == 200
    assert row.title in page.content.decode()
    assert "Nothing was decided in the last seven days." in page.content.decode()


def test_an_empty_territory_has_a_dashboard_too(signed_in: SignedIn) -> None:
    place = contributions.metropole()
    page = signed_in(accounts.coordinator(place)).get(moderation_url(place))
    assert "No listing is overdue for moderation, and every commune has listings." in page.content.decode()


@pytest.mark.parametrize("name", ["dashboard", "dashboard_call", "situations", "situation_new"])
def test_a_stranger_and_a_referent_are_refused(place: Territory, signed_in: SignedIn, name: str) -> None:
    for somebody in (accounts.stranger(), accounts.referent(place, contributions.theme())):
        assert signed_in(somebody).get(moderation_url(place, name)).status_code == 403
    answer = signed_in().get(moderation_url(place, name))
    assert answer.status_code == 302
    assert answer["Location"].startswith(reverse("account_login"))


def test_a_coordinator_of_elsewhere_is_refused(signed_in: SignedIn) -> None:
    elsewhere = accounts.coordinator(contributions.commune("Oullins"))
    assert signed_in(elsewhere).get(moderation_url(contributions.commune("Bron"))).status_code == 403


def test_a_coordinator_of_the_parent_territory_is_allowed(signed_in: SignedIn) -> None:
    outer = accounts.coordinator(contributions.metropole())
    assert signed_in(outer).get(moderation_url(contributions.commune())).status_code == 200


def test_no_person_is_named_and_nobody_is_counted(place: Territory, signed_in: SignedIn) -> None:
    accounts.referent(place, contributions.theme(), name="Référente très précise")
    late(place)
    page = signed_in(accounts.coordinator(place)).get(moderation_url(place)).content.decode()
    assert "Référente très précise" not in page


def test_an_exercise_has_a_ribbon_and_separate_statistics(place: Territory, signed_in: SignedIn) -> None:
    exercise = situations.exercise(place)
    row = late(place, situation=exercise)
    client = signed_in(accounts.coordinator(place))
    usual = client.get(moderation_url(place)).content.decode()
    assert row.title not in usual
    assert 'class="ribbon"' not in usual
    drill = client.get(moderation_url(place), {"situation": exercise.slug}).content.decode()
    assert row.title in drill
    assert 'class="ribbon"' in drill


def test_the_current_situation_is_counted_unless_everything_is_asked_for(place: Territory, signed_in: SignedIn) -> None:
    situations.situation(place)
    row = late(place)
    client = signed_in(accounts.coordinator(place))
    assert row.title not in client.get(moderation_url(place)).content.decode()
    assert row.title in client.get(moderation_url(place), {"situation": "tout"}).content.decode()
    assert client.get(moderation_url(place), {"situation": "inconnue"}).status_code == 404


def test_a_due_end_review_is_displayed(place: Territory, signed_in: SignedIn) -> None:
    made = situations.situation(place, end_review_on=clock.today())
    assert made.name in signed_in(accounts.coordinator(place)).get(moderation_url(place)).content.decode()


@pytest.mark.parametrize("name", sorted(dashboard_tables.TABLES))
def test_each_table_is_exported_as_csv(place: Territory, signed_in: SignedIn, name: str) -> None:
    late(place)
    EmptySearch.objects.create(territory=place, words="=1+1", day=clock.today(), count=5)
    answer = signed_in(accounts.coordinator(place)).get(moderation_url(place, "dashboard_table", name))
    rows = list(csv.reader(StringIO(answer.content.decode())))
    assert answer["Content-Type"] == "text/csv; charset=utf-8"
    assert len({len(row) for row in rows}) == 1
    assert all(not cell.startswith("=") for row in rows for cell in row)


@pytest.mark.parametrize("name", ["stuck", "searches"])
def test_an_export_has_more_rows_than_the_page_shows(place: Territory, signed_in: SignedIn, name: str) -> None:
    for number in range(13):
        late(place)
        EmptySearch.objects.create(territory=place, words=f"pompe {number}", day=clock.today(), count=5)
    response = signed_in(accounts.coordinator(place)).get(moderation_url(place, "dashboard_table", name))
    assert len(list(csv.DictReader(StringIO(response.content.decode())))) == 13


def test_an_unknown_table_is_not_found_and_a_stranger_gets_none(place: Territory, signed_in: SignedIn) -> None:
    assert (
        signed_in(accounts.coordinator(place)).get(moderation_url(place, "dashboard_table", "people")).status_code
        == 404
    )
    assert signed_in(accounts.stranger()).get(moderation_url(place, "dashboard_table", "flow")).status_code == 403


def test_the_page_makes_the_same_number_of_queries_with_many_fiches(place: Territory, signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(place))
    late(place)
    client.get(moderation_url(place))
    with CaptureQueriesContext(connection) as few:
        client.get(moderation_url(place))
    for _ in range(20):
        late(place)
    with CaptureQueriesContext(connection) as many:
        page = client.get(moderation_url(place))
    assert len(many) == len(few)
    assert len(page.sent_content) < PUBLIC_WEIGHT


def test_a_search_without_results_becomes_a_call(place: Territory, signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(place))
    page = client.get(moderation_url(place, "dashboard_call"), {"q": "  groupe   <b>électrogène</b> "}).content.decode()
    assert "Wanted: groupe &lt;b&gt;électrogène&lt;/b&gt;" in page
    assert client.get(moderation_url(place, "dashboard_call")).status_code == 302


def test_a_coordinator_assigns_a_stuck_fiche(place: Territory, signed_in: SignedIn) -> None:
    referent = accounts.referent(place, contributions.theme(), email="rose@bron.example")
    row, client = late(place), signed_in(accounts.coordinator(place))
    page = moderation_url(place, "assign_fiche", row.reference)
    assert referent.name in client.get(page).content.decode()
    answer = client.post(page, {"to": referent.pk})
    row.refresh_from_db()
    assert answer.status_code == 302
    assert row.held_by == referent
    assert row.held_until is not None
    assert row.held_until > clock.now() + timedelta(hours=23)
    assert [email.to for email in send_emails()] == [["rose@bron.example"]]


def test_a_fiche_cannot_be_assigned_to_an_outsider_or_to_nobody(place: Territory, signed_in: SignedIn) -> None:
    row, client, stranger = late(place), signed_in(accounts.coordinator(place)), accounts.stranger()
    for to in (str(stranger.pk), "", "x"):
        answer = client.post(moderation_url(place, "assign_fiche", row.reference), {"to": to})
        assert answer.status_code == 422
    row.refresh_from_db()
    assert row.held_by is None


def test_a_decided_fiche_cannot_be_assigned(place: Territory, signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(place)
    row = contributions.contribution(State.PUBLISHED, territory=place)
    answer = signed_in(coordinator).post(
        moderation_url(place, "assign_fiche", row.reference), {"to": coordinator.pk}, follow=True
    )
    assert "This listing is no longer awaiting a decision." in answer.content.decode()


def test_the_author_is_asked_again_once_a_day(place: Territory, signed_in: SignedIn) -> None:
    row, client = returned(place), signed_in(accounts.coordinator(place))
    page = moderation_url(place, "dashboard_remind", row.reference)
    assert "À quelle heure ?" in client.get(page).content.decode()
    client.post(page)
    client.post(page)
    sent = send_emails()
    assert [email.to for email in sent] == [["ines@bron.example"]]
    assert "À quelle heure ?" in str(sent[0].body)


def test_the_assigned_referents_are_reminded(place: Territory, signed_in: SignedIn) -> None:
    accounts.referent(place, contributions.theme(), email="rose@bron.example")
    row = late(place)
    signed_in(accounts.coordinator(place)).post(moderation_url(place, "dashboard_remind", row.reference))
    assert [email.to for email in send_emails()] == [["rose@bron.example"]]


def test_having_nobody_to_remind_is_reported(place: Territory, signed_in: SignedIn) -> None:
    row = late(place)
    client = signed_in(accounts.coordinator(place))
    answer = client.post(moderation_url(place, "dashboard_remind", row.reference), follow=True)
    assert "No recipient: no address was left" in answer.content.decode()


@pytest.mark.parametrize("name", ["assign_fiche", "dashboard_remind"])
def test_only_coordinators_unblock_and_only_inside_their_territory(signed_in: SignedIn, name: str) -> None:
    place, neighbour = contributions.commune("Bron"), contributions.commune("Oullins")
    row = late(place)
    strangers: list[Client] = [signed_in(accounts.stranger()), signed_in(accounts.referent(place))]
    for client in strangers:
        assert client.post(moderation_url(place, name, row.reference)).status_code == 403
    coordinator = signed_in(accounts.coordinator(neighbour))
    assert coordinator.post(moderation_url(neighbour, name, row.reference)).status_code == 404


def test_the_coverage_shows_the_empty_themes_that_the_situation_offers(place: Territory, signed_in: SignedIn) -> None:
    crisis = contributions.situation(place)
    crisis.themes.set([contributions.theme("manger"), contributions.theme("soins")])
    contributions.contribution(State.PUBLISHED, territory=place, situation=crisis)
    client = signed_in(accounts.coordinator(place))
    for chosen, count in ((crisis.slug, 2), ("tout", 15)):
        page = submit(client, moderation_url(place), "Recount", situation=chosen)
        [(_commune, cells)] = page.context["coverage"].rows
        assert sorted(cells) == [0] * (count - 1) + [1]
