"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0014_ideas_and_surveys"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="ballot",
                    name="sheet_once",
                ),
                migrations.RemoveConstraint(
                    model_name="objection",
                    name="objection_resolved_said",
                ),
                migrations.RemoveIndex(
                    model_name="vote",
                    name="vote_voice",
                ),
                migrations.AlterField(
                    model_name="ballot",
                    name="voice",
                    field=models.ForeignKey(
                        db_column="voice_id",
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="sheets",
                        to="consultations.participant",
                    ),
                ),
                migrations.RenameField(
                    model_name="ballot",
                    old_name="voice",
                    new_name="participant",
                ),
                migrations.AlterField(
                    model_name="objection",
                    name="fate",
                    field=models.CharField(
                        choices=[
                            ("raised", "raised"),
                            ("integrated", "integrated into the proposal"),
                            ("lifted", "withdrawn by its author"),
                            ("upheld", "upheld: it blocks the proposal"),
                        ],
                        db_column="fate",
                        default="raised",
                        max_length=10,
                    ),
                ),
                migrations.RenameField(
                    model_name="objection",
                    old_name="fate",
                    new_name="outcome",
                ),
                migrations.AlterField(
                    model_name="objection",
                    name="voice",
                    field=models.ForeignKey(
                        db_column="voice_id",
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="objections",
                        to="consultations.participant",
                    ),
                ),
                migrations.RenameField(
                    model_name="objection",
                    old_name="voice",
                    new_name="participant",
                ),
                migrations.AlterField(
                    model_name="participantpass",
                    name="voice",
                    field=models.ForeignKey(
                        db_column="voice_id",
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="passes",
                        to="consultations.participant",
                    ),
                ),
                migrations.RenameField(
                    model_name="participantpass",
                    old_name="voice",
                    new_name="participant",
                ),
                migrations.AlterField(
                    model_name="remark",
                    name="voice",
                    field=models.ForeignKey(
                        db_column="voice_id",
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="remarks",
                        to="consultations.participant",
                    ),
                ),
                migrations.RenameField(
                    model_name="remark",
                    old_name="voice",
                    new_name="participant",
                ),
                migrations.AlterField(
                    model_name="vote",
                    name="voice",
                    field=models.ForeignKey(
                        db_column="voice_id",
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="votes",
                        to="consultations.participant",
                    ),
                ),
                migrations.RenameField(
                    model_name="vote",
                    old_name="voice",
                    new_name="participant",
                ),
                migrations.AlterField(
                    model_name="participant",
                    name="consultation",
                    field=models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="participants",
                        to="consultations.consultation",
                    ),
                ),
                migrations.AlterField(
                    model_name="participant",
                    name="group",
                    field=models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="participants",
                        to="consultations.group",
                    ),
                ),
                migrations.AddIndex(
                    model_name="vote",
                    index=models.Index(fields=["participant", "item"], name="vote_voice"),
                ),
                migrations.AddConstraint(
                    model_name="ballot",
                    constraint=models.UniqueConstraint(
                        fields=("participant", "round"),
                        name="sheet_once",
                        violation_error_message="This person is already responding to this round.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="objection",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("outcome", "raised"), models.Q(("resolution", ""), _negated=True), _connector="OR"
                        ),
                        name="objection_resolved_said",
                        violation_error_message="Say how the objection was resolved.",
                    ),
                ),
            ]
        )
    ]
