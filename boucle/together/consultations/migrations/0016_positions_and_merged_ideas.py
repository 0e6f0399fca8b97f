from django.db import migrations, models


def keep_published_totals(apps, schema_editor):
    surveys = apps.get_model("consultations", "Survey").objects.using(schema_editor.connection.alias)
    surveys.exclude(published_at=None).update(counts_uncoded=False)


class Migration(migrations.Migration):
    dependencies = [("consultations", "0015_standard_field_names")]

    operations = [
        migrations.AddField(
            "idea",
            "merged_into",
            models.ForeignKey("consultations.idea", models.SET_NULL, null=True, blank=True, related_name="duplicates"),
        ),
        migrations.AddField("interview", "has_nothing_to_code", models.BooleanField(default=False)),
        migrations.AddField("passage", "start", models.PositiveIntegerField(null=True, blank=True)),
        migrations.AddField("survey", "counts_uncoded", models.BooleanField(default=True)),
        migrations.RunPython(keep_published_totals, migrations.RunPython.noop),
    ]
