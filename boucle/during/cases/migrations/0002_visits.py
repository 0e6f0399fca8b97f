from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("cases", "0001_initial"), ("watch", "0041_without_parties")]
    operations = [
        migrations.AddField("case", "visit_at", models.DateTimeField(blank=True, null=True)),
        migrations.AddField("statusupdate", "asks_visit", models.BooleanField(default=False)),
    ]
