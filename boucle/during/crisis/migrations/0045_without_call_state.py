from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("watch", "0044_calls_on_cases")]
    operations = [
        migrations.RemoveField("alertcall", name) for name in ("unanswered", "called_at", "called_by", "is_reached")
    ]
