"""A listing belongs to each crisis that it served. Those kept in use at a closing go back into its figures."""

from django.db import migrations, models


def link_kept_listings(apps, schema_editor):
    contributions = apps.get_model("lifecycle", "Contribution").objects
    for situation in apps.get_model("situations", "Situation").objects.exclude(closed_at=None):
        is_kept = models.Q(uid__in=situation.archive_rows.values("uid"))
        is_kept |= models.Q(pk__in=situation.report.get("kept_fiches", []))
        # One that still awaited a decision has no archive row: it was proposed meanwhile, in a theme that was kept.
        themes = situation.report.get("kept_themes", [])
        is_kept |= models.Q(
            models.Q(theme__in=themes) | models.Q(theme__parent__in=themes),
            kind="initiative",
            origin="form",
            territory__outward__outside=situation.territory_id,
            created_at__range=(situation.activated_at, situation.closed_at),
        )
        kept = contributions.filter(is_kept, situation=None).values_list("pk", flat=True)
        situation.former_contributions.add(*set(kept))


class Migration(migrations.Migration):
    dependencies = [
        ("lifecycle", "0012_stored_addresses"),
        ("situations", "0007_keeps_authors"),
    ]

    operations = [
        migrations.AddField(
            model_name="contribution",
            name="former_situations",
            field=models.ManyToManyField(blank=True, related_name="former_contributions", to="situations.situation"),
        ),
        migrations.AddField(
            model_name="contribution",
            name="review_asked_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.RunPython(link_kept_listings, migrations.RunPython.noop),
    ]
