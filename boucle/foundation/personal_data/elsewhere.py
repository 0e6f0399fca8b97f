"""Follow a person's records into the rooms of other territories that handled them, such as their group's.

Only keys come out, never words: the territory that asks may have no right to read them.
"""

from collections.abc import Collection, Sequence

from boucle.foundation.core import phones
from boucle.foundation.personal_data import engine, queries, registry
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import select_granting_ids


def find(territory: Territory, keys: Sequence[str]) -> dict[Territory, list[str]]:
    """Return, by territory, the keys of what its rooms hold about the people of these records."""
    records = list(filter(queries.is_record, keys))
    found = {}
    for place, crises in _list_other_rooms(territory, records).items():
        own = _keep_in(crises, queries.list_other_records(place, records))
        people = queries.load_by_keys([*records, *own], phones.get_region(place.country, place.code))
        terms = engine.build_terms(queries.list_details(people))
        tables = [each for each in registry.TABLES.values() if each.crisis]
        mentions = _keep_in(crises, queries.list_mentions(place, terms, tables))
        parts = queries.list_own_rows(people)
        found[place] = sorted({*own, *mentions} - {*keys, *(f"{model}:{pk}" for model, pk in parts)})
    return {place: held for place, held in found.items() if held}


def _list_other_rooms(territory: Territory, records: Sequence[str]) -> dict[Territory, set[int]]:
    pairs: set[tuple[int, int]] = set()
    for role, rows in queries.select_by_keys(records):
        if role.crisis:
            pairs.update(rows.values_list(f"{role.crisis}__territory", role.crisis))
    places = Territory.objects.filter(pk__in=[place for place, _crisis in pairs])
    others = places.exclude(pk__in=select_granting_ids([territory.pk], GroupAccess.ACT))
    return {each: {crisis for place, crisis in pairs if place == each.pk} for each in others}


def _keep_in(crises: Collection[int], keys: Sequence[str]) -> list[str]:
    return [
        f"{source.key}:{pk}"
        for source, rows in queries.select_by_keys(keys)
        if source.crisis
        for pk in rows.filter(**{f"{source.crisis}__in": crises}).values_list("pk", flat=True)
    ]
