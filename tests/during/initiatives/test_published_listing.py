"""A published listing can be found, printed and put right."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.http import QueryDict
from django.urls import reverse
from lxml import html

from boucle.commons.moderation.actions import review
from boucle.commons.search.lists import parser
from boucle.during.initiatives.actions import visitors
from boucle.during.initiatives.views import leaflet
from boucle.foundation.core import clock
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.forms import PlaceForm
from boucle.foundation.territories.queries import list_communes
from tests.factories import accounts, initiatives, mutual_aid, territories


@pytest.fixture
def listing(db):
    return initiatives.published(initiatives.metropole(), starts_on="2031-01-11", ends_on="2031-01-20")


def test_reports_reach_the_themes_referent_once_then_become_open_items(listing):
    referent = accounts.referent(listing.territory, listing.theme)
    for text in ("Une faute dans le titre", "Le titre est mal écrit"):
        visitors.create_report(contribution=listing, text=text, form_key=uuid4())
    assert OutgoingEmail.objects.get(dedupe__startswith="visitor:").user == referent
    assert mutual_aid.items("fiche_problem") == []
    with clock.freeze(clock.now() + timedelta(hours=49)):
        assert len(mutual_aid.items("fiche_problem", unattended=True)) == 2


@pytest.mark.parametrize("route", ["initiatives:fiche", "initiatives:requests"])
def test_a_referent_is_led_to_its_correction(listing, client, route):
    client.force_login(accounts.referent(listing.territory, listing.theme))
    item = reverse("moderation:item", args=[listing.reference])
    assert item in client.get(reverse(route, args=[listing.reference])).text
    assert reverse("moderation:edit", args=[listing.reference]) in client.get(item).text


def test_the_leaflet_gives_its_first_and_last_days(listing):
    lines = " ".join(" ".join(leaflet._serialize_entry(listing)["lines"]).split())
    assert "11 janvier 2031 · Dernier jour : 20 janvier 2031" in lines


def test_a_village_is_not_taken_for_its_foreign_namesake(listing):
    found, warnings = parser.parse_filter(QueryDict("ou=Bron"), territories.open_belgian("BE-62122"), "initiative")
    assert (found.point, len(warnings)) == (None, 1)


def test_a_referent_gets_two_weeks_to_confirm_it_when_its_author_has_no_email(listing, client):
    referent = accounts.referent(listing.territory, listing.theme)
    listing.contacts.all().delete()
    late = clock.now() + (listing.review_on - clock.today()) + timedelta(days=20)
    for days, archived in ((0, 0), (13, 0), (15, 1)):
        with clock.freeze(late + timedelta(days=days)):
            review.send_review_requests()
            assert review.archive_unconfirmed() == archived
    email = OutgoingEmail.objects.get(dedupe__startswith="recheck:")
    assert email.user == referent and listing.title in str(vars(email))


def test_its_page_for_referents_keeps_the_way_to_decide_on_screen(listing, client):
    client.force_login(accounts.referent(listing.territory, listing.theme))
    page = client.get(reverse("moderation:item", args=[listing.reference])).text
    assert html.fromstring(page).xpath("//*[@class='action-bar']/a/@href") == ["#decision"]


@pytest.mark.parametrize(("typed", "is_found"), [("SAINT JEAN", True), ("Le Bourg", False), ("Ailleurs", False)])
def test_a_village_stands_for_its_commune_if_only_one_has_it(listing, typed, is_found):
    form = PlaceForm({"commune": typed})
    form.home = initiatives.metropole()
    first, second = list_communes(form.home)[:2]
    for commune, village in ((first, "Saint-Jean"), (first, "Le Bourg"), (second, "Le Bourg")):
        commune.streets.create(locality=village, names="Grand-Rue", lat=45.7, lon=4.8)
    form.full_clean()
    form.resolve_place()
    assert (form.place == first, "commune" not in form.errors) == (is_found, is_found)
