from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('exchange', '0020_standard_field_names'),
        ('lifecycle', '0011_standard_field_names'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddIndex(
            model_name='need',
            index=models.Index(condition=models.Q(('urgent_since__isnull', False)), fields=['stage', 'urgent_since'], name='need_urgent'),
        ),
        migrations.AddIndex(
            model_name='need',
            index=models.Index(condition=models.Q(('urgent_since__isnull', False)), fields=['urgent_since'], name='need_latest_urgent'),
        ),
    ]
