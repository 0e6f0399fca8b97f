from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0063_automatic_calls")]

    operations = [
        migrations.AddField(
            model_name="stay",
            name="pets",
            field=models.CharField(blank=True, db_default="", default="", max_length=120),
        ),
    ]
