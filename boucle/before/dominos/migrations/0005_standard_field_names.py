"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("dominos", "0004_power_cut"),
        ("lifecycle", "0011_standard_field_names"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="challenge",
                    name="challenge_words_known",
                ),
                migrations.RemoveConstraint(
                    model_name="challenge",
                    name="challenge_answered_dated",
                ),
                migrations.RemoveConstraint(
                    model_name="challenge",
                    name="challenge_answer_said",
                ),
                migrations.AlterField(
                    model_name="challenge",
                    name="fate",
                    field=models.CharField(
                        choices=[
                            ("waiting", "awaiting an answer"),
                            ("kept", "figure kept"),
                            ("changed", "figure changed"),
                        ],
                        db_column="fate",
                        default="waiting",
                        max_length=8,
                    ),
                ),
                migrations.RenameField(
                    model_name="challenge",
                    old_name="fate",
                    new_name="resolution",
                ),
                migrations.AddConstraint(
                    model_name="challenge",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("figure__in", ["people", "restart", "autonomy", "failure", "refill"]),
                            ("resolution__in", ["waiting", "kept", "changed"]),
                        ),
                        name="challenge_words_known",
                        violation_error_message="A challenge is about a figure of the list.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="challenge",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("answered_at__isnull", True), ("resolution", "waiting")),
                            models.Q(
                                models.Q(("resolution", "waiting"), _negated=True), ("answered_at__isnull", False)
                            ),
                            _connector="OR",
                        ),
                        name="challenge_answered_dated",
                        violation_error_message="An answer has a date.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="challenge",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("resolution", "waiting"), models.Q(("answer", ""), _negated=True), _connector="OR"
                        ),
                        name="challenge_answer_said",
                        violation_error_message="Give the author a reason.",
                    ),
                ),
            ]
        )
    ]
