"""Merge duplicates, tell namesakes apart, and place records on the map once addresses are known."""

from collections.abc import Sequence
from typing import Any

from django.db import transaction
from django.db.models import Model

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Held, Holder, PersonPhoneKey, Record, Role
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records import types
from boucle.before.town.records.actions import contacts, editing, locking
from boucle.before.town.records.sets import TownEntries
from boucle.before.town.review import queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.territories.models import Territory


@transaction.atomic
def settle_doubt(*, town: Territory, user: User, doubt: queries.Doubt, kept_id: int | None) -> None:
    """Keep one row in place of the others or, if `kept_id` is None, record that they all differ."""
    accounts_rules.check_coordinate(user, town.pk)
    locking.lock_town(town)
    rows = queries.select_kind(town, doubt.kind).filter(pk__in=doubt.ids)
    if kept_id is None:
        rows.update(is_distinct=True)
    elif kept := rows.filter(pk=kept_id).first():
        for other in rows.exclude(pk=kept_id):
            if isinstance(kept, Holder):
                _merge_holder(kept, other, user)
            else:
                _merge_record(kept, other, user)


def _merge_holder(kept: Holder, other: Holder, user: User) -> None:
    """The kept details fill their blanks from the other's, who stays as a former holder for running call-outs."""
    own = kept.contact
    spare = other.contact
    contacts.correct_contact(own, ContactDetails(own.name, own.email or spare.email, own.phone or spare.phone), user)
    for record in records_queries.list_roles([spare.pk]):
        record.contact, record.version = own, record.version + 1
        record.save(update_fields=["contact", "version"])
        contacts.index_phones([record])
        events.entries_changed.send(
            type(record), entries=[record], verb=EntryVerb.CHANGED, user=user, changed={"contact": []}
        )
    contacts.release([spare.pk])
    contacts.correct_contact(spare, ContactDetails(own.name, own.email, own.phone), user)


def _merge_record(kept: Record, other: Record, user: User) -> None:
    entry_set = TownEntries(kept.town, types.BY_MODEL[type(kept)])
    if isinstance(kept, Held) and isinstance(other, Held) and other.contact and not kept.contact:
        details = ContactDetails(other.contact.name, other.contact.email, other.contact.phone)
        editing.update_entry(entry_set=entry_set, entry=kept, user=user, fields={}, contact=details)
    if isinstance(kept, Role) and isinstance(other, Role) and other.rank and not kept.rank:
        editing.update_entry(entry_set=entry_set, entry=kept, user=user, fields={"rank": other.rank})
    _redirect_references(kept, other)
    editing.remove_entry(entry_set=entry_set, entry=other, user=user, successor=kept)


def _redirect_references(kept: Model, other: Model) -> None:
    """Deputies, open shelters and committed equipment follow the kept record."""
    relations: Any = type(kept)._meta.get_fields(include_hidden=True)
    joins = {each.through for each in relations if each.many_to_many}
    for relation in (each for each in relations if each.one_to_many):
        model = relation.related_model
        name = relation.field.name
        if model not in joins and model is not PersonPhoneKey:
            model._base_manager.filter(**{name: other}).update(**{name: kept})


def revive_records(records: Sequence[Record]) -> None:
    if records:
        type(records[0])._default_manager.filter(pk__in=[each.pk for each in records]).update(is_retired=False)
        contacts.retain(each.contact_id for each in records if isinstance(each, Held) and each.contact_id)


@transaction.atomic
def keep_retired(*, entry_set: TownEntries, record: Record, user: User) -> None:
    locking.lock_for_edit(entry_set, user)
    revive_records([record])
    events.entries_changed.send(type(record), entries=[record], verb=EntryVerb.ADDED, user=user, changed={})
