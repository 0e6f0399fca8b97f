"""A report says that it awaits its signature, a room writes one at a time, and a signed one is never changed."""

from django.db import migrations, models

MESSAGE = "A signed report is never changed or deleted."
TABLE = "watch_situationreport"
# All but `sent_to`: letters leave after the signature.
FROZEN = (
    "uid, room_id, number, from_at, to_at, figures, sentences, severity, confidence, next_at, version, written_by_id,"
    " written_at, ready_at, signed_by_id, signed_at"
)


def forbid(apps, schema_editor):
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute(
            "CREATE FUNCTION watch_report_signed() RETURNS trigger AS $$"
            f" BEGIN RAISE EXCEPTION '{MESSAGE}'; END; $$ LANGUAGE plpgsql"
        )
    for event, when in (("update", f"UPDATE OF {FROZEN}"), ("delete", "DELETE")):
        name = f"watch_report_signed_{event}"
        head = f"CREATE TRIGGER {name} BEFORE {when} ON {TABLE}"
        if schema_editor.connection.vendor == "postgresql":
            schema_editor.execute(
                f"{head} FOR EACH ROW WHEN (OLD.signed_at IS NOT NULL) EXECUTE FUNCTION watch_report_signed()"
            )
        else:
            schema_editor.execute(
                f"{head} WHEN OLD.signed_at IS NOT NULL BEGIN SELECT RAISE(ABORT, '{MESSAGE}'); END"
            )


def allow(apps, schema_editor):
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute("DROP FUNCTION watch_report_signed() CASCADE")
        return
    for event in ("update", "delete"):
        schema_editor.execute(f"DROP TRIGGER watch_report_signed_{event}")


class Migration(migrations.Migration):
    dependencies = [("watch", "0002_append_only")]

    operations = [
        migrations.AddField(
            model_name="situationreport",
            name="ready_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddConstraint(
            model_name="situationreport",
            constraint=models.UniqueConstraint(
                condition=models.Q(("signed_at__isnull", True)),
                fields=("room",),
                name="report_one_draft",
                violation_error_message="A situation report is already being written.",
            ),
        ),
        migrations.RunPython(forbid, allow),
    ]
