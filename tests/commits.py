"""A test's transaction never commits, so the open items are settled before each request, as a commit would have."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any
from unittest import mock

from django.db import connection, connections
from django.test import Client

from boucle.foundation.open_items import actions as open_items_actions


def uncounted() -> AbstractContextManager[Any]:
    """Leave statements out of a test's counts. `test_item_table.py` counts those that a commit runs."""
    return mock.patch.multiple(connections["default"], execute_wrappers=[], force_debug_cursor=False)


@contextmanager
def settling_client() -> Iterator[None]:
    send = Client.request

    def request(client: Client, **options: Any) -> Any:
        if connection.in_atomic_block and not connection.needs_rollback and not _is_blocked():
            with uncounted():
                open_items_actions.settle_leftovers()
        return send(client, **options)

    with mock.patch.object(Client, "request", request):
        yield


def _is_blocked() -> bool:
    """A scene's transaction may stay open during a test that has no access to the database."""
    return connection.ensure_connection.__name__ == "_blocking_wrapper"
