"""Follow a person's records into the rooms of other territories that handled them, such as their group's.

Only keys come out, never words: the territory that asks may have no right to read them.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from boucle.foundation.core import phones
from boucle.foundation.personal_data import engine, queries, registry
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import select_granting_ids

Rooms = set[tuple[int, int]]  # the ids of a territory, and of one of its crises


def find(territory: Territory, keys: Sequence[str]) -> dict[Territory, list[str]]:
    """Return, by territory, the keys of what its rooms hold about the people of these records."""
    records = list(filter(queries.is_record, keys))
    if not records:
        return {}
    found = {}
    handling = _list_handling_rooms(records)
    for place, crises in _list_other_rooms(territory, handling).items():
        own = _keep_in(crises, queries.list_other_records(place, records))
        people = queries.load_by_keys([*records, *own], phones.get_region(place.country, place.code))
        terms = engine.build_terms(queries.list_details(people))
        # Where the person was not handled, a surname or a door may well be somebody else's.
        sure_terms = replace(terms, phrases=list(filter(engine.is_full_name, terms.phrases)))
        handled = {crisis for owner, crisis in handling if owner == place.pk}
        mentions = _list_mentions(place, handled, terms) + _list_mentions(place, crises - handled, sure_terms)
        parts = queries.list_own_rows(people)
        found[place] = sorted({*own, *mentions} - {*keys, *(f"{model}:{pk}" for model, pk in parts)})
    return {place: held for place, held in found.items() if held}


def _list_mentions(place: Territory, crises: Collection[int], terms: engine.Terms) -> list[str]:
    if not crises:
        return []
    tables = [each for each in registry.TABLES.values() if each.crisis]
    return _keep_in(crises, queries.list_mentions(place, terms, tables))


def _list_handling_rooms(records: Sequence[str]) -> Rooms:
    rooms: Rooms = set()
    for role, rows in queries.select_by_keys(records):
        if role.crisis:
            rooms.update(rows.values_list(f"{role.crisis}__territory", role.crisis))
    return rooms


def _list_other_rooms(territory: Territory, handling: Rooms) -> dict[Territory, set[int]]:
    """A group's room may write about any of its communes' residents, even one who is on none of its lists."""
    around = registry.select_all("situations.Situation").filter(territory__inward__inside=territory)
    rooms = handling | set(around.values_list("territory", "pk"))
    places = Territory.objects.filter(pk__in=[place for place, _crisis in rooms])
    others = places.exclude(pk__in=select_granting_ids([territory.pk], GroupAccess.ACT))
    return {each: {crisis for place, crisis in rooms if place == each.pk} for each in others}


def _keep_in(crises: Collection[int], keys: Sequence[str]) -> list[str]:
    return [
        f"{source.key}:{pk}"
        for source, rows in queries.select_by_keys(keys)
        if source.crisis
        for pk in rows.filter(**{f"{source.crisis}__in": crises}).values_list("pk", flat=True)
    ]
