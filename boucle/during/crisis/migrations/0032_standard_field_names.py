"""Rename fields in the models only: columns, indexes and constraints stay as they are."""

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("tasks", "0007_standard_field_names"),
        ("watch", "0031_unread_answers"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="signal",
                    name="signal_words_known",
                ),
                migrations.RemoveIndex(
                    model_name="signal",
                    name="signal_queue",
                ),
                migrations.RemoveIndex(
                    model_name="signal",
                    name="signal_rung",
                ),
                migrations.AlterField(
                    model_name="servicequota",
                    name="variety",
                    field=models.CharField(
                        choices=[
                            ("feed", "Atom or RSS feed"),
                            ("mastodon", "Mastodon: a word or an account"),
                            ("alerts", "official alerts (CAP)"),
                            ("floods", "flood warnings"),
                            ("gauge", "river gauge"),
                            ("ecowatt", "power grid warnings"),
                            ("weather", "weather warnings"),
                        ],
                        db_column="variety",
                        max_length=8,
                        unique=True,
                    ),
                ),
                migrations.RenameField(
                    model_name="servicequota",
                    old_name="variety",
                    new_name="type",
                ),
                migrations.AlterField(
                    model_name="signal",
                    name="voices",
                    field=models.PositiveIntegerField(db_column="voices", default=0),
                ),
                migrations.RenameField(
                    model_name="signal",
                    old_name="voices",
                    new_name="source_count",
                ),
                migrations.AlterField(
                    model_name="signal",
                    name="rung",
                    field=models.CharField(
                        choices=[
                            ("reported", "reported"),
                            ("checking", "being checked"),
                            ("confirmed", "confirmed"),
                            ("denied", "denied"),
                        ],
                        db_column="rung",
                        default="reported",
                        max_length=9,
                    ),
                ),
                migrations.RenameField(
                    model_name="signal",
                    old_name="rung",
                    new_name="verification_level",
                ),
                migrations.AlterField(
                    model_name="source",
                    name="trouble",
                    field=models.CharField(blank=True, db_column="trouble", max_length=300),
                ),
                migrations.RenameField(
                    model_name="source",
                    old_name="trouble",
                    new_name="error_type",
                ),
                migrations.AlterField(
                    model_name="source",
                    name="variety",
                    field=models.CharField(
                        choices=[
                            ("feed", "Atom or RSS feed"),
                            ("mastodon", "Mastodon: a word or an account"),
                            ("alerts", "official alerts (CAP)"),
                            ("floods", "flood warnings"),
                            ("gauge", "river gauge"),
                            ("ecowatt", "power grid warnings"),
                            ("weather", "weather warnings"),
                        ],
                        db_column="variety",
                        max_length=8,
                    ),
                ),
                migrations.RenameField(
                    model_name="source",
                    old_name="variety",
                    new_name="type",
                ),
                migrations.AddIndex(
                    model_name="signal",
                    index=models.Index(
                        condition=models.Q(("ended_at__isnull", True), ("merged_into__isnull", True)),
                        fields=["room", "-urgency", "-source_count", "first_at"],
                        name="signal_queue",
                    ),
                ),
                migrations.AddIndex(
                    model_name="signal",
                    index=models.Index(fields=["room", "verification_level", "-last_at"], name="signal_rung"),
                ),
                migrations.AddConstraint(
                    model_name="signal",
                    constraint=models.CheckConstraint(
                        condition=models.Q(
                            ("reading__in", ["request", "offer", "damage", "rumour", "noise"]),
                            (
                                "topic__in",
                                ["road", "water", "food", "shelter", "power", "health", "flood", "building", "other"],
                            ),
                            ("verification_level__in", ["reported", "checking", "confirmed", "denied"]),
                        ),
                        name="signal_words_known",
                        violation_error_message="Select values from the lists.",
                    ),
                ),
            ]
        )
    ]
