"""Records no longer belong to a section."""

import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('town', '0003_merge_duplicates'),
    ]

    operations = [
        migrations.RemoveField(
            model_name='risk',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='risk',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='risk',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
        migrations.RemoveField(
            model_name='stake',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='stake',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='stake',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
        migrations.RemoveField(
            model_name='person',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='person',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='person',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
        migrations.RemoveField(
            model_name='means',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='means',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='means',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
        migrations.RemoveField(
            model_name='refuge',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='refuge',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='refuge',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
        migrations.RemoveField(
            model_name='reserve',
            name='former_section',
        ),
        migrations.AlterField(
            model_name='reserve',
            name='town',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AlterField(
            model_name='reserve',
            name='added_on',
            field=models.DateField(default=django.utils.timezone.localdate),
        ),
    ]
