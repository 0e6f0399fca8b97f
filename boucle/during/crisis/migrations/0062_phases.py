"""A log entry can record a Belgian crisis's change of phase."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('watch', '0061_facts_in_columns'),
    ]

    operations = [
        migrations.AddField(
            model_name='logentry',
            name='phase',
            field=models.CharField(blank=True, choices=[('communal', 'Communal phase'), ('provincial', 'Provincial phase'), ('federal', 'Federal phase'), ('lifted', 'Phase lifted')], max_length=10, null=True),
        ),
    ]
