"""What must hold after each step. A failure is a sentence about the town."""

import re
from contextlib import contextmanager
from functools import cache
from unittest.mock import patch

from django.test import Client
from lxml import html

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.group import transfers
from boucle.during.crisis.models import Signal, Transfer
from boucle.during.crisis.open_items import ranking, worklist
from boucle.during.mutual_aid.models import Need
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import revision_cache
from tests.town.world import Call, Town

PUBLIC_PAGES = ("", "alerts/", "alerts.atom", "embed/alerts/", "checked/")


def check_calls_reach_their_commune(town: Town, calls: list[Call]) -> None:
    """Everybody who was named to Boucle is found by their own commune, and is given to no other."""
    list_open_urls = cache(_list_open_urls)
    for call in calls:
        items = find_items(call.word)
        assert items, f"{call.word} is lost."
        holders = {transfers.describe(item).territory for item in items}
        if call.has_chosen_crisis:
            assert holders == {call.owner}, f"{call.word} was for the crisis of {call.owner}, and went to {holders}."
        if call.owner == town.group:
            _check_offered_everywhere(town, call, items)
        else:
            assert holders <= {call.owner, town.group}, f"{call.word}, of {call.owner}, went to {holders}."
        finder = call.owner if call.owner in holders or call.owner in town.crises else town.group
        urls = list_open_urls(finder) & {url for item in items for url in _list_urls(item)}
        pages = [town.secretaries[finder].get(url) for url in urls]
        was_declined = any(_select_transfers(item, finder).exclude(ended_at=None).exists() for item in items)
        assert was_declined or any(call.word in page.text for page in pages), f"{finder} does not find {call.word}."


def check_no_door_is_missed(sheet: list[tuple[str, str]], evacuated: list[str]) -> None:
    """A team's sheet has a row for each house to evacuate, even if nobody is known to live there."""
    missed = set(map(spell_door, evacuated)) - {spell_door(title) for title, _words in sheet}
    assert not missed, f"No team is sent to {sorted(missed)}."


def spell_door(address: str) -> str:
    """“3A Grand'Rue” and “3 a Grand'Rue” are one door. A group's order adds the commune in brackets."""
    return re.sub(r"^(\d+) ?", r"\1 ", address.lower()).partition(" (")[0]


def check_streets_have_one_name(crisis) -> None:
    """A team that is given a street gets all its doors and households, whichever room listed them."""
    names = [each["street"] for each in cases_queries.list_streets(crisis)]
    own = f" ({crisis.territory.name})"
    twice = [name for name in names if f"{name}{own}" in names]
    assert not twice, f"{crisis} lists {twice} under two names."


def check_pages_match_their_uncached_version(town: Town, places: list[Territory] | None = None) -> None:
    """Each public page is the same with and without caches."""
    visitor = town.front.open()
    for url in [f"/t/{place.slug}/{page}" for place in places or town.places for page in PUBLIC_PAGES]:
        cached = visitor.get(url)
        with without_caches():
            fresh = Client().get(url)
        assert (cached.status_code, fresh.status_code) == (200, 200), url
        assert _list_words(cached) == _list_words(fresh), f"{url} is not the same without caches."


@contextmanager
def without_caches():
    with patch.object(revision_cache, "_store", lambda key, entry: entry), patch.object(revision_cache, "entries", {}):
        yield


def find_items(word: str) -> list:
    return [
        *Signal.objects.filter(messages__text__contains=word),
        *Need.objects.filter(contribution__text__contains=word).exclude(declaration__isnull=False, stage="referred"),
        *Case.objects.filter(updates__note__contains=word).distinct(),
    ]


def read_text(page) -> str:
    return " ".join(html.fromstring(page.text).find(".//main").text_content().split())


def find_value(page, name: str) -> str:
    return next(filter(None, html.fromstring(page.text).xpath("//*[@name=$name]/@value", name=name)))


def _check_offered_everywhere(town: Town, call: Call, items: list) -> None:
    """A room that was open when a call came without a commune has been offered it."""
    for place, situation in town.crises.items():
        if place != town.group and situation.pk in call.open_crises:
            is_offered = any(_select_transfers(item, place).exists() for item in items)
            is_listed = any(transfers.describe(item).situation == situation for item in items)
            assert is_offered or is_listed, f"{call.word} has no commune, and {place} was not offered it."


def _select_transfers(item, place: Territory):
    return Transfer.objects.filter(transfers.match_item(item), room__situation__territory=place)


def _list_open_urls(place: Territory) -> set[str]:
    stored = worklist.select_items().filter(territory__in=worklist.select_granting([place.pk], GroupAccess.NAMES))
    return {item.url for _row, item in ranking.describe(list(stored))}


def _list_urls(item) -> list[str]:
    offers = transfers.select_waiting().filter(transfers.match_item(item))
    return [transfers.describe(item).url, *(f"/room/{each.room_id}/transfers/{each.pk}/" for each in offers)]


def _list_words(page) -> list[str]:
    return page.text.replace(">", "> ").replace("<", " <").split()
