"""Record changes to entries in a section's history."""

from collections.abc import Iterable

from boucle.before.plans.entries import types
from boucle.before.plans.models import EntryChange, Section
from boucle.before.town.enums import EntryVerb, StakeType
from boucle.before.town.models import Entry, Site
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit

MAX_LOGGED_VALUE_LENGTH = 500


def log_changes(
    section: Section, entries: Iterable[Entry], user: User | None, verb: EntryVerb, changed: dict[str, list[str]]
) -> None:
    values = {name: [value[:MAX_LOGGED_VALUE_LENGTH] for value in each] for name, each in changed.items()}
    names_only: dict[str, list[str]] = {name: [] for name in changed}
    EntryChange.objects.bulk_create(
        EntryChange(
            section=section,
            content=types.BY_MODEL[type(entry)].content,
            entry=entry.pk,
            name="" if _is_sensitive(entry) else fit(EntryChange, "name", str(entry)),
            verb=verb,
            changed=names_only if _is_sensitive(entry) else values,
            at=clock.now(),
            by=user,
        )
        for entry in entries
    )


def _is_sensitive(entry: Entry) -> bool:
    """Return whether the entry is about vulnerable people. The history does not record such an entry's values."""
    return isinstance(entry, Site) and entry.variety == StakeType.VULNERABLE
