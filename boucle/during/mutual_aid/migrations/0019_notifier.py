from typing import Any

import django.db.models.deletion
from django.db import migrations, models


def link_sms(apps: Any, schema_editor: Any) -> None:
    """An SMS used to leave through the email queue. A yes or no must still find the question that it answers."""
    notifications = apps.get_model("exchange", "Notification").objects.using(schema_editor.connection.alias)
    messages = apps.get_model("sms", "OutgoingSms").objects.using(schema_editor.connection.alias)
    for pk, batch in messages.filter(batch__startswith="email:", sent_at__isnull=False).values_list("pk", "batch"):
        notifications.filter(letter=batch.removeprefix("email:").partition("/")[0]).update(sms=pk)
    # PostgreSQL cannot index the new column while checks are deferred.
    schema_editor.connection.check_constraints(table_names=[notifications.model._meta.db_table])


class Migration(migrations.Migration):

    dependencies = [
        ('exchange', '0018_urgent_after'),
        ('sms', '0002_gateway_errors'),
    ]

    operations = [
        migrations.AddField(
            model_name='notification',
            name='sms',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='sms.outgoingsms'),
        ),
        migrations.AddField(
            model_name='notification',
            name='was_texted',
            field=models.BooleanField(default=False),
        ),
        migrations.RunPython(link_sms, migrations.RunPython.noop),
    ]
