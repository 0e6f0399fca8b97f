"""The dates that the end of an activation recorded by itself await a person's confirmation."""

from datetime import timedelta

from django.db import migrations


def unconfirm(apps, schema_editor):
    alias, day = schema_editor.connection.alias, timedelta(days=1)  # the date was that of the territory's time zone
    milestones = apps.get_model("plans", "Milestone").objects.using(alias).filter(type="exercised")
    activations = apps.get_model("plans", "Activation").objects.using(alias).exclude(scenario=None)
    for plan, name, start in activations.values_list("scenario__plan", "situation__name", "started_at"):
        days = (start.date() - day, start.date() + day)
        milestones.filter(plan=plan, note=name, on__range=days).update(is_confirmed=False)


class Migration(migrations.Migration):
    dependencies = [("plans", "0018_duties")]
    operations = [migrations.RunPython(unconfirm, migrations.RunPython.noop)]
