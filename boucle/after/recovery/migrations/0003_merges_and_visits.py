from django.db import migrations, models

DAMAGES = [("none", "No damage"), ("damaged", "Damaged"), ("uninhabitable", "Uninhabitable")]


class Migration(migrations.Migration):
    dependencies = [("cases", "0009_news_before_returns"), ("recovery", "0002_stored_addresses")]

    operations = [
        migrations.AddField("file", "counts_building", models.BooleanField(default=False)),
        migrations.AddField("file", "sees_step", models.BooleanField(default=True)),
        migrations.AddField("file", "undo", models.JSONField(blank=True, null=True)),
        migrations.AlterField("file", "damage", models.CharField(blank=True, choices=DAMAGES, max_length=13)),
        migrations.AddField("photo", "is_from_household", models.BooleanField(default=False)),
        migrations.AddField("door", "door", models.ForeignKey("cases.case", models.CASCADE, null=True, related_name="visits")),
    ]
