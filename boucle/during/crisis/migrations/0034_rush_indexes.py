import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('lifecycle', '0011_standard_field_names'),
        ('tasks', '0007_standard_field_names'),
        ('watch', '0033_log_danger_index'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AlterField(
            model_name='message',
            name='copies',
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='watch.message'),
        ),
        migrations.AlterField(
            model_name='signal',
            name='merged_into',
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='merged', to='watch.signal'),
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(condition=models.Q(('copies__isnull', False)), fields=['copies'], name='message_copy'),
        ),
        migrations.AddIndex(
            model_name='signal',
            index=models.Index(condition=models.Q(('merged_into__isnull', False)), fields=['merged_into'], name='signal_merged'),
        ),
    ]
