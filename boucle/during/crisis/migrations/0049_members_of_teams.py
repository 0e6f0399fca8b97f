import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0048_one_team_per_name")]

    operations = [
        migrations.RemoveField("teammember", "room"),
        migrations.RemoveField("teammember", "role"),
        migrations.AlterField(
            "teammember",
            "team",
            models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="members", to="watch.team"),
        ),
    ]
