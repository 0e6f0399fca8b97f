"""A town's plans may describe one official risk in two ways."""

from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('plans', '0021_standard_field_names'),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='risk',
            name='risk_once',
        ),
    ]
