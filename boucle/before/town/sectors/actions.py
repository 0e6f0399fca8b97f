"""Add, change and delete an evacuation sector."""

from typing import Any
from uuid import UUID

from django.db import transaction

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Sector
from boucle.before.town.records.actions import locking
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys
from boucle.foundation.territories.models import Territory


@transaction.atomic
def add_sector(*, town: Territory, user: User, form_key: UUID | None = None, **fields: Any) -> Sector:
    accounts_rules.check_coordinate(user, town.pk)
    locking.lock_town(town)
    if replay := form_keys.find_replay(Sector, form_key):
        return replay
    sector = Sector.objects.create(town=town, form_key=form_key, **fields)
    events.sector_changed.send(Sector, sector=sector, verb=EntryVerb.ADDED, user=user)
    return sector


@transaction.atomic
def update_sector(*, sector: Sector, user: User, **fields: Any) -> Sector:
    accounts_rules.check_coordinate(user, sector.town_id)
    stored = Sector.objects.get(pk=sector.pk)
    if any(getattr(stored, name) != value for name, value in fields.items()):
        Sector.objects.filter(pk=sector.pk).update(**fields)
        stored.refresh_from_db()
        events.sector_changed.send(Sector, sector=stored, verb=EntryVerb.CHANGED, user=user)
    return stored


@transaction.atomic
def delete_sector(*, sector: Sector, user: User) -> None:
    accounts_rules.check_coordinate(user, sector.town_id)
    events.sector_changed.send(Sector, sector=sector, verb=EntryVerb.REMOVED, user=user)
    sector.delete()
