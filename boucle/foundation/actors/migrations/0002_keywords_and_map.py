import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('actors', '0001_initial'),
        ('lifecycle', '0010_contact_details'),
        ('territories', '0006_dataset_loads'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='meeting',
            name='about',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contribution'),
        ),
        migrations.CreateModel(
            name='Stakeholder',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=120)),
                ('role', models.CharField(choices=[('researcher', 'research'), ('practitioner', 'practice in the field'), ('authority', 'local authority'), ('state', 'government department'), ('rescue', 'rescue and health'), ('association', 'association'), ('company', 'company'), ('school', 'school, training'), ('resident', 'resident')], max_length=12)),
                ('is_person', models.BooleanField(default=False)),
                ('before', models.CharField(blank=True, max_length=300)),
                ('during', models.CharField(blank=True, max_length=300)),
                ('after', models.CharField(blank=True, max_length=300)),
                ('consent_note', models.CharField(blank=True, max_length=200)),
                ('updated_on', models.DateField()),
                ('consent_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('profile', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='actors.actor')),
                ('territory', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory')),
            ],
            options={
                'ordering': ['name', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Keyword',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('side', models.CharField(choices=[('knows', 'knows'), ('seeks', 'seeks'), ('offers', 'offers')], max_length=6)),
                ('key', models.BigIntegerField()),
                ('actor', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='keywords', to='actors.actor')),
            ],
            options={
                'ordering': ['id'],
                'indexes': [models.Index(fields=['key', 'side', 'actor'], name='keyword_key')],
                'constraints': [models.UniqueConstraint(fields=('actor', 'side', 'key'), name='keyword_once')],
            },
        ),
        migrations.CreateModel(
            name='Relation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('type', models.CharField(choices=[('works_with', 'works with'), ('alerts', 'alerts'), ('directs', 'directs'), ('supplies', 'provides resources to'), ('informs', 'provides data to')], max_length=10)),
                ('source', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='actors.stakeholder')),
                ('target', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='actors.stakeholder')),
            ],
            options={
                'ordering': ['id'],
                'constraints': [models.UniqueConstraint(fields=('source', 'target', 'type'), name='relation_once'), models.CheckConstraint(condition=models.Q(('source', models.F('target')), _negated=True), name='relation_between_two', violation_error_message='Select two different actors of this map.')],
            },
        ),
    ]
