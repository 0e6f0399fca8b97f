"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0011_standard_field_names"),
        ("plans", "0020_coast_and_cyclone"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterModelOptions(
                    name="placement",
                    options={"ordering": ["plan", "model", "participant_hash"]},
                ),
                migrations.RemoveConstraint(
                    model_name="note",
                    name="note_answered_dated",
                ),
                migrations.RemoveConstraint(
                    model_name="note",
                    name="note_answer_said",
                ),
                migrations.RemoveConstraint(
                    model_name="note",
                    name="note_change_written",
                ),
                migrations.RemoveConstraint(
                    model_name="note",
                    name="note_words_known",
                ),
                migrations.RemoveConstraint(
                    model_name="placement",
                    name="placement_once",
                ),
                migrations.AlterField(
                    model_name="note",
                    name="fate",
                    field=models.CharField(
                        choices=[
                            ("waiting", "awaiting an answer"),
                            ("answered", "answered"),
                            ("taken", "incorporated into the plan"),
                            ("declined", "not adopted"),
                        ],
                        db_column="fate",
                        default="waiting",
                        max_length=8,
                    ),
                ),
                migrations.RenameField(
                    model_name="note",
                    old_name="fate",
                    new_name="resolution",
                ),
                migrations.AlterField(
                    model_name="note",
                    name="variety",
                    field=models.CharField(
                        choices=[("remark", "remark"), ("change", "text change")],
                        db_column="variety",
                        default="remark",
                        max_length=6,
                    ),
                ),
                migrations.RenameField(
                    model_name="note",
                    old_name="variety",
                    new_name="type",
                ),
                migrations.AlterField(
                    model_name="placement",
                    name="voice_hash",
                    field=models.CharField(db_column="voice_hash", max_length=64),
                ),
                migrations.RenameField(
                    model_name="placement",
                    old_name="voice_hash",
                    new_name="participant_hash",
                ),
                migrations.AddConstraint(
                    model_name="note",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("answered_at__isnull", True), ("resolution__in", ("waiting",))),
                            models.Q(
                                models.Q(("resolution__in", ("waiting",)), _negated=True),
                                ("answered_at__isnull", False),
                            ),
                            _connector="OR",
                        ),
                        name="note_answered_dated",
                        violation_error_message="An answer has a date.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="note",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("resolution__in", ["waiting", "taken"]),
                            models.Q(("answer", ""), _negated=True),
                            _connector="OR",
                        ),
                        name="note_answer_said",
                        violation_error_message="Give the author a reason.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="note",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("type", "change"), _negated=True),
                            models.Q(("proposed", ""), _negated=True),
                            _connector="OR",
                        ),
                        name="note_change_written",
                        violation_error_message="A proposed change must include a text.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="note",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("resolution__in", ["waiting", "answered", "taken", "declined"]),
                            ("speaker__in", ["resident", "field", "service", "business", "other"]),
                            ("type__in", ["remark", "change"]),
                        ),
                        name="note_words_known",
                        violation_error_message="A note is a remark or a change.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="placement",
                    constraint=models.UniqueConstraint(
                        fields=("plan", "model", "participant_hash"), name="placement_once"
                    ),
                ),
            ]
        )
    ]
