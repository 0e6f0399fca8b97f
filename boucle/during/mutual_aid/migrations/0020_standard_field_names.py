"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("outgoing", "0017_bulk_emails"),
        ("exchange", "0019_notifier"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="match",
                    name="match_standing_known",
                ),
                migrations.RemoveConstraint(
                    model_name="match",
                    name="match_agreed_by_both",
                ),
                migrations.RemoveConstraint(
                    model_name="match",
                    name="match_one_for_a_need",
                ),
                migrations.AlterField(
                    model_name="match",
                    name="needy_says",
                    field=models.BooleanField(db_column="needy_says", null=True),
                ),
                migrations.RenameField(
                    model_name="match",
                    old_name="needy_says",
                    new_name="requester_outcome",
                ),
                migrations.AlterField(
                    model_name="match",
                    name="standing",
                    field=models.CharField(
                        choices=[
                            ("asked", "awaiting both agreements"),
                            ("agreed", "match accepted"),
                            ("done", "help given"),
                            ("ended", "help not given"),
                        ],
                        db_column="standing",
                        default="asked",
                        max_length=6,
                    ),
                ),
                migrations.RenameField(
                    model_name="match",
                    old_name="standing",
                    new_name="status",
                ),
                migrations.AlterField(
                    model_name="match",
                    name="helper_says",
                    field=models.BooleanField(db_column="helper_says", null=True),
                ),
                migrations.RenameField(
                    model_name="match",
                    old_name="helper_says",
                    new_name="volunteer_outcome",
                ),
                migrations.AlterField(
                    model_name="need",
                    name="are_cares_reviewed",
                    field=models.BooleanField(db_column="are_cares_reviewed", default=False),
                ),
                migrations.RenameField(
                    model_name="need",
                    old_name="are_cares_reviewed",
                    new_name="are_sensitivities_reviewed",
                ),
                migrations.AlterField(
                    model_name="need",
                    name="reviewed_cares",
                    field=models.JSONField(db_column="reviewed_cares", default=list),
                ),
                migrations.RenameField(
                    model_name="need",
                    old_name="reviewed_cares",
                    new_name="reviewed_sensitivities",
                ),
                migrations.AlterField(
                    model_name="need",
                    name="cares",
                    field=models.JSONField(db_column="cares", default=list),
                ),
                migrations.RenameField(
                    model_name="need",
                    old_name="cares",
                    new_name="sensitivities",
                ),
                migrations.AlterField(
                    model_name="need",
                    name="cares_reviewed_at",
                    field=models.DateTimeField(blank=True, db_column="cares_reviewed_at", null=True),
                ),
                migrations.RenameField(
                    model_name="need",
                    old_name="cares_reviewed_at",
                    new_name="sensitivities_reviewed_at",
                ),
                migrations.AlterField(
                    model_name="need",
                    name="cares_reviewed_by",
                    field=models.ForeignKey(
                        blank=True,
                        db_column="cares_reviewed_by_id",
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                migrations.RenameField(
                    model_name="need",
                    old_name="cares_reviewed_by",
                    new_name="sensitivities_reviewed_by",
                ),
                migrations.AlterField(
                    model_name="notification",
                    name="letter",
                    field=models.ForeignKey(
                        blank=True,
                        db_column="letter_id",
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="outgoing.outgoingemail",
                    ),
                ),
                migrations.RenameField(
                    model_name="notification",
                    old_name="letter",
                    new_name="email",
                ),
                migrations.AddConstraint(
                    model_name="match",
                    constraint=models.CheckConstraint(
                        condition=models.Q(("status__in", ["asked", "agreed", "done", "ended"])),
                        name="match_standing_known",
                        violation_error_message="Unknown match status.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="match",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("status", "agreed"), _negated=True),
                            models.Q(("agreed_at__isnull", False), ("helper_agrees", True), ("needy_agrees", True)),
                            _connector="OR",
                        ),
                        name="match_agreed_by_both",
                        violation_error_message="Both people must have accepted.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="match",
                    constraint=models.UniqueConstraint(
                        condition=models.Q(("status__in", ("asked", "agreed"))),
                        fields=("need",),
                        name="match_one_for_a_need",
                        violation_error_message="A volunteer has just been asked for this request.",
                    ),
                ),
            ]
        )
    ]
