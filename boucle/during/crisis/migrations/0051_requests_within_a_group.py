import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("territories", "0010_group_access"),
        ("town", "0007_offered_refuge"),
        ("watch", "0050_guessed_and_read"),
    ]

    operations = [
        migrations.AddField(
            model_name="resourcerequest",
            name="means",
            field=models.ForeignKey(
                blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="+", to="town.means"
            ),
        ),
        migrations.AddField(
            model_name="resourcerequest",
            name="partner",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="territories.territory",
            ),
        ),
        migrations.AddField(
            model_name="resourcerequest",
            name="refuge",
            field=models.ForeignKey(
                blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="+", to="town.refuge"
            ),
        ),
        migrations.AddField(
            model_name="resourcerequest",
            name="shelter",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="requests",
                to="watch.shelter",
            ),
        ),
        migrations.AddField(
            model_name="resourcerequest",
            name="territory",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, related_name="+", to="territories.territory"
            ),
        ),
        migrations.AddField(
            model_name="resourcerequest",
            name="variety",
            field=models.CharField(
                blank=True,
                choices=[
                    ("places", "places in a shelter"),
                    ("transport", "transport"),
                    ("lodging", "accommodation"),
                    ("supply", "meals and supplies"),
                    ("energy", "electricity, heat"),
                    ("water", "water"),
                    ("machine", "machinery and tools"),
                    ("sign", "signs and barriers"),
                    ("radio", "communication"),
                    ("care", "first aid"),
                    ("people", "people"),
                    ("other", "other"),
                ],
                default="",
                max_length=9,
            ),
        ),
        migrations.AddField(
            model_name="shelter",
            name="is_lent",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AlterField(
            model_name="resourcerequest",
            name="neighbour",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="requests",
                to="watch.neighboursite",
            ),
        ),
        migrations.AddConstraint(
            model_name="resourcerequest",
            constraint=models.UniqueConstraint(
                condition=models.Q(("neighbour", None)),
                fields=("uid", "is_incoming"),
                name="resource_request_once_a_side",
            ),
        ),
        migrations.AddConstraint(
            model_name="resourcerequest",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    models.Q(("neighbour", None), ("partner__isnull", False)),
                    models.Q(("neighbour__isnull", False), ("partner", None)),
                    _connector="OR",
                ),
                name="resource_request_one_party",
            ),
        ),
    ]
