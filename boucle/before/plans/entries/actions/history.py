"""Record changes to entries in their section's history."""

from typing import Any

from boucle.before.plans.entries import queries, types
from boucle.before.plans.enums import EntryVerb, StakeType
from boucle.before.plans.models import Entry, EntryChange, Stake
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock

MAX_LOGGED_VALUE_LENGTH = 500
EXTRA_LOGGED_FIELDS = ("is_open",)


def log_change(entry: Entry, user: User | None, verb: EntryVerb, changed: dict[str, list[str]]) -> EntryChange:
    return EntryChange.objects.create(**_build_change_fields(entry, user, verb, changed))


def log_changes(entries: list[Any], user: User | None, verb: EntryVerb) -> None:
    EntryChange.objects.bulk_create(EntryChange(**_build_change_fields(entry, user, verb, {})) for entry in entries)


def _build_change_fields(
    entry: Entry, user: User | None, verb: EntryVerb, changed: dict[str, list[str]]
) -> dict[str, Any]:
    sensitive = _is_sensitive(entry)
    return {
        "section_id": entry.section_id,
        "content": types.get_entry_type(entry).content,
        "entry": entry.pk,
        "name": "" if sensitive else str(entry)[:160],
        "verb": verb,
        "changed": {
            name: [] if sensitive else [value[:MAX_LOGGED_VALUE_LENGTH] for value in values]
            for name, values in changed.items()
        },
        "at": clock.now(),
        "by": user,
    }


def _is_sensitive(entry: Entry) -> bool:
    """Return whether the entry is about vulnerable people. The history does not record such an entry's values."""
    return isinstance(entry, Stake) and entry.variety == StakeType.VULNERABLE


def snapshot_entry(entry: Entry) -> dict[str, str]:
    names = (*types.get_entry_type(entry).fields, *EXTRA_LOGGED_FIELDS)
    return {name: queries.format_value(entry, name) for name in names}


def diff_entry(entry: Entry, before: dict[str, str]) -> dict[str, list[str]]:
    after = snapshot_entry(entry)
    return {name: [before[name], after[name]] for name in before if before[name] != after[name]}
