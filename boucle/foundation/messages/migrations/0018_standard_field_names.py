"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0011_standard_field_names"),
        ("outgoing", "0017_bulk_emails"),
        ("situations", "0005_instruction_translations"),
        ("territories", "0006_dataset_loads"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="outgoingemail",
                    name="letter_trouble_known",
                ),
                migrations.RemoveConstraint(
                    model_name="subscription",
                    name="subscription_confirmed_followed",
                ),
                migrations.RemoveIndex(
                    model_name="outgoingemail",
                    name="letter_trouble",
                ),
                migrations.AlterField(
                    model_name="outgoingemail",
                    name="trouble",
                    field=models.CharField(
                        blank=True,
                        choices=[
                            ("post", "the mail server is not accepting emails"),
                            ("server", "the mail server rejected this email"),
                            ("mailbox", "the recipient’s mailbox rejects emails"),
                            ("letter", "this email cannot be generated or sent as it is"),
                        ],
                        db_column="trouble",
                        max_length=7,
                    ),
                ),
                migrations.RenameField(
                    model_name="outgoingemail",
                    old_name="trouble",
                    new_name="error_type",
                ),
                migrations.AlterField(
                    model_name="subscription",
                    name="told_until",
                    field=models.DateTimeField(blank=True, db_column="told_until", null=True),
                ),
                migrations.RenameField(
                    model_name="subscription",
                    old_name="told_until",
                    new_name="notified_until",
                ),
                migrations.AlterField(
                    model_name="outgoingemail",
                    name="contact",
                    field=models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="emails",
                        to="lifecycle.contact",
                    ),
                ),
                migrations.AlterField(
                    model_name="outgoingemail",
                    name="user",
                    field=models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="emails",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                migrations.AddIndex(
                    model_name="outgoingemail",
                    index=models.Index(
                        condition=models.Q(("error_type", ""), _negated=True),
                        fields=["error_type"],
                        name="letter_trouble",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="outgoingemail",
                    constraint=models.CheckConstraint(
                        condition=models.Q(("error_type__in", ["", "post", "server", "mailbox", "letter"])),
                        name="letter_trouble_known",
                        violation_error_message="Unknown delivery error type.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="subscription",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            models.Q(
                                ("confirmed_at__isnull", True),
                                ("next_at__isnull", True),
                                ("notified_until__isnull", True),
                            ),
                            models.Q(
                                ("confirmed_at__isnull", False),
                                ("next_at__isnull", False),
                                ("notified_until__isnull", False),
                            ),
                            _connector="OR",
                        ),
                        name="subscription_confirmed_followed",
                        violation_error_message="Only a confirmed subscription is followed.",
                    ),
                ),
            ]
        )
    ]
