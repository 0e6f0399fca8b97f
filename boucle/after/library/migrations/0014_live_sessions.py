from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('library', '0013_notebook_presets'),
    ]

    operations = [
        migrations.AddField(
            model_name='draft',
            name='is_live',
            field=models.BooleanField(default=False),
        ),
    ]
