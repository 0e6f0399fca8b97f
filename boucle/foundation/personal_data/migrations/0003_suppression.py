from django.db import migrations, models


class Migration(migrations.Migration):
    """The table exists already: it comes from the `watch` app."""

    dependencies = [("personal_data", "0002_masking")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.CreateModel(
                    name="Suppression",
                    fields=[
                        ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                        ("digest", models.CharField(max_length=64, unique=True)),
                        ("at", models.DateTimeField()),
                    ],
                    options={"db_table": "watch_unsubscription"},
                )
            ]
        )
    ]
