"""The triggers that note each write to a watched table. They follow the kinds' declarations, not the migrations."""

import hashlib
from collections import defaultdict
from typing import Any

from django.db import connection, transaction

from boucle.foundation.open_items import registry
from boucle.foundation.open_items.models import Change
from boucle.foundation.open_items.registry import Watch

PREFIX = "open_items_on_"
LIST_SQL = {
    "sqlite": f"SELECT name FROM sqlite_master WHERE type = 'trigger' AND name LIKE '{PREFIX}%'",
    "postgresql": "SELECT DISTINCT proname FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid"
    f" WHERE proname LIKE '{PREFIX}%'",
}
ROWS = {"INSERT": ("NEW",), "UPDATE": ("OLD", "NEW"), "DELETE": ("OLD",)}


def install() -> bool:
    """Create the triggers unless they are all there, and return whether some were not."""
    wanted = _build_definitions()
    if list_installed() == set(wanted):
        return False
    with transaction.atomic():
        drop()
        _execute(list(wanted.values()))
    return True


def drop_before_migrations(*, plan: list[Any], **kwargs: Any) -> None:
    """A migration cannot change a column that a trigger reads."""
    if plan:
        drop()


def drop(**kwargs: Any) -> None:
    template = "DROP TRIGGER {}" if connection.vendor == "sqlite" else "DROP FUNCTION {} CASCADE"
    _execute([template.format(name) for name in list_installed()])
    vars(transaction.get_connection()).pop("has_item_triggers", None)


def are_installed() -> bool:
    """They are not while the database is migrated, when the kinds' queries would not match its tables."""
    known = vars(transaction.get_connection())
    if not known.get("has_item_triggers"):
        known["has_item_triggers"] = bool(list_installed())
    return bool(known["has_item_triggers"])


def list_installed() -> set[str]:
    with connection.cursor() as cursor:
        cursor.execute(LIST_SQL[connection.vendor])
        return {name for (name,) in cursor.fetchall()}


def _execute(statements: list[str]) -> None:
    if statements and connection.vendor == "postgresql":
        statements = ["; ".join(statements)]
    with connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)


def _build_definitions() -> dict[str, str]:
    """Return the SQL of each trigger, by a name that changes with it."""
    by_table = defaultdict(list)
    for _name, [(_kind, watch), *_same] in sorted(registry.get_watchers().items()):
        by_table[watch.model._meta.db_table].append(watch)
    templates = [
        _build_template(table, event, body)
        for table, watches in by_table.items()
        for event in ROWS
        if (body := "".join(_build_insert(watch, event) for watch in watches if event in watch.events))
    ]
    named = {PREFIX + hashlib.sha256(each.encode()).hexdigest()[:16]: each for each in templates}
    return {name: template.format(name=name) for name, template in named.items()}


def _build_template(table: str, event: str, body: str) -> str:
    trigger = f'CREATE TRIGGER {{name}} AFTER {event} ON "{table}" FOR EACH ROW'
    if connection.vendor == "sqlite":
        return f"{trigger} BEGIN {body} END"
    function = f"CREATE FUNCTION {{name}}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body} RETURN NULL; END $$"
    return f"{function}; {trigger} EXECUTE FUNCTION {{name}}()"


def _build_insert(watch: Watch, event: str) -> str:
    differs = "IS NOT" if connection.vendor == "sqlite" else "IS DISTINCT FROM"
    changes = " OR ".join(f'OLD."{each}" {differs} NEW."{each}"' for each in watch.changing_columns) or "TRUE"
    selects = " UNION ".join(
        f"""SELECT '{watch.name}', {row}."{watch.column}" WHERE {row}."{watch.column}" IS NOT NULL AND ({changes})"""
        for row in ROWS[event]
    )
    return f"INSERT INTO {Change._meta.db_table} (watch, value) {selects};"
