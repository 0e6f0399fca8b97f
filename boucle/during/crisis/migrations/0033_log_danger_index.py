from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0032_standard_field_names")]

    operations = [
        migrations.AddIndex(
            model_name="logentry",
            index=models.Index(condition=models.Q(("is_danger_asked", True)), fields=["room"], name="log_danger_asked"),
        ),
    ]
