"""Create the schema of an empty database, from a prebuilt script on SQLite and by migrations otherwise."""

import re
import sqlite3
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from django.core.management.sql import emit_post_migrate_signal
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.state import ModelState, ProjectState

# Output of the SQLite migrations, which take most of a minute. Regenerate with `python -m tests.tables`.
SCHEMA_SCRIPT = Path(__file__).resolve().parents[1] / "data" / "tables.sql"
RECORD_MIGRATION_SQL = "INSERT INTO django_migrations (app, name, applied) VALUES ('{}', '{}', CURRENT_TIMESTAMP)"
Migration = tuple[str, str]  # (app label, name)


class IncrementalState(ProjectState):
    """A faster migration state, for a database without rows.

    When a model, a field, an index or a constraint is added, Django renders the related models again. That matters only
    for deletes and joins, so this class renders the changed model alone.
    """

    is_reloading_alone = False

    def add_model(self, model_state: ModelState) -> None:
        key = model_state.app_label, model_state.name_lower
        if key in self.models or "apps" not in self.__dict__:
            super().add_model(model_state)
            return
        self.models[key] = model_state
        if self._relations is not None:  # type: ignore[attr-defined]  # missing from the stubs
            self.resolve_model_relations(key)
        self.apps.render_multiple([model_state])
        self.apps.clear_cache()

    def add_field(self, *args: Any, **kwargs: Any) -> None:
        with self._reloading_alone():
            super().add_field(*args, **kwargs)

    def add_index(self, *args: Any) -> None:
        with self._reloading_alone():
            super().add_index(*args)

    def add_constraint(self, *args: Any) -> None:
        with self._reloading_alone():
            super().add_constraint(*args)

    def reload_model(self, app_label: str, model_name: str, delay: bool = False) -> None:
        if not self.is_reloading_alone or "apps" not in self.__dict__:
            super().reload_model(app_label, model_name, delay)
        elif self.apps.get_model(app_label, model_name)._meta.many_to_many:  # its join tables are models too
            super().reload_model(app_label, model_name, delay=True)
        else:
            self.is_delayed = True  # so that Django renders everything again before a data migration
            self.apps.unregister_model(app_label, model_name)
            self.apps.render_multiple([self.models[app_label, model_name]])

    @contextmanager
    def _reloading_alone(self) -> Iterator[None]:
        self.is_reloading_alone = True
        try:
            yield
        finally:
            self.is_reloading_alone = False

    def clone(self) -> "IncrementalState":
        copy = super().clone()
        copy.__class__ = IncrementalState
        return copy  # type: ignore[return-value]  # Django hard-codes its own class


def create_tables(only: Collection[Migration] | None = None) -> None:
    """Create the schema. Pass a set of migrations as `only` to build an earlier version's schema."""
    executor = MigrationExecutor(connection)
    wanted = set(executor.loader.graph.nodes if only is None else only)
    script = SCHEMA_SCRIPT.read_text(encoding="utf-8") if connection.vendor == "sqlite" else ""
    if wanted == set(re.findall(r"^INSERT INTO django_migrations .*\('(\w+)', '(\w+)'", script, re.M)):
        with connection.cursor() as cursor:
            cursor.executescript(f"BEGIN; {script} COMMIT;")
    else:  # the script is out of date for our migrations or a library's
        run_migrations(executor, wanted)
    if only is None:
        emit_post_migrate_signal(verbosity=0, interactive=False, db=connection.alias)


def run_migrations(executor: MigrationExecutor, wanted: Collection[Migration]) -> None:
    # A third faster than Django's `migrate`.
    leaves = executor.loader.graph.leaf_nodes()
    plan = [step for step in executor.migration_plan(leaves) if (step[0].app_label, step[0].name) in wanted]
    executor.migrate(leaves, plan=plan, state=IncrementalState(real_apps=executor.loader.unmigrated_apps))


def build_schema_script(database: sqlite3.Connection) -> str:
    """Return SQL that recreates this database's schema and its record of applied migrations, without data."""
    applied = database.execute("SELECT app, name FROM django_migrations ORDER BY id").fetchall()
    return "".join(
        f"{line};\n" for line in (*list_definitions(database), *(RECORD_MIGRATION_SQL.format(*row) for row in applied))
    )


def list_definitions(database: sqlite3.Connection) -> list[str]:
    definitions = database.execute(
        "SELECT name, sql FROM sqlite_master WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite_%'"
        " ORDER BY type <> 'table', rowid"
    ).fetchall()
    virtual = tuple(f"{name}_" for name, sql in definitions if sql.startswith("CREATE VIRTUAL"))
    # Virtual tables create their own shadow tables.
    return [sql for name, sql in definitions if not (sql.startswith("CREATE TABLE") and name.startswith(virtual))]
