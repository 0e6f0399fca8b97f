"""The shared cache of PostgreSQL sites."""

import itertools

import pytest
from django.core.management import call_command
from django.db import connection

from boucle.foundation.core import database_cache


@pytest.mark.django_db(transaction=True)
def test_a_value_is_set_in_one_statement_and_expires(django_assert_num_queries, monkeypatch):
    monkeypatch.setattr(database_cache, "_writes", itertools.count(1))
    cache = database_cache.DatabaseCache("test_cache", {})
    call_command("createcachetable", "test_cache")
    try:
        with django_assert_num_queries(3):
            cache.set("sent", 1, 60)
            cache.set("sent", 2, 60)
            cache.set("expired", 1, -5)
        assert (cache.get("sent"), cache.get("expired")) == (2, None)
    finally:
        with connection.cursor() as cursor:
            cursor.execute("DROP TABLE test_cache")
    cache.set("sent", 3, 60)  # a failed write is ignored
