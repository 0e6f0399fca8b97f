"""Read the open items as pages and reminders get them."""

from django.db import transaction

from boucle.during.crisis.open_items import queries, ranking, worklist
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items import queries as stored_queries


def list_items(*kinds: str) -> list[OpenItem]:
    """Those of exercises too."""
    stored = stored_queries.select_current().filter(kind__in=kinds).order_by("rank", *worklist.ORDER)
    return [item for _row, item in ranking.describe(list(stored))]


def list_unattended(**filters) -> list[OpenItem]:
    return [item for _row, item in ranking.describe(list(queries.select_unattended().filter(**filters)))]


@transaction.atomic
def list_differences_under_lock() -> list[str]:
    """For a site whose server and worker are writing meanwhile."""
    open_items_actions.settle()
    return list_differences()


def list_differences() -> list[str]:
    """Return the keys of the stored items that a rebuild would change."""
    open_items_actions.settle_leftovers()
    return stored_queries.compare(stored_queries.list_all_records()).keys
