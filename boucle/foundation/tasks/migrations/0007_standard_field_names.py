"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0011_standard_field_names"),
        ("situations", "0005_instruction_translations"),
        ("tasks", "0006_refused"),
        ("territories", "0006_dataset_loads"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="task",
                    name="task_standing_known",
                ),
                migrations.RemoveConstraint(
                    model_name="task",
                    name="task_owned",
                ),
                migrations.RemoveConstraint(
                    model_name="task",
                    name="task_ended_dated",
                ),
                migrations.RemoveConstraint(
                    model_name="task",
                    name="task_dropped_reasoned",
                ),
                migrations.RemoveIndex(
                    model_name="task",
                    name="task_owner",
                ),
                migrations.RemoveIndex(
                    model_name="task",
                    name="task_territory",
                ),
                migrations.AlterField(
                    model_name="task",
                    name="standing",
                    field=models.CharField(
                        choices=[
                            ("to_do", "to do"),
                            ("under_way", "under way"),
                            ("done", "done"),
                            ("dropped", "dropped"),
                        ],
                        db_column="standing",
                        default="to_do",
                        max_length=9,
                    ),
                ),
                migrations.RenameField(
                    model_name="task",
                    old_name="standing",
                    new_name="status",
                ),
                migrations.AddIndex(
                    model_name="task",
                    index=models.Index(
                        condition=models.Q(("status__in", ("to_do", "under_way"))),
                        fields=["owner", "due_at"],
                        name="task_owner",
                    ),
                ),
                migrations.AddIndex(
                    model_name="task",
                    index=models.Index(
                        condition=models.Q(("status__in", ("to_do", "under_way"))),
                        fields=["territory", "due_at"],
                        name="task_territory",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="task",
                    constraint=models.CheckConstraint(
                        condition=models.Q(("status__in", ["to_do", "under_way", "done", "dropped"])),
                        name="task_standing_known",
                        violation_error_message="A task is to do, under way, done or dropped.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="task",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("owner__isnull", False),
                            models.Q(("role", ""), _negated=True),
                            models.Q(("status__in", ("to_do", "under_way")), _negated=True),
                            _connector="OR",
                        ),
                        name="task_owned",
                        violation_error_message="Select an owner: a person or a role.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="task",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("ended_at__isnull", True), ("status__in", ("to_do", "under_way"))),
                            models.Q(
                                models.Q(("status__in", ("to_do", "under_way")), _negated=True),
                                ("ended_at__isnull", False),
                            ),
                            _connector="OR",
                        ),
                        name="task_ended_dated",
                        violation_error_message="A completed or dropped task must have a date.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="task",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("status", "dropped"), _negated=True),
                            models.Q(("reason", ""), _negated=True),
                            _connector="OR",
                        ),
                        name="task_dropped_reasoned",
                        violation_error_message="Enter a reason for dropping it.",
                    ),
                ),
            ]
        )
    ]
