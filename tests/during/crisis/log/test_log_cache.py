"""A reloaded or open log page is never stale and never another user's."""

from datetime import timedelta

from django.test import Client
from lxml import html

from boucle.during.crisis.log.actions import entries
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew
from tests.html_forms import submit


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def open_log(crew: Crew, user: User) -> Client:
    """Return a client that has requested the page often enough for it to be cached."""
    client = Client(enforce_csrf_checks=True)
    client.force_login(user)
    for _twice in range(2):
        client.get(f"/room/{crew.room.pk}/log/")
    return client


def read_log(crew: Crew, client: Client) -> html.HtmlElement:
    return html.fromstring(client.get(f"/room/{crew.room.pk}/log/").content.decode())


def test_two_tabs_of_one_page_write_two_entries_and_then_show_them(crew: Crew) -> None:
    client = open_log(crew, crew.phone)
    tabs = [client.get(f"/room/{crew.room.pk}/log/") for _tab in range(2)]
    for tab, text in zip(tabs, ("Une", "Deux"), strict=True):
        assert submit(client, tab, text=text).status_code == 302
    assert read_log(crew, client).xpath("//*[@id='lines']//*[@class='words']/text()") == ["Deux", "Une"]


def test_each_reader_has_a_page_of_their_own(crew: Crew) -> None:
    entries.create_entry(room=crew.room, draft=entries.EntryDraft("À lire", asked_roles=["mayor"]))
    pages = [read_log(crew, open_log(crew, user)) for user in (crew.phone, crew.mayor)]
    assert [len(page.xpath("//*[@id='lines']//button")) for page in pages] == [0, 1]
    assert pages[0].xpath("//@data-key") != pages[1].xpath("//@data-key")


def test_whoever_loses_their_rights_loses_the_page_at_once_and_its_events_soon(crew: Crew) -> None:
    client = open_log(crew, crew.phone)
    [events] = read_log(crew, client).xpath("//@data-live")
    Scope.objects.filter(user=crew.phone).delete()
    assert client.get(f"/room/{crew.room.pk}/log/").status_code == 403
    with clock.freeze(clock.now() + timedelta(minutes=11)):
        entries.create_entry(room=crew.room, draft=entries.EntryDraft("Plus tard"))
        assert client.get(events).content == b"event: expired\ndata: {}\n\n"
