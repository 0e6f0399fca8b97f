"""The shared cache of PostgreSQL sites."""

import itertools

import pytest
from django.core.management import call_command
from django.db import connection, transaction

from boucle.foundation.core import database_cache
from boucle.foundation.live.models import Channel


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
        if connection.vendor == "postgresql":  # the caller's commits stay durable
            with connection.cursor() as cursor:
                cursor.execute("SET synchronous_commit = on")
                cache.set("sent", 3, 60)
                with transaction.atomic():
                    cache.set("sent", 4, 60)
                    assert cursor.execute("SHOW synchronous_commit").fetchone() == ("on",)
    finally:
        with connection.cursor() as cursor:
            cursor.execute("DROP TABLE test_cache")
    cache.set("sent", 3, 60)  # a failed write is ignored
    with transaction.atomic():
        cache.set("sent", 3, 60)
        assert not Channel.objects.exists()
