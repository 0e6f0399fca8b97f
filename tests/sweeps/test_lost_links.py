"""After a restore, every link to a record that the site lacks says when records were lost. Otherwise none does."""

import re
from datetime import timedelta
from http import HTTPStatus
from uuid import uuid4

import pytest
from django.test import Client

from boucle.foundation.accounts.enums import Access
from boucle.foundation.core import clock, formatting
from boucle.foundation.server.actions import restores
from boucle.foundation.server.queries import stored_settings
from boucle.site.access.routes import iter_routes
from tests import scenes
from tests.factories import rooms
from tests.factories.lesson_pages import client_for
from tests.sweeps import routes
from tests.tiers import sample

EXCEPTIONS = {
    "it signs a member in, and its page says how to get another": "accounts: standby:",
    "programs call it": "opendata: sms:webhook voice:webhook crisis:neighbour_inbox",
    "it only unsubscribes, which a lost reader already is": "crisis:unsubscribe_reports",
    "it names a setting or a file, and no record": "site:backup site:settings site:theme",
}
UNKNOWN = "987654"


@scenes.scene
def crew():
    return rooms.crew()


def list_links(crew):
    """Return each private link's route, method and URL, with a secret that opens nothing."""
    links = [each for each in iter_routes() if each.access == Access.LINK]
    taken = [(each, method) for each in links for method in ("GET", "POST") if each.name in routes.list_routes(method)]
    return [(each.name, method, build_url(each, crew)) for each, method in taken]


def list_staff_pages(crew):
    """Return the same for each staff page of a record, as a notification or a colleague would link to it."""
    pages = [each for each in routes.list_routes("GET").values() if each.access not in (Access.PUBLIC, Access.LINK)]
    return [(each.name, "GET", build_url(each, crew)) for each in pages if UNKNOWN in build_url(each, crew)]


def build_url(route, crew):
    """The town exists, and so does the crisis unless it is the record itself."""
    path = re.sub("^t/<slug:slug>", f"t/{crew.room.situation.territory.slug}", route.path)
    path = re.sub(r"^room/<int:\w+>(?=.*<int:)", f"room/{crew.room.pk}", path)
    path = re.sub("<uuid:.*?>", str(uuid4()), path)
    return "/" + re.sub("<.*?>", UNKNOWN, path)


def list_telling(client, requests, words):
    """Return the requests whose page has these words, then the others."""
    pages = {}
    for route, method, url in requests:
        if not route.startswith(tuple(routes.list_named(EXCEPTIONS))):
            page = client.post(url, follow=True) if method == "POST" else client.get(url, follow=True)
            pages[f"{route} {method} {page.status_code}"] = page
    answered = {name: page for name, page in pages.items() if page.status_code != HTTPStatus.METHOD_NOT_ALLOWED}
    telling = [name for name, page in answered.items() if words in page.text]
    return telling, sorted(answered.keys() - telling)


def restore(*, is_confirmed):
    """Return the start of the lost period, as pages write it."""
    made_at = clock.now() - timedelta(hours=5)
    restores.mark_restored(made_at=made_at)
    if is_confirmed:
        restores.confirm_restore()
    stored_settings.refresh()
    return f"a reçu entre le {formatting.format_long_datetime(made_at)}"


@pytest.mark.parametrize("is_confirmed", sample([False, True], [True]))
@pytest.mark.parametrize("method", sample(["GET", "POST"], ["GET"]))
def test_a_residents_link_to_a_lost_record_gives_the_lost_period(crew, method, is_confirmed):
    links = [each for each in list_links(crew) if each[1] == method]
    telling, silent = list_telling(Client(), links, restore(is_confirmed=is_confirmed))
    assert silent == []
    assert telling


@pytest.mark.parametrize("is_confirmed", sample([False, True], [True]))
@pytest.mark.parametrize("namespace", sample(["crisis:", ""], ["crisis:"]))
def test_a_members_link_to_a_lost_record_gives_the_lost_period(crew, namespace, is_confirmed):
    pages = [each for each in list_staff_pages(crew) if each[0].startswith(namespace)]
    telling, silent = list_telling(client_for(crew.mayor), pages, restore(is_confirmed=is_confirmed))
    assert silent == []
    assert telling


@pytest.mark.parametrize("step", sample([10, 1], [10]))
def test_a_site_that_was_never_restored_speaks_of_no_loss(crew, step):
    requests = [*list_links(crew), *list_staff_pages(crew)][::step]
    telling, silent = list_telling(client_for(crew.mayor), requests, "a reçu entre")
    assert telling == []
    assert silent
