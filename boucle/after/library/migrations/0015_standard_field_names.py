"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("library", "0014_live_sessions"),
        ("lifecycle", "0011_standard_field_names"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="article",
                    name="sheet_words_known",
                ),
                migrations.AlterField(
                    model_name="article",
                    name="variety",
                    field=models.CharField(
                        choices=[
                            ("lead", "lead"),
                            ("fieldwork", "fieldwork"),
                            ("reference", "reference"),
                            ("portrait", "stakeholder profile"),
                            ("article", "article"),
                            ("method", "method"),
                            ("dataset", "data set"),
                            ("kit", "kit"),
                            ("session", "session report"),
                        ],
                        db_column="variety",
                        default="lead",
                        max_length=9,
                    ),
                ),
                migrations.RenameField(
                    model_name="article",
                    old_name="variety",
                    new_name="type",
                ),
                migrations.AddConstraint(
                    model_name="article",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            (
                                "type__in",
                                [
                                    "lead",
                                    "fieldwork",
                                    "reference",
                                    "portrait",
                                    "article",
                                    "method",
                                    "dataset",
                                    "kit",
                                    "session",
                                ],
                            ),
                            ("phase__in", ["", "before", "during", "after"]),
                            (
                                "hazard__in",
                                [
                                    "",
                                    "shedding",
                                    "flood",
                                    "storm",
                                    "coast",
                                    "cyclone",
                                    "snow",
                                    "heat",
                                    "drought",
                                    "fire",
                                    "ground",
                                    "quake",
                                    "avalanche",
                                    "industry",
                                    "transport",
                                    "nuclear",
                                    "dam",
                                    "health",
                                    "cyber",
                                    "other",
                                ],
                            ),
                            (
                                "licence__in",
                                ["etalab-2.0", "CC-BY-4.0", "CC-BY-SA-4.0", "CC0-1.0", "ODbL-1.0", "NOASSERTION"],
                            ),
                        ),
                        name="sheet_words_known",
                        violation_error_message="An article must use the library’s types, phases, hazards and licences.",
                    ),
                ),
            ]
        )
    ]
