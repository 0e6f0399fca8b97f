import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('dominos', '0003_closed_by_nature'),
        ('plans', '0019_unconfirmed_exercises'),
    ]

    operations = [
        migrations.CreateModel(
            name='PowerCut',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('answers', models.JSONField(default=dict)),
                ('written', models.JSONField(default=dict)),
                ('inventory', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='power_cut', to='dominos.inventory')),
                ('plan', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.plan')),
                ('schedule', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='dominos.schedule')),
                ('section', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='plans.section')),
            ],
            options={
                'ordering': ['id'],
            },
        ),
    ]
