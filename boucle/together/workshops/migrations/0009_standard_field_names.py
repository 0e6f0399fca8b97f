"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("workshops", "0008_standing_panel"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="step",
                    name="workshop_step_way_known",
                ),
                migrations.AlterField(
                    model_name="step",
                    name="way",
                    field=models.CharField(
                        choices=[
                            ("cards", "write cards"),
                            ("group", "group cards"),
                            ("dots", "dot vote"),
                            ("rewrite", "rephrase a card"),
                            ("consent", "consent"),
                            ("plane", "place on two axes"),
                            ("project", "project sheets"),
                            ("talk", "discussion or talk"),
                            ("models", "model sheets"),
                            ("grid", "comparison grid"),
                            ("turns", "speaking turns"),
                            ("rotation", "brainwriting"),
                            ("roles", "role assignment"),
                            ("breakout", "parallel tables"),
                            ("summary", "plenary synthesis"),
                        ],
                        db_column="way",
                        max_length=8,
                    ),
                ),
                migrations.RenameField(
                    model_name="step",
                    old_name="way",
                    new_name="type",
                ),
                migrations.AddConstraint(
                    model_name="step",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            (
                                "type__in",
                                [
                                    "cards",
                                    "group",
                                    "dots",
                                    "rewrite",
                                    "consent",
                                    "plane",
                                    "project",
                                    "talk",
                                    "models",
                                    "grid",
                                    "turns",
                                    "rotation",
                                    "roles",
                                    "breakout",
                                    "summary",
                                ],
                            )
                        ),
                        name="workshop_step_way_known",
                        violation_error_message="Unknown step type.",
                    ),
                ),
            ]
        )
    ]
