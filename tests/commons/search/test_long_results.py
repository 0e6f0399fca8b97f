"""A long full-text search, read in batches, has every row once and in one order, on pages and in exports."""

import pytest
from django.http import QueryDict

from boucle.commons.opendata.queries import records
from boucle.commons.search.fulltext import matching
from boucle.commons.search.lists import filters, pagination, parser
from boucle.foundation.lifecycle.enums import State
from tests.factories import contributions, search

pytestmark = pytest.mark.django_db
HERE = (45.735, 4.91)


def follow_link(asked: filters.Filter, address: str) -> pagination.ListPage:
    """Return the page of a link, with the same size as the first one."""
    return pagination.get_page(parser.parse_filter(QueryDict(address[1:]), asked.territory)[0].changed(size=asked.size))


def test_a_search_with_more_results_than_one_batch_is_complete(monkeypatch: pytest.MonkeyPatch) -> None:
    place = contributions.commune()
    by = contributions.accounts.coordinator(place)
    rows = [
        contributions.contribution(State.PUBLISHED, title=f"Soupe {n}", lat=45.7 + n / 500, lon=4.91, decider=by)
        for n in range(13)
    ]
    search.work()
    monkeypatch.setattr(matching, "FIRST_PAGE_LIMIT", 3)
    monkeypatch.setattr(matching, "COUNT_LIMIT", 5)
    monkeypatch.setattr(matching, "MAX_FULL_SCORED", 2)
    monkeypatch.setattr(records, "FULLTEXT_CHUNK_SIZE", 6)
    for entered in ({}, {"tri": "fraicheur"}, {"tri": "distance", "lat": HERE[0], "lon": HERE[1], "distance": 0}):
        asked = search.build_filter(place, q="soupe", **entered).changed(size=4)
        pages = [pagination.get_page(asked)]
        while pages[-1].next:
            pages.append(follow_link(asked, pages[-1].next))
        listed = [id_ for page in pages for id_ in page.ids]
        assert sorted(listed) == sorted(row.pk for row in rows), entered
        assert [record.pk for record in records.iter_records(asked)] == listed
        assert [row.id for row in pagination.iter_all_rows(asked)] == listed
        assert pages[0].is_more
        assert all(follow_link(asked, page.previous).ids for page in pages[1:])
