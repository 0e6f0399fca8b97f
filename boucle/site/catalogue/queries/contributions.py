"""Read the datasets of published contributions: initiatives, lessons and library articles.

Rows come from the search index, so a dataset has the same rows as the matching list page.
"""

from collections.abc import Iterator
from datetime import timedelta
from uuid import UUID

from django.db.models import Count, Min

from boucle.commons.opendata.datasets import shared
from boucle.commons.opendata.datasets.engine import Field, Position, Row, Selection, Summary
from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries import records
from boucle.commons.search.enums import Sort
from boucle.commons.search.lists import pagination, sorting
from boucle.commons.search.lists.conditions import MAX_KEY
from boucle.commons.search.lists.filters import Cursor, Filter
from boucle.foundation.core import clock
from boucle.foundation.core.tiles import Box
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_revision

BOX_MARGIN = 0.0001  # degrees; the index is only accurate to about 2 m
LAST_INSTANT_OF_DAY = timedelta(days=1, microseconds=-1)


def list_fields(kind: str) -> list[Field]:
    found = {column.name: column for column in (*columns.SHARED_COLUMNS, *registry.get_kind(kind).columns)}
    return [Field(column.name, column.meaning, column.type) for column in found.values()]


def iter_rows(kind: str, territory: Territory, selection: Selection) -> Iterator[Row]:
    """Yield the published contributions of one kind as dataset rows, most recently verified first.

    If the selection has a bounding box, yield the rows inside the box, then the rows without coordinates.

    `selection.after` is the position from which to resume:
    - (rank, id) resumes among the rows inside the box.
    - (id,) resumes among the rows without coordinates.
    """
    everything = Filter(territory, kind=kind)
    if selection.id:
        yield from _load_rows(everything, dict.fromkeys(_find_ids(kind, territory, selection.id), ()))
        return
    box = _add_box_margin(selection.box)
    if len(selection.after) != 1:
        yield from _read_index(everything.changed(box=box), selection)
    below = selection.after[0] if len(selection.after) == 1 else MAX_KEY
    while box and (ids := sorting.fetch_without_point(everything, below, selection.size)):
        yield from _load_rows(everything, {pk: (pk,) for pk in ids})
        below = ids[-1]


def _add_box_margin(box: Box | None) -> Box | None:
    if box is None or box.west > box.east:
        return None  # the index cannot cross the antimeridian
    return Box(box.south - BOX_MARGIN, box.west - BOX_MARGIN, box.north + BOX_MARGIN, box.east + BOX_MARGIN)


def _read_index(search_filter: Filter, selection: Selection) -> Iterator[Row]:
    after = Cursor(Sort.FRESHNESS, selection.after[0], selection.after[1]) if selection.after else None
    while True:
        batch = pagination.fetch_batch(search_filter, after, selection.size)
        yield from _load_rows(search_filter, {found.id: found for found in batch.found})
        if not batch.has_next:
            return
        after = batch.next_cursor(Sort.FRESHNESS)


def _find_ids(kind: str, territory: Territory, identifier: str) -> list[int]:
    try:
        return list(shared.select_public(kind, territory).filter(uid=UUID(identifier)).values_list("pk", flat=True))
    except ValueError:
        return []


def _load_rows(search_filter: Filter, positions: dict[int, Position]) -> Iterator[Row]:
    for record in records.load_records(search_filter, list(positions)):
        values = columns.serialize_record(record)
        first = values.get("starts_on")
        last = values.get("ends_on")
        period = (first and clock.start_of_day(first), last and clock.start_of_day(last) + LAST_INSTANT_OF_DAY)
        yield Row(positions[record.pk], values, period)


def summarize(kind: str, territory: Territory) -> Summary:
    return _summarize_cached(territory, kind)


@cache_by_revision
def _summarize_cached(territory: Territory, kind: str) -> Summary:
    rows = shared.select_public(kind, territory)
    groups = rows.filter(state=State.PUBLISHED).values_list("licence").annotate(Count("pk"), Min("published_at"))
    # Use the transitions, so that removing a row also counts as a change.
    changes = Transition.objects.filter(contribution__in=rows).order_by("-at").values_list("at", flat=True)
    return Summary(
        count=sum(count for _licence, count, _at in groups),
        first_at=min((at for _licence, _count, at in groups), default=None),
        changed_at=changes.first(),
        licences=frozenset(licence for licence, _count, _at in groups),
    )
