"""In rooms that are still open, messages that nobody has acted on become unread."""

from django.db import migrations
from django.db.models import F


def fill(apps, schema_editor):
    alias = schema_editor.connection.alias
    running = apps.get_model("watch", "Signal").objects.using(alias).filter(room__situation__closed_at=None)
    running.update(attention_at=F("last_at"))
    untouched = running.filter(is_sorted=False, rung="reported", ended_at=None, merged_into=None)
    untouched.update(unread_since=F("first_at"))
    apps.get_model("watch", "Message").objects.using(alias).filter(signal__in=untouched).update(is_unread=True)


class Migration(migrations.Migration):
    dependencies = [("watch", "0007_unread_and_escalation")]
    operations = [migrations.RunPython(fill, migrations.RunPython.noop)]
