"""Give a holder's roles to a successor, and end the former holder's access."""

from collections.abc import Iterable

from django.db import transaction

from boucle.before.town.models import Holder
from boucle.before.town.records import queries, types
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.lifecycle.actions import ContactDetails


@transaction.atomic
def hand_over_roles(*, holder: Holder, user: User, successor: ContactDetails) -> None:
    for role in queries.list_roles([holder.contact_id]):
        entries = TownEntries(holder.town, types.BY_MODEL[type(role)])
        editing.update_entry(
            entry_set=entries, entry=role, user=user, fields={}, contact=successor, is_correction=False
        )


@transaction.atomic
def end_access(*, scopes: Iterable[Scope], user: User) -> None:
    for scope in scopes:
        accounts_actions.remove_scope(by=user, scope=scope)
