"""Load published contributions for export, in chunks, as named tuples called records.

Only three things are selected: SHARED_FIELDS, the table of the contribution's kind, and the subqueries in that kind's
`lookups`. No other data can therefore be exported by mistake.
"""

from collections import namedtuple
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any

from django.db import connection

from boucle.commons.search.global_search import results
from boucle.commons.search.lists import filters, pagination, projection
from boucle.commons.search.lists.conditions import COUNT_LIMIT
from boucle.commons.search.lists.filters import Cursor
from boucle.foundation.core import throttling
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES

SHARED_FILTER_VALUE = "1"  # selects rows that may be shared as open data
CHUNK_SIZE = 100  # beyond this, PostgreSQL scans tables instead of using indexes
FIRST_CHUNK_SIZE = 50  # small, for a fast first byte
FULLTEXT_CHUNK_SIZE = COUNT_LIMIT + 1  # large, because each chunk repeats the full-text search
SHARED_FIELDS = {  # record attribute → column of the search projection
    "pk": "c.id",
    "kind": "c.kind",
    "uid": "c.uid",
    "reference": "c.reference",
    "title": "c.title",
    "text": "c.text",
    "theme": "h.slug",
    "territory_code": "t.code",
    "territory_name": "t.name",
    "address": "c.address",
    "lat": "c.lat",
    "lon": "c.lon",
    "state": "c.state",
    "published_at": "c.published_at",
    "verified_at": "c.verified_at",
    "review_on": "c.review_on",
    "licence": "c.licence",
    "source": "c.source",
    "nature": "c.nature",
    "language": "c.language",
}

Record = Any  # a named tuple of `SHARED_FIELDS`, plus the kind's own row under the kind's code


def iter_records(search_filter: filters.BaseFilter) -> Iterator[Record]:
    after: Cursor | None = None
    while True:
        if search_filter.q:
            size = FULLTEXT_CHUNK_SIZE
        elif after:
            size = CHUNK_SIZE
        else:
            size = FIRST_CHUNK_SIZE
        batch = pagination.fetch_batch(search_filter, after, size)
        yield from load_records(search_filter, [row.id for row in batch.found])
        if not batch.has_next:
            return
        after = batch.next_cursor(search_filter.sort)


def load_records(search_filter: filters.BaseFilter, ids: Sequence[int]) -> Iterator[Record]:
    for first in range(0, len(ids), CHUNK_SIZE):
        yield from throttling.throttle(_fetch_records(search_filter, ids[first : first + CHUNK_SIZE]))


def iter_by_ids(kind: str, ids: Sequence[int]) -> Iterator[Record]:
    for first in range(0, len(ids), CHUNK_SIZE):
        yield from _get_loader(kind).fetch(ids[first : first + CHUNK_SIZE])


def _fetch_records(search_filter: filters.BaseFilter, ids: Sequence[int]) -> list[Record]:
    if isinstance(search_filter, filters.Filter):
        return _get_loader(search_filter.kind).fetch(ids)
    codes = dict(Contribution.objects.filter(pk__in=ids).order_by().values_list("pk", "kind"))
    found = {
        record.pk: record
        for code in sorted(set(codes.values()))
        for record in _get_loader(code).fetch([id_ for id_ in ids if codes.get(id_) == code])
    }
    return [found[id_] for id_ in ids if id_ in found]


def list_page_records(page: pagination.ListPage | results.GlobalPage) -> list[Record]:
    return _fetch_records(page.filter, page.ids)


def get_record(contribution: Contribution) -> Record | None:
    return next(iter(_get_loader(contribution.kind).fetch([contribution.pk])), None)


def restrict_to_shareable(search_filter: filters.BaseFilter) -> filters.BaseFilter:
    """Restrict a filter to the rows whose authors agreed to open data.

    A filter on several contribution kinds is left unchanged. In that case, `RecordLoader` drops the rows without
    consent while loading.
    """
    if not isinstance(search_filter, filters.Filter):
        return search_filter
    name = registry.get_kind(search_filter.kind).open_data_filter
    extras = {**dict(search_filter.extras), name: SHARED_FILTER_VALUE}
    return search_filter.changed(extras=tuple(sorted(extras.items()))) if name else search_filter


class RecordLoader:
    """Loads the public columns of one kind. It skips exercise rows and rows that may not be shared as open data."""

    def __init__(self, code: str) -> None:
        self.kind = registry.get_kind(code)
        joined = projection.get_projection(code)
        own = [field for field in registry.get_kind(code).model._meta.concrete_fields if not field.primary_key]
        names = [*SHARED_FIELDS.values(), *(f"k.{field.column}" for field in own)]
        lookups = registry.get_kind(code).lookups
        wanted = [*map(projection.quote_column, names), *(f"({sql})" for sql in lookups.values())]
        self.converted = [
            (index, converter) for index, converter in enumerate(joined.converters[name] for name in names) if converter
        ]
        make: Any = namedtuple  # its field names are known only at run time
        self.own_type = make(f"Own_{code}", [*(field.name for field in own), *lookups])
        self.record_type = make(f"Record_{code}", [*SHARED_FIELDS, code])
        natures = ", ".join(f"'{nature.value}'" for nature in PUBLIC_NATURES)
        self.select = (
            f"SELECT {', '.join(wanted)} {joined.joins()}"
            f" WHERE c.state = '{State.PUBLISHED.value}' AND c.nature IN ({natures})"
        )

    def fetch(self, ids: Sequence[int]) -> list[Record]:
        ids = self.filter_shareable(ids)
        if not ids:
            return []
        with connection.cursor() as cursor:
            cursor.execute(f"{self.select} AND c.id IN ({','.join(['%s'] * len(ids))})", list(ids))
            found = {values[0]: values for values in throttling.fetch_all(cursor)}
        return [self.build_record(found[pk]) for pk in ids if pk in found]

    def filter_shareable(self, ids: Sequence[int]) -> Sequence[int]:
        """Return the ids that may be shared as open data. This runs for every export, whatever its filter."""
        if not ids or not (self.kind.open_data_filter or self.kind.hidden):
            return ids
        contributions = Contribution.objects.filter(pk__in=ids).exclude(registry.match_hidden())
        if self.kind.open_data_filter:
            contributions = self.kind.filters[self.kind.open_data_filter](contributions, SHARED_FILTER_VALUE)
        agreed = set(contributions.values_list("pk", flat=True))
        return [pk for pk in ids if pk in agreed]

    def build_record(self, values: Sequence[Any]) -> Record:
        batch = list(values)
        width = len(SHARED_FIELDS)
        for index, convert in self.converted:
            if batch[index] is not None:
                batch[index] = convert(batch[index])
        return self.record_type(*batch[:width], self.own_type(*batch[width:]))


@lru_cache
def _get_loader(code: str) -> RecordLoader:
    return RecordLoader(code)
