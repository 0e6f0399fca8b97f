"""Flag opening hours whose spans may be wrong (overnight rules, appointments, "first Monday of the month").

The worker's periodic task "open spans" then recomputes them."""

from typing import Any

from django.db import migrations
from django.db.models import Q


def flag_hours(apps: Any, schema_editor: Any) -> None:
    affected = Q(hours__contains=";") | Q(hours__contains='"') | Q(hours__contains="[")
    apps.get_model("initiatives", "Initiative").objects.filter(affected).update(has_varying_hours=True)


class Migration(migrations.Migration):
    dependencies = [("initiatives", "0002_hours_photos_claims")]

    operations = [migrations.RunPython(flag_hours, migrations.RunPython.noop)]
