"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("initiatives", "0006_closed_today"),
        ("lifecycle", "0011_standard_field_names"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="initiative",
                    name="initiative_words_known",
                ),
                migrations.AlterField(
                    model_name="initiative",
                    name="variety",
                    field=models.CharField(
                        choices=[("initiative", "initiative"), ("resource", "practical resource")],
                        db_column="variety",
                        default="initiative",
                        max_length=10,
                    ),
                ),
                migrations.RenameField(
                    model_name="initiative",
                    old_name="variety",
                    new_name="type",
                ),
                migrations.AddConstraint(
                    model_name="initiative",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("side__in", ["need", "give", "both"]), ("type__in", ["initiative", "resource"])
                        ),
                        name="initiative_words_known",
                        violation_error_message="An initiative helps, or looks for helpers.",
                    ),
                ),
            ]
        )
    ]
