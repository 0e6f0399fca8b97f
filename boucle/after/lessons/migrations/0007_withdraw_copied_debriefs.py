from django.db import migrations


def withdraw(apps, schema_editor):
    """Withdraw the public debriefs that were prefilled from situation reports, and so may quote residents."""
    reports = apps.get_model("watch", "SituationReport").objects.exclude(signed_at=None)
    for debrief in apps.get_model("plans", "Debrief").objects.filter(is_open=True):
        texts = reports.filter(room=debrief.activation.situation_id).values_list("sentences", flat=True)
        lines = (line.strip() for each in texts for line in each.get("changed", {}).get("text", "").splitlines())
        if any(line and line in debrief.happened for line in lines):
            debrief.is_open = False
            debrief.save(update_fields=["is_open"])


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0006_silent_titles"),
        ("plans", "0015_interview"),
        ("watch", "0021_remarks_centre_and_periods"),
    ]

    operations = [migrations.RunPython(withdraw, migrations.RunPython.noop)]
