"""Query the conflicts between the site and the standby laptop.

Also finds the territory or situation to which a changed row belongs.
"""

from typing import Any

from django.db.models import QuerySet

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory
from boucle.standby.journals import changes
from boucle.standby.models import Conflict, Receipt


def list_conflicts(user: User) -> QuerySet[Conflict]:
    """Return the conflicts of the user's territories. Administrators also get those that have no territory."""
    conflicts = Conflict.objects.select_related("settled_by", "situation")
    coordinated = conflicts.filter(territory__in=accounts_queries.list_coordinated_territories(user))
    return coordinated | conflicts.filter(territory=None) if user.is_staff else coordinated


def find_ancestor_id(change: changes.Change, column: str) -> Any:
    """Return the changed row's value for a column such as "territory_id".

    If the row has none, search the rows that it refers to, nearest first.
    """
    queue = [change]
    visited = {change.key}
    for each in queue:
        if each.row.get(column):
            return each.row[column]
        for field, key in each.list_references():
            if key not in visited and (row := changes.load_row(field.related_model, key[1])):
                visited.add(key)
                queue.append(changes.Change(field.related_model, None, row))
    return None


def find_territory_id(group: list[changes.Change]) -> int | None:
    """Return the territory whose coordinators settle these changes. On a site of one territory, that is always it."""
    found = next(filter(None, (find_ancestor_id(each, "territory_id") for each in group)), None)
    opened = list(Territory.objects.filter(is_open=True).values_list("pk", flat=True)[:2])
    return found or (opened[0] if len(opened) == 1 else None)


def find_merged_shelter_id(pk: int) -> int | None:
    key = f"watch.Shelter:{pk}"
    receipt = Receipt.objects.filter(mapping__has_key=key).first()
    return receipt.mapping[key] if receipt else None
