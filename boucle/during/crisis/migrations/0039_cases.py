"""Stays, alert calls and messages refer to a case."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("cases", "0001_initial"), ("watch", "0038_shared_suppressions")]
    operations = [
        migrations.AddField(
            model_name='alertcall',
            name='case',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='alert_calls', to='cases.case'),
        ),
        migrations.AddField(
            model_name='household',
            name='case',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='stays', to='cases.case'),
        ),
        migrations.AddField(
            model_name='message',
            name='case',
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='messages', to='cases.case'),
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(condition=models.Q(('case__isnull', False)), fields=['case'], name='message_case'),
        ),
    ]
