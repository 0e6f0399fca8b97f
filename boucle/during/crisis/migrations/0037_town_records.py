"""Shelters and resources refer to the town's records."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('town', '0001_initial'),
        ('watch', '0036_declaration'),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name='resource',
                    name='means',
                    field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='town.means'),
                ),
                migrations.AlterField(
                    model_name='resource',
                    name='reserve',
                    field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='town.reserve'),
                ),
                migrations.AlterField(
                    model_name='shelter',
                    name='refuge',
                    field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='town.refuge'),
                ),
            ],
        ),
    ]
