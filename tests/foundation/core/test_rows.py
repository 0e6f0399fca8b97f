"""Rows read and written without the ORM's compiler are the same as with it."""

from datetime import timedelta
from unittest.mock import Mock
from uuid import uuid4

import pytest
from django.db import connection
from django.db.models import F
from django.forms import model_to_dict
from django.test.utils import CaptureQueriesContext

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import fast_select
from boucle.foundation.lifecycle.enums import Role
from boucle.foundation.lifecycle.models import Contribution, Revision
from boucle.foundation.territories.models import Territory
from tests.factories import contributions

pytestmark = pytest.mark.django_db


def test_a_row_is_read_whole_in_one_query() -> None:
    place = contributions.commune()
    made = contributions.proposed().contribution
    with CaptureQueriesContext(connection) as run:
        found = fast_select.get_by_unique_field(Territory, "slug", place.slug)
        row = fast_select.get_by_unique_field(Contribution, "reference", made.reference)
    assert (found, row, len(run)) == (place, made, 2)
    assert found is not None
    assert row is not None
    stored = Contribution.objects.get(pk=made.pk)
    names = [field.attname for field in Contribution._meta.concrete_fields]
    assert [getattr(row, name) for name in names] == [getattr(stored, name) for name in names]
    found.save()  # it knows that it is already there


@pytest.mark.parametrize("slug", ["", "nowhere", "' OR 1=1 --", "%s", "😀"])
def test_an_unknown_key_gives_none(slug: str) -> None:
    contributions.commune()
    assert fast_select.get_by_unique_field(Territory, "slug", slug) is None


def test_rows_are_written_in_bulk_as_the_orm_reads_them() -> None:
    made = contributions.proposed().contribution
    rows = [
        Revision(contribution=made, number=number, content={"é": [None]}, role=Role.SYSTEM, created_at=made.created_at)
        for number in (2, 3)
    ]
    core_actions.bulk_insert(rows)
    stored = Revision.objects.filter(number__gt=1).order_by("number").values_list("pk", "content", "created_at")
    assert list(stored) == [(row.pk, row.content, row.created_at) for row in rows]
    made.title, made.is_urgent = "100 % d’eau", True
    core_actions.bulk_update([made], ["title", "is_urgent"])
    assert Contribution.objects.values_list("title", "is_urgent").get() == (made.title, True)


def select_fiches(kind, *, ids, uid, since, title):
    rows = Contribution.objects.filter(kind=kind, pk__in=ids, uid=uid, created_at__gte=since, title=title)
    return rows.select_related("territory").prefetch_related("revisions").annotate(town=F("territory__name"))


def test_cached_sql_is_compiled_once_and_gives_what_the_orm_does(django_assert_num_queries):
    build = Mock(wraps=select_fiches)
    cached = fast_select.cache_sql(build)
    for made in [contributions.proposed().contribution for _ in range(2)]:
        values = {"ids": {0, made.pk}, "uid": made.uid, "since": made.created_at, "title": made.title}
        stored = select_fiches(made.kind, **values).get()
        with django_assert_num_queries(2):
            [found] = cached(made.kind, **values)
            assert (found.town, found.territory, len(found.revisions.all())) == (stored.town, stored.territory, 1)
        assert model_to_dict(found) == model_to_dict(stored)
    misses = {"ids": [], "uid": uuid4(), "since": made.created_at + timedelta(microseconds=1), "title": "' OR 1=1 --"}
    for name, value in misses.items():
        assert cached(made.kind, **values | {name: value}) == []
    assert build.call_count == 1
    assert cached("another kind", **values) == []


def test_cached_sql_finds_nothing_for_a_huge_id_and_refuses_none():
    place = contributions.commune()
    cached = fast_select.cache_sql(lambda *, pk: Territory.objects.filter(pk=pk).values_list("slug", flat=True))
    assert (cached(pk=place.pk), cached(pk=10**30)) == ([place.slug], [])
    with pytest.raises(TypeError):
        cached(pk=None)
