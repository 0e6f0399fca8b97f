from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('watch', '0029_list_known_people'),
    ]

    operations = [
        migrations.AddField(
            model_name='signal',
            name='ungrouped_since',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddIndex(
            model_name='signal',
            index=models.Index(condition=models.Q(('ungrouped_since__isnull', False)), fields=['ungrouped_since'], name='signal_ungrouped'),
        ),
    ]
