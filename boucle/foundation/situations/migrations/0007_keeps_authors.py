"""The crises that exist promised the authors of listings three months' retention, and keep to it."""

from django.db import migrations, models


def keep_promise(apps, schema_editor):
    apps.get_model("situations", "Situation").objects.update(keeps_authors=False)


class Migration(migrations.Migration):
    dependencies = [("situations", "0006_hazard")]

    operations = [
        migrations.AddField(
            model_name="situation",
            name="keeps_authors",
            field=models.BooleanField(db_default=False, default=True),
        ),
        migrations.RunPython(keep_promise, migrations.RunPython.noop),
    ]
