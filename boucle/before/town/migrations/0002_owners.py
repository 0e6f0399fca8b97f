"""Records get an owner, and a contact may hold several."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('plans', '0023_listed_records'),
        ('town', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='risk',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='risk',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='risk',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='risk',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='stake',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='stake',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='stake',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='stake',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AlterField(
            model_name='stake',
            name='contact',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact'),
        ),
        migrations.AddField(
            model_name='person',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='person',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='person',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='person',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AlterField(
            model_name='person',
            name='contact',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact'),
        ),
        migrations.AddField(
            model_name='means',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='means',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='means',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='means',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AlterField(
            model_name='means',
            name='contact',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact'),
        ),
        migrations.AddField(
            model_name='refuge',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='refuge',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='refuge',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='refuge',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AlterField(
            model_name='refuge',
            name='contact',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact'),
        ),
        migrations.AddField(
            model_name='reserve',
            name='town',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory'),
        ),
        migrations.AddField(
            model_name='reserve',
            name='added_on',
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name='reserve',
            name='is_distinct',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='reserve',
            name='is_retired',
            field=models.BooleanField(default=False),
        ),
        migrations.AlterField(
            model_name='reserve',
            name='contact',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact'),
        ),
        migrations.CreateModel(
            name='Holder',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('town', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory')),
                ('contact', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='holder', to='lifecycle.contact')),
                ('added_on', models.DateField()),
                ('checked_on', models.DateField(blank=True, null=True)),
                ('asked_on', models.DateField(blank=True, null=True)),
                ('link_version', models.PositiveIntegerField(default=1)),
                ('has_left', models.BooleanField(default=False)),
                ('is_distinct', models.BooleanField(default=False)),
            ],
            options={
                'ordering': ['id'],
            },
        ),
        migrations.CreateModel(
            name='Register',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('town', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='territories.territory')),
                ('check_started_on', models.DateField(blank=True, null=True)),
                ('reminded_on', models.DateField(blank=True, null=True)),
            ],
            options={
                'ordering': ['id'],
            },
        ),
    ]
