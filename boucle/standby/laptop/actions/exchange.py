"""The laptop's own steps in an exchange: write its changes as a journal, and take in the site's.

The *base* is an SQLite file with the rows as of the last journal or exchange. A step first commits in one place, and
`finish_steps` then brings the base and the state in line, also after a power cut. Callers hold the "mode" lock.
"""

import gzip
import hashlib
import secrets
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import orjson
from django.apps import apps
from django.db import connection, transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids, stored_labels
from boucle.foundation.core.languages import site_language
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items.registry import get_kinds
from boucle.foundation.server.actions import sequences
from boucle.foundation.server.backups import staging
from boucle.standby.copies import actions as copies_actions
from boucle.standby.copies import tables
from boucle.standby.journals import changes, policies
from boucle.standby.journals.actions import receive, repair, rows
from boucle.standby.laptop import arrivals, state
from boucle.standby.laptop.state import State
from boucle.standby.models import Receipt, StandbyError

INCOMING_FILE = "incoming.json"
ID_GAP = 10_000  # the site's next ids follow those that it receives, so the laptop's move on


def write_journal(current: State, *, is_exchange: bool) -> None:
    """Write the differences from the base. An exchange writes no empty journal."""
    point = current.point if current.number == 1 else ""
    with transaction.atomic():  # no row may take an id between the comparison and the jump
        differences = _compare_with_base(current, is_refill=bool(point))
        differences = [each for each in differences if not (is_exchange and changes.is_in_progress(each))]
        _skip_ids(differences)
    if differences or point or not is_exchange:
        journal = {
            "takeover": current.series_id,
            "number": current.number,
            "migrations": tables.list_migrations(),
            "site": [ids.hash_secret(current.base[name]) for name in ("secret_key", "key")],
            "since": current.since,
            "point": point,
            "is_exchange": is_exchange,
            "changes": differences,
        }
        content = gzip.compress(tables.serialize(journal) + b"\n", compresslevel=3)
        state.write_atomically(state.get_journal_path(current, current.number), content)


def finish_steps() -> State:
    """Move the base past a journal that was written, or past the site's rows that were taken in."""
    current = state.load()
    incoming = state.get_path(INCOMING_FILE)
    base = state.get_path(current.base_file)
    if incoming.exists():
        step = orjson.loads(incoming.read_bytes())
        with connection.cursor() as cursor:
            is_committed = cursor.execute("PRAGMA user_version").fetchone()[0] == step["mark"]
        if is_committed:
            copies_actions.overwrite_file_rows(path=base, differences=step["changes"])
            current = state.change(**step["state"])
        incoming.unlink()
    if state.get_journal_path(current, current.number).exists():
        journal = orjson.loads(_read_journal(current, current.number))
        copies_actions.overwrite_file_rows(path=base, differences=journal["changes"])
        current = state.change(mode=state.Mode.ACTIVE, number=current.number + 1)
    return current


def check_receipts(current: State, count: int) -> dict[str, Any]:
    """Check that the fresh copy holds the series' `count` journals, and return the site's mapping of their ids."""
    with staging.use_sqlite_file(state.get_path(state.COPY_FILE)):
        receipts = list(Receipt.objects.filter(takeover=current.series_id).order_by("number"))
    sent = [hashlib.sha256(_read_journal(current, number + 1)).hexdigest() for number in range(count)]
    if [receipt.digest for receipt in receipts] != sent:
        raise StandbyError(_("The site does not hold everything that was sent. The laptop keeps it and tries again."))
    return dict(receipts[-1].mapping) if receipts else {}


def take_in_copy(current: State, site: dict[str, Any]) -> bool:
    """Adopt the rows of the fresh copy, and merge on top of them what was entered since the last journal.

    If that meets a conflict, change nothing and return False: the next journal takes it to the site.
    """
    mapping = check_receipts(current, current.number - 1)
    incoming = list(_iter_incoming(current))
    following = {"series": str(ids.uuid7()), "number": 1, "acknowledged": 0, "point": "", "base": current.base | site}
    following |= {"exchanged_at": clock.now().timestamp(), "error": "", "is_site_behind": False}
    if not incoming:
        state.change(**following)
        return True
    step = {"mark": secrets.randbits(30) + 1, "changes": incoming, "state": following}
    state.write_atomically(state.get_path(INCOMING_FILE), tables.serialize(step))
    try:
        with transaction.atomic(), site_language():
            _rebase(incoming, _compare_with_base(current), mapping)
            arrivals.record(site["served_at"], incoming)
            connection.connection.execute(f"PRAGMA user_version = {step['mark']}")
    except rows.NotAppliedError:
        return False
    finally:
        finish_steps()
    return True


def _read_journal(current: State, number: int) -> bytes:
    return gzip.decompress(state.get_journal_path(current, number).read_bytes()).rstrip(b"\n")


def _compare_with_base(current: State, *, is_refill: bool = False) -> list[list[Any]]:
    models = policies.list_shared_models() if is_refill else policies.list_handed_back_models()
    return list(
        changes.iter_differences(Path(connection.settings_dict["NAME"]), state.get_path(current.base_file), models)
    )


def _skip_ids(differences: list[list[Any]]) -> None:
    for model, last in changes.find_last_new_ids(differences).items():
        sequences.advance_sequence(model, at_least=last + ID_GAP)


def _iter_incoming(current: State) -> Iterator[list[Any]]:
    copy = state.get_path(state.COPY_FILE)
    base = state.get_path(current.base_file)
    for label, old, new in changes.iter_differences(copy, base, policies.list_shared_models()):
        forced = policies.get_policy(stored_labels.get_model(label)).forced
        if old and new and any(old[name] != value for name, value in forced.items()):
            continue  # still in the laptop's own queue
        if new:
            new.update(forced)
        if old and new and (column := policies.OWN_COLUMNS.get(label)):
            new[column] = old[column]
        if old != new and not changes.is_in_progress([label, old, new]):
            yield [label, old, new]


def _rebase(incoming: list[list[Any]], unsent: list[list[Any]], mapping: dict[str, Any]) -> None:
    received = rows.Merge({})
    merge = rows.Merge(mapping, is_on_laptop=True)
    received.applied = list(map(changes.parse_change, incoming))
    kept = [
        (row, values)
        for change in received.applied
        if (column := policies.OWN_COLUMNS.get(change.key[0]))
        for row in [change.model._base_manager.filter(pk=change.pk)]
        for values in row.values(column)
    ]
    undone = [[label, new, old] for label, old, new in unsent]
    for differences in (undone, incoming):
        copies_actions.overwrite_rows(database=connection.connection, differences=differences)
    for row, values in kept:
        row.update(**values)
    _skip_ids(incoming)
    if merge.apply_all(map(changes.parse_change, unsent)):
        raise rows.NotAppliedError
    _delete_orphans({label for label, _old, new in (*undone, *incoming) if new is None})
    repair.repair_derived_data(merge)
    receive.log_merge(merge, is_exchange=True)
    repair.propagate(received)
    if any(map(_changes_watched_column, received.applied)):
        open_items_actions.rebuild()


def _changes_watched_column(change: changes.Change) -> bool:
    """Overwriting deletes and inserts a row, which escapes the open items' triggers on an update."""
    if change.old is None or change.new is None:
        return False
    watches = (each for kind in get_kinds().values() for each in kind.watches if each.model is change.model)
    names = {change.model._meta.get_field(name).attname for each in watches for name in each.changing.split()}
    return any(change.old[name] != change.new[name] for name in names)


def _delete_orphans(parents: set[str]) -> None:
    """Delete what the laptop's own tables, such as its search index, hold about rows that are gone."""
    local: set[Any] = set(apps.get_models(include_auto_created=True)) - set(policies.list_shared_models())
    for model in local:
        for field in model._meta.concrete_fields:
            if field.is_relation and stored_labels.get_label(field.related_model) in parents:
                linked = model._base_manager.filter(**{f"{field.name}__isnull": False})
                linked.exclude(**{f"{field.name}__in": field.related_model._base_manager.all()}).delete()
