"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0011_standard_field_names"),
        ("search", "0006_rename_models"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveIndex(
                    model_name="alerthit",
                    name="alert_hit_waiting",
                ),
                migrations.AlterField(
                    model_name="alerthit",
                    name="told_at",
                    field=models.DateTimeField(blank=True, db_column="told_at", null=True),
                ),
                migrations.RenameField(
                    model_name="alerthit",
                    old_name="told_at",
                    new_name="notified_at",
                ),
                migrations.AddIndex(
                    model_name="alerthit",
                    index=models.Index(
                        condition=models.Q(("notified_at__isnull", True)), fields=["alert"], name="alert_hit_waiting"
                    ),
                ),
            ]
        )
    ]
