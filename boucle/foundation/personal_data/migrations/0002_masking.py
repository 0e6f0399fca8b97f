"""Append-only tables accept one kind of update: masking words in their free text."""

from django.db import migrations

MASK = "[---]"
LOG = "A line of the log is never changed or deleted."
REPORT = (
    "uid, room_id, number, from_at, to_at, figures, sentences, severity, confidence, next_at, version, written_by_id,"
    " written_at, ready_at, signed_by_id, signed_at, override_reason"
)
# Model: (maskable columns, SQLite's trigger without "_update" if it is not PostgreSQL's function, message).
TABLES = {
    "lifecycle.Transition": ("note", "lifecycle_transition_no", "A transition is never changed or deleted."),
    "tasks.Step": ("note role", "tasks_step_no", "A step of a task is never changed or deleted."),
    "lessons.Move": ("why", "", "A move of a lesson is never changed or deleted."),
    "plans.EntryChange": ("name changed", "", "The history of entries is append-only."),
    "watch.LogEntry": ("text reason rests_on sender recipient", "", LOG),
    "watch.Strike": ("reason", "", LOG),
    "watch.Check": ("note", "", LOG),
    "watch.LogFile": ("name content size", "", LOG),
    "watch.SituationReport": ("sentences figures override_reason", "", "A signed report is never changed or deleted."),
}
# These guard only some columns or rows, and have separate triggers on PostgreSQL too: (function, columns, rows).
PARTIAL = {
    "plans.EntryChange": ("plans_entrychange_kept", "section_id, content, entry, name, verb, changed, at", "1 = 1"),
    "watch.SituationReport": ("watch_report_signed", REPORT, "OLD.signed_at IS NOT NULL"),
}
EMPTIED = {"content": "length(NEW.content) = 0", "size": "NEW.size = 0"}


def match_masking(columns, maskable, equals):
    same = {name: f'NEW."{name}" {equals} OLD."{name}"' for name in columns}
    tests = [same[name] for name in columns if name not in maskable]
    for name in maskable:
        is_masked = EMPTIED.get(name, f"CAST(NEW.\"{name}\" AS text) LIKE '%{MASK}%'")
        tests.append(f"({same[name]} OR {is_masked})")
    return " AND ".join([*tests, f"NOT ({' AND '.join(same[name] for name in maskable)})"])


def replace_triggers(apps, schema_editor, allows_masking):
    is_postgresql = schema_editor.connection.vendor == "postgresql"
    for label, (maskable, sqlite_name, message) in TABLES.items():
        meta = apps.get_model(label)._meta
        table = meta.db_table
        function, guarded, when = PARTIAL.get(label, (f"{table}_append_only", "", "1 = 1"))
        columns = guarded.split(", ") if guarded else sorted(field.column for field in meta.concrete_fields)
        if allows_masking:
            equals = "IS NOT DISTINCT FROM" if is_postgresql else "IS"
            when += f" AND NOT ({match_masking(columns, maskable.split(), equals)})"
        event = f"BEFORE UPDATE {f'OF {guarded} ' if guarded else ''}ON {table} FOR EACH ROW WHEN ({when})"
        if is_postgresql:
            statements = [
                f"DROP TRIGGER IF EXISTS {function}_update ON {table}",
                f"CREATE TRIGGER {function}_update {event} EXECUTE FUNCTION {function}()",
            ]
            if not guarded:
                statements += [
                    f"DROP TRIGGER {function} ON {table}",
                    f"CREATE TRIGGER {function} BEFORE DELETE ON {table} FOR EACH ROW EXECUTE FUNCTION {function}()",
                ]
        else:
            name = f"{sqlite_name or function}_update"
            statements = [
                f"DROP TRIGGER IF EXISTS {name}",
                f"CREATE TRIGGER {name} {event} BEGIN SELECT RAISE(ABORT, '{message}'); END",
            ]
        for statement in statements:
            schema_editor.execute(statement, None)


def allow_masking(apps, schema_editor):
    replace_triggers(apps, schema_editor, True)


def forbid_masking(apps, schema_editor):
    replace_triggers(apps, schema_editor, False)


class Migration(migrations.Migration):
    dependencies = [
        ("personal_data", "0001_initial"),
        ("lifecycle", "0010_contact_details"),
        ("tasks", "0006_refused"),
        ("lessons", "0007_withdraw_copied_debriefs"),
        ("plans", "0017_weather_and_belgian_gauges"),
        ("watch", "0030_ungrouped_reports"),
    ]
    operations = [migrations.RunPython(allow_masking, forbid_masking)]
