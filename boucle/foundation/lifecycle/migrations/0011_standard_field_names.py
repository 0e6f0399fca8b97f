"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0010_contact_details"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name="contribution",
                    name="climbs",
                    field=models.PositiveSmallIntegerField(db_column="climbs", default=0),
                ),
                migrations.RenameField(
                    model_name="contribution",
                    old_name="climbs",
                    new_name="escalation_count",
                ),
            ]
        )
    ]
