"""Nothing that its author can press makes a listing whose last day has passed look checked today."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from boucle.commons.moderation.actions import review
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions, rules
from tests import scenes
from tests.commons.opendata.api_helpers import bearer
from tests.factories import initiatives
from tests.html_forms import list_forms, submit
from tests.sweeps import routes

AUTHORS_PATHS = ("follow/", "still-true/", "api/v1/follow/")
AUTHORS_ROUTES = [name for name, route in routes.list_routes("POST").items() if route.path.startswith(AUTHORS_PATHS)]
# The ledger: the routes that confirm a listing up to its last day, by its state.
CONFIRMING = {
    "published": {"initiatives:verify", "moderation:still_true", "opendata:api-1:verify"},
    "archived": {"initiatives:restore", "moderation:still_true"},
}


@scenes.scene
def author():
    """Their listing was last checked ten days ago, and ends today."""
    group = initiatives.metropole()
    last_day = clock.today()
    with clock.freeze(clock.now() - timedelta(days=10)):
        made = initiatives.proposed(group, ends_on=last_day.isoformat())
        listing = initiatives.publish(made, group)
    return SimpleNamespace(listing=listing, secret=made.secret)


def press(author, route):
    """Send the route's form as it is shown, if its page offers one."""
    client = Client()
    if route.startswith("opendata:"):
        client.post(reverse(route), headers=bearer(author.secret))
        return
    is_emailed = route == "moderation:still_true"
    url = review.build_confirmation_path(author.listing) if is_emailed else reverse(route, args=[author.secret])
    for form in list_forms(client.get(url, follow=True)):
        if form.get_method() == "POST" and form.get_action() == url:
            submit(client, form)


@pytest.mark.parametrize("has_ended", [False, True])
@pytest.mark.parametrize("state", CONFIRMING)
@pytest.mark.parametrize("route", AUTHORS_ROUTES)
def test_an_author_confirms_a_listing_until_its_last_day_and_no_later(author, route, state, has_ended):
    listing = author.listing
    checked_at = listing.verified_at
    if state == "archived":
        actions.archive(contribution=listing, by=rules.SYSTEM, reason="outdated")
    with clock.freeze(clock.now() + timedelta(days=has_ended)):
        press(author, route)
    listing.refresh_from_db()
    assert (listing.verified_at > checked_at) == (route in CONFIRMING[state] and not has_ended)


def test_each_route_of_the_ledger_is_swept():
    assert set.union(*CONFIRMING.values()) < set(AUTHORS_ROUTES)


@pytest.mark.parametrize("state", CONFIRMING)
def test_the_emailed_link_leads_to_the_dates(author, state):
    listing = author.listing
    url = review.build_confirmation_path(listing)
    if state == "archived":
        actions.archive(contribution=listing, by=rules.SYSTEM, reason="outdated")
    with clock.freeze(clock.now() + timedelta(days=1)):
        page = submit(Client(), url, "Oui") if state == "archived" else Client().get(url)
        assert "Cette fiche est terminée" in page.text and "Oui, toujours" not in page.text
        assert "/revise/" in page.text and "Modifier les dates" in page.text
        assert Client().post(url).status_code == 409


def test_an_ended_listing_that_its_author_restores_leaves_again_after_the_usual_notice(author):
    listing = actions.archive(contribution=author.listing, by=rules.SYSTEM, reason="outdated")
    states = []
    with clock.freeze(clock.now() + timedelta(days=30)):
        press(author, "initiatives:restore")
        review.send_review_requests()
        for days in (13, 15):
            with clock.freeze(clock.now() + timedelta(days=days)):
                review.archive_unconfirmed()
            listing.refresh_from_db()
            states.append(listing.state)
    assert states == ["published", "archived"]
