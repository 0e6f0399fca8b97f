"""A writer may approve their own alert or sign their own report, with a reason."""

from django.conf import settings
from django.db import migrations, models

MESSAGE = "A signed report is never changed or deleted."
FROZEN = (
    "uid, room_id, number, from_at, to_at, figures, sentences, severity, confidence, next_at, version, written_by_id,"
    " written_at, ready_at, signed_by_id, signed_at"
)


def replace_triggers(schema_editor, columns):
    """SQLite rebuilds the table to change a constraint, which drops its triggers."""
    is_postgresql = schema_editor.connection.vendor == "postgresql"
    for event, when in (("update", f"UPDATE OF {columns}"), ("delete", "DELETE")):
        name = f"watch_report_signed_{event}"
        schema_editor.execute(f"DROP TRIGGER IF EXISTS {name}" + (" ON watch_situationreport" if is_postgresql else ""))
        body = (
            "FOR EACH ROW WHEN (OLD.signed_at IS NOT NULL) EXECUTE FUNCTION watch_report_signed()"
            if is_postgresql
            else f"WHEN OLD.signed_at IS NOT NULL BEGIN SELECT RAISE(ABORT, '{MESSAGE}'); END"
        )
        schema_editor.execute(f"CREATE TRIGGER {name} BEFORE {when} ON watch_situationreport {body}")


def freeze_with_reason(apps, schema_editor):
    replace_triggers(schema_editor, f"{FROZEN}, override_reason")


def freeze_without_reason(apps, schema_editor):
    replace_triggers(schema_editor, FROZEN)


class Migration(migrations.Migration):

    dependencies = [
        ('territories', '0005_addresses'),
        ('watch', '0005_places_and_tasks'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RunPython(migrations.RunPython.noop, freeze_without_reason),
        migrations.RemoveConstraint(
            model_name='publicalert',
            name='alert_approved_by_another',
        ),
        migrations.RemoveConstraint(
            model_name='situationreport',
            name='report_signed_by_another',
        ),
        migrations.AddField(
            model_name='publicalert',
            name='override_reason',
            field=models.CharField(blank=True, default='', max_length=300),
        ),
        migrations.AddField(
            model_name='situationreport',
            name='override_reason',
            field=models.CharField(blank=True, default='', max_length=300),
        ),
        migrations.AddConstraint(
            model_name='publicalert',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('approved_by__isnull', True), ('sent_at__isnull', True)), models.Q(('approved_by__isnull', False), ('sent_at__isnull', False), models.Q(models.Q(('approved_by', models.F('written_by')), _negated=True), models.Q(('override_reason', ''), _negated=True), _connector='OR')), _connector='OR'), name='alert_approved_by_another', violation_error_message="The approver must be different from the author."),
        ),
        migrations.AddConstraint(
            model_name='situationreport',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('number__isnull', True), ('signed_at__isnull', True), ('signed_by__isnull', True)), models.Q(('number__isnull', False), ('signed_at__isnull', False), ('signed_by__isnull', False), models.Q(models.Q(('signed_by', models.F('written_by')), _negated=True), models.Q(('override_reason', ''), _negated=True), _connector='OR')), _connector='OR'), name='report_signed_by_another', violation_error_message="The signatory must be different from the author."),
        ),
        migrations.RunPython(freeze_with_reason, freeze_without_reason),
    ]
