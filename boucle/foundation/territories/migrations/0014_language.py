"""A territory can choose its language."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('territories', '0013_prevention_plans'),
    ]

    operations = [
        migrations.AddField(
            model_name='territory',
            name='language',
            field=models.CharField(blank=True, db_default='', default='', max_length=2),
        ),
    ]
