"""Add the list of people to account for, with its statuses, door-to-door teams and access log."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("exchange", "0019_notifier"),
        ("lifecycle", "0009_call_out"),
        ("situations", "0005_instruction_translations"),
        ("watch", "0027_orders_and_exclusions"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="room",
            name="round_hours",
            field=models.PositiveSmallIntegerField(default=24),
        ),
        migrations.CreateModel(
            name="DoorTeam",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("name", models.CharField(max_length=60)),
                ("streets", models.JSONField(default=list)),
                ("link_key", models.CharField(blank=True, max_length=64)),
                (
                    "situation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="door_teams",
                        to="situations.situation",
                    ),
                ),
            ],
            options={
                "ordering": ["name", "id"],
            },
        ),
        migrations.CreateModel(
            name="Party",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("key", models.CharField(max_length=240)),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("person", "Person"),
                            ("household", "Household"),
                            ("site", "Site"),
                            ("address", "Address"),
                        ],
                        max_length=9,
                    ),
                ),
                ("name", models.CharField(blank=True, max_length=160)),
                ("name_key", models.TextField(blank=True)),
                ("phones", models.TextField(blank=True)),
                ("address", models.CharField(blank=True, max_length=200)),
                ("street", models.CharField(blank=True, max_length=200)),
                ("number", models.PositiveIntegerField(default=0)),
                ("lat", models.FloatField(blank=True, null=True)),
                ("lon", models.FloatField(blank=True, null=True)),
                ("remarks", models.TextField(blank=True)),
                ("size", models.PositiveIntegerField(default=1)),
                ("is_fragile", models.BooleanField(default=False)),
                (
                    "instruction",
                    models.CharField(
                        blank=True, choices=[("leave", "Must evacuate"), ("return", "May go home")], max_length=6
                    ),
                ),
                ("is_unlocated", models.BooleanField(default=False)),
                ("since", models.DateTimeField(blank=True, null=True)),
                ("taken_until", models.DateTimeField(blank=True, null=True)),
                (
                    "status",
                    models.CharField(
                        choices=[
                            ("help", "Needs help"),
                            ("missing", "Missing"),
                            ("transport", "Needs transport"),
                            ("refuses", "Refuses to leave"),
                            ("to_warn", "To warn"),
                            ("warned", "Warned"),
                            ("deceased", "Deceased"),
                            ("hospital", "Injured or in hospital"),
                            ("left", "Left"),
                            ("arrived", "Arrived"),
                            ("well", "Safe and well"),
                        ],
                        default="to_warn",
                        max_length=9,
                    ),
                ),
                ("status_at", models.DateTimeField(blank=True, null=True)),
                (
                    "source",
                    models.CharField(
                        blank=True,
                        choices=[
                            ("staff", "crisis team"),
                            ("call", "phone call"),
                            ("door", "door to door"),
                            ("shelter", "shelter register"),
                            ("sms", "declared by SMS"),
                            ("self", "declared"),
                            ("request", "request for help"),
                            ("order", "new order"),
                            ("round", "new round"),
                        ],
                        max_length=7,
                    ),
                ),
                ("place", models.CharField(blank=True, max_length=200)),
                ("expires_at", models.DateTimeField(blank=True, null=True)),
                (
                    "rival",
                    models.CharField(
                        blank=True,
                        choices=[
                            ("help", "Needs help"),
                            ("missing", "Missing"),
                            ("transport", "Needs transport"),
                            ("refuses", "Refuses to leave"),
                            ("to_warn", "To warn"),
                            ("warned", "Warned"),
                            ("deceased", "Deceased"),
                            ("hospital", "Injured or in hospital"),
                            ("left", "Left"),
                            ("arrived", "Arrived"),
                            ("well", "Safe and well"),
                        ],
                        max_length=9,
                    ),
                ),
                ("headcount", models.PositiveIntegerField(default=1)),
                ("counts", models.JSONField(blank=True, null=True)),
                ("evacuated", models.PositiveIntegerField(default=0)),
                ("unanswered", models.PositiveIntegerField(default=0)),
                ("tried_at", models.DateTimeField(blank=True, null=True)),
                (
                    "contact",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="parties",
                        to="lifecycle.contact",
                    ),
                ),
                (
                    "merged_into",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="merged",
                        to="watch.party",
                    ),
                ),
                (
                    "similar_to",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="watch.party",
                    ),
                ),
                (
                    "situation",
                    models.ForeignKey(
                        db_index=False,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="parties",
                        to="situations.situation",
                    ),
                ),
                (
                    "stay",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="watch.household",
                    ),
                ),
                (
                    "subscriber",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="watch.alertsubscriber",
                    ),
                ),
                (
                    "taken_by",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                (
                    "zone",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="parties",
                        to="watch.zone",
                    ),
                ),
            ],
            options={
                "ordering": ["id"],
            },
        ),
        migrations.CreateModel(
            name="PartyAccess",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("team", models.CharField(blank=True, max_length=60)),
                ("party_ids", models.JSONField(default=list)),
                ("at", models.DateTimeField()),
                (
                    "situation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="party_accesses",
                        to="situations.situation",
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
            ],
            options={
                "ordering": ["-id"],
            },
        ),
        migrations.CreateModel(
            name="StatusUpdate",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "status",
                    models.CharField(
                        blank=True,
                        choices=[
                            ("help", "Needs help"),
                            ("missing", "Missing"),
                            ("transport", "Needs transport"),
                            ("refuses", "Refuses to leave"),
                            ("to_warn", "To warn"),
                            ("warned", "Warned"),
                            ("deceased", "Deceased"),
                            ("hospital", "Injured or in hospital"),
                            ("left", "Left"),
                            ("arrived", "Arrived"),
                            ("well", "Safe and well"),
                        ],
                        max_length=9,
                    ),
                ),
                (
                    "source",
                    models.CharField(
                        choices=[
                            ("staff", "crisis team"),
                            ("call", "phone call"),
                            ("door", "door to door"),
                            ("shelter", "shelter register"),
                            ("sms", "declared by SMS"),
                            ("self", "declared"),
                            ("request", "request for help"),
                            ("order", "new order"),
                            ("round", "new round"),
                        ],
                        max_length=7,
                    ),
                ),
                ("at", models.DateTimeField()),
                ("seen_at", models.DateTimeField(blank=True, null=True)),
                ("team", models.CharField(blank=True, max_length=60)),
                ("place", models.CharField(blank=True, max_length=200)),
                ("note", models.TextField(blank=True)),
                ("counts", models.JSONField(blank=True, null=True)),
                ("is_unanswered", models.BooleanField(default=False)),
                (
                    "need",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="exchange.need",
                    ),
                ),
                (
                    "party",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="updates", to="watch.party"
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
            ],
            options={
                "ordering": ["at", "id"],
            },
        ),
        migrations.AddIndex(
            model_name="party",
            index=models.Index(fields=["situation", "kind", "status", "instruction"], name="party_tally"),
        ),
        migrations.AddIndex(
            model_name="party",
            index=models.Index(fields=["status"], name="party_status"),
        ),
        migrations.AddIndex(
            model_name="party",
            index=models.Index(
                condition=models.Q(("expires_at__isnull", False)), fields=["expires_at"], name="party_expiry"
            ),
        ),
        migrations.AddConstraint(
            model_name="party",
            constraint=models.UniqueConstraint(fields=("situation", "key"), name="party_once"),
        ),
    ]
