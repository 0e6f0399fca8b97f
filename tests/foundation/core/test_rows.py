"""Rows read and written without the ORM's compiler are the same as with it."""

import pytest
from django.db import connection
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
