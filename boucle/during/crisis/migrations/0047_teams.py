import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0046_orders_to_residents")]

    operations = [
        migrations.RenameModel("DoorTeam", "Team"),
        migrations.RenameModel("FieldMember", "TeamMember"),
        migrations.AlterModelOptions("teammember", {"ordering": ["id"]}),
        migrations.AlterField(
            "team",
            "situation",
            models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE, related_name="teams", to="situations.situation"
            ),
        ),
        migrations.AlterField(
            "teammember",
            "contact",
            models.OneToOneField(
                on_delete=django.db.models.deletion.CASCADE, related_name="team_member", to="lifecycle.contact"
            ),
        ),
        migrations.AddField(
            "team",
            "merged_into",
            models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="merged",
                to="watch.team",
            ),
        ),
        migrations.AddField(
            "teammember",
            "team",
            models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.CASCADE, related_name="members", to="watch.team"
            ),
        ),
    ]
