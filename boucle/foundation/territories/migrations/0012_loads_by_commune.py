"""A load may be one commune's. The table is copied, because its primary key changes."""

from django.db import migrations, models

COLUMNS = "dataset, status, upload, message, updated_at"


class Migration(migrations.Migration):
    dependencies = [("territories", "0011_profiles_and_departures")]

    operations = [
        migrations.CreateModel(
            name="NewLoad",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("dataset", models.CharField(choices=[('borders', 'Commune borders'), ('risks', 'Known risks'), ('disasters', 'Recognised disasters'), ('services', 'Town hall and emergency services'), ('schools', 'Schools'), ('addresses', 'Addresses'), ('floods', 'Flood zones'), ('places', 'Nurseries, care homes, halls and networks'), ('streets', 'Street map')], max_length=9)),
                ("status", models.CharField(choices=[('queued', 'waiting to start'), ('running', 'loading'), ('done', 'loaded'), ('empty', 'nothing found'), ('failed', 'loading failed')], max_length=7)),
                ("upload", models.CharField(blank=True, max_length=80)),
                ("message", models.CharField(blank=True, max_length=500)),
                ("updated_at", models.DateTimeField()),
            ],
            options={"ordering": ["dataset", "id"]},
        ),
        migrations.RunSQL(
            f"INSERT INTO territories_newload ({COLUMNS}) SELECT {COLUMNS} FROM territories_datasetload",
            migrations.RunSQL.noop,
        ),
        migrations.DeleteModel("DatasetLoad"),
        migrations.RenameModel("NewLoad", "DatasetLoad"),
        migrations.AddField(
            "datasetload",
            "commune",
            models.ForeignKey("territories.territory", models.CASCADE, null=True, blank=True, related_name="+"),
        ),
        migrations.AddConstraint(
            "datasetload", models.UniqueConstraint(fields=["commune", "dataset"], name="commune_load_once")
        ),
        migrations.AddConstraint(
            "datasetload",
            models.UniqueConstraint(fields=["dataset"], condition=models.Q(commune=None), name="site_load_once"),
        ),
    ]
