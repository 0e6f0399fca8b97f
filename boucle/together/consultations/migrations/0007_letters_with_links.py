"""Letters with links of their own, second coders, and consultations that send a code to each address."""

import importlib
import uuid

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def forbid_again(apps, schema_editor):
    """SQLite makes the table of consultations anew for its constraint, and loses the trigger that stood on it."""
    if schema_editor.connection.vendor == "sqlite":
        kept = importlib.import_module("boucle.together.consultations.migrations.0002_append_only")
        schema_editor.execute("DROP TRIGGER IF EXISTS consultations_consultation_kept")
        kept.write(schema_editor, "consultation", "UPDATE", kept.LOCKED, kept.RULE)


ID = models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")
PRINT = models.CharField(max_length=64, unique=True)


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0006_draws"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]
    operations = [
        migrations.CreateModel(
            name="PanelPass",
            fields=[
                ("id", ID),
                ("code_hash", PRINT),
                (
                    "panellist",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="passes",
                        to="consultations.panellist",
                    ),
                ),
            ],
            options={"ordering": ["id"]},
        ),
        migrations.CreateModel(
            name="VoicePass",
            fields=[
                ("id", models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ("code_hash", PRINT.clone()),
                (
                    "voice",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="passes", to="consultations.voice"
                    ),
                ),
            ],
            options={"ordering": ["id"]},
        ),
        migrations.CreateModel(
            name="Coder",
            fields=[
                ("id", ID.clone()),
                (
                    "consultation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="coders",
                        to="consultations.consultation",
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={
                "ordering": ["id"],
                "constraints": [
                    models.UniqueConstraint(
                        fields=("consultation", "user"),
                        name="coder_once",
                        violation_error_message="This person already has access to the answers.",
                    )
                ],
            },
        ),
        migrations.AlterField(
            model_name="remark",
            name="type",
            field=models.CharField(
                choices=[
                    ("question", "question of clarification"),
                    ("reaction", "reaction"),
                    ("harmless", "has no objection"),
                ],
                max_length=8,
            ),
        ),
        migrations.AlterField(
            model_name="consultation",
            name="access",
            field=models.CharField(
                choices=[
                    ("panel", "by invitation"),
                    ("mail", "anyone with an email address"),
                    ("public", "the general public"),
                ],
                default="panel",
                max_length=6,
            ),
        ),
        migrations.RemoveConstraint(model_name="consultation", name="consultation_words_known"),
        migrations.AddConstraint(
            model_name="consultation",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    ("access__in", ["panel", "mail", "public"]),
                    ("method__in", ["delphi", "opinions", "budget", "consent", "vote"]),
                    ("stage__in", ["draft", "open", "between", "closed", "decided"]),
                ),
                name="consultation_words_known",
                violation_error_message="A consultation has a known method, access and stage.",
            ),
        ),
        migrations.RunPython(forbid_again, migrations.RunPython.noop),
    ]
