"""The tables of six lists pass from plans to the town. They keep their names and ids."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('lifecycle', '0011_standard_field_names'),
        ('plans', '0022_risks_of_several_plans'),
        ('territories', '0008_territory_tools'),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.CreateModel(
                    name='Risk',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('is_open', models.BooleanField(default=True)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('hazard', models.CharField(choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], default='other', max_length=10)),
                        ('code', models.CharField(blank=True, max_length=20)),
                        ('label', models.CharField(max_length=160)),
                        ('consequence', models.CharField(blank=True, max_length=500)),
                        ('territory', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='territories.territory')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                    ],
                    options={
                        'ordering': ['position', 'id'],
                        'constraints': [models.CheckConstraint(condition=models.Q(('hazard__in', ['shedding', 'flood', 'storm', 'coast', 'cyclone', 'snow', 'heat', 'drought', 'fire', 'ground', 'quake', 'avalanche', 'industry', 'transport', 'nuclear', 'dam', 'health', 'cyber', 'other'])), name='risk_hazard_known', violation_error_message='Select a hazard from the list.')],
                        'db_table': 'plans_risk',
                    },
                ),
                migrations.CreateModel(
                    name='Stake',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('is_open', models.BooleanField(default=True)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('variety', models.CharField(choices=[('hospital', 'hospital, clinic'), ('care', 'care home'), ('school', 'school, nursery'), ('crowd', 'public-access building'), ('network', 'network site'), ('industry', 'industrial site'), ('farm', 'farm, milking'), ('heritage', 'heritage'), ('camp', 'campsite, travellers’ site'), ('priority', 'priority site for electricity'), ('vulnerable', 'vulnerable people at home')], max_length=10)),
                        ('name', models.CharField(max_length=160)),
                        ('address', models.CharField(blank=True, max_length=200)),
                        ('lat', models.FloatField(blank=True, null=True)),
                        ('lon', models.FloatField(blank=True, null=True)),
                        ('people', models.PositiveIntegerField(blank=True, null=True)),
                        ('need', models.CharField(blank=True, max_length=500)),
                        ('contact', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                    ],
                    options={
                        'ordering': ['position', 'id'],
                        'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('variety__in', ('priority', 'vulnerable')), _negated=True), ('is_open', False), _connector='OR'), name='stake_closed_by_law', violation_error_message='Priority sites and vulnerable people are never shown to the public.'), models.CheckConstraint(condition=models.Q(('variety__in', ['hospital', 'care', 'school', 'crowd', 'network', 'industry', 'farm', 'heritage', 'camp', 'priority', 'vulnerable'])), name='stake_variety_known', violation_error_message='Select an asset type from the list.'), models.CheckConstraint(condition=models.Q(models.Q(('lat__isnull', True), ('lon__isnull', True)), models.Q(('lat__isnull', False), ('lat__range', (-90, 90)), ('lon__isnull', False), ('lon__range', (-180, 180))), _connector='OR'), name='stake_point_whole', violation_error_message='A point needs a latitude and a longitude, in degrees.')],
                        'db_table': 'plans_stake',
                    },
                ),
                migrations.CreateModel(
                    name='Person',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('is_open', models.BooleanField(default=False)),
                        ('function', models.CharField(max_length=120)),
                        ('organisation', models.CharField(blank=True, max_length=120)),
                        ('discipline', models.CharField(blank=True, choices=[('d1', 'D1 rescue'), ('d2', 'D2 medical and psychosocial help'), ('d3', 'D3 police'), ('d4', 'D4 logistics'), ('d5', 'D5 information'), ('command', 'command and coordination')], max_length=7)),
                        ('rank', models.PositiveSmallIntegerField(blank=True, null=True)),
                        ('public_phone', models.CharField(blank=True, max_length=30)),
                        ('contact', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact')),
                        ('stands_in_for', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='deputies', to='town.person')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                        ('on_call', models.TextField(blank=True, default='', max_length=4000)),
                    ],
                    options={
                        'ordering': [models.OrderBy(models.F('rank'), nulls_last=True), 'position', 'id'],
                        'constraints': [models.CheckConstraint(condition=models.Q(('is_open', False)), name='person_never_open', violation_error_message='The directory is for the crisis staff: it is never shown to the public.'), models.CheckConstraint(condition=models.Q(('stands_in_for__isnull', True), models.Q(('stands_in_for', models.F('id')), _negated=True), _connector='OR'), name='person_stands_in_for_another', violation_error_message='Nobody stands in for themselves.')],
                        'db_table': 'plans_person',
                    },
                ),
                migrations.CreateModel(
                    name='PersonPhoneKey',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('key', models.CharField(db_index=True, max_length=6)),
                        ('person', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='phone_keys', to='town.person')),
                    ],
                    options={
                        'ordering': ['pk'],
                        'db_table': 'plans_personphonekey',
                    },
                ),
                migrations.CreateModel(
                    name='Means',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('is_open', models.BooleanField(default=True)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('variety', models.CharField(choices=[('transport', 'transport'), ('lodging', 'accommodation'), ('supply', 'meals and supplies'), ('energy', 'electricity, heat'), ('water', 'water'), ('machine', 'machinery and tools'), ('sign', 'signs and barriers'), ('radio', 'communication'), ('care', 'first aid'), ('people', 'people'), ('other', 'other')], max_length=9)),
                        ('name', models.CharField(max_length=160)),
                        ('quantity', models.PositiveIntegerField(blank=True, default=1, null=True)),
                        ('ownership', models.CharField(choices=[('own', 'municipal resources'), ('private', 'private, by agreement'), ('pooled', 'pooled with neighbours')], default='own', max_length=7)),
                        ('holder', models.CharField(blank=True, max_length=120)),
                        ('place', models.CharField(blank=True, max_length=200)),
                        ('lat', models.FloatField(blank=True, null=True)),
                        ('lon', models.FloatField(blank=True, null=True)),
                        ('minutes', models.PositiveIntegerField(blank=True, null=True)),
                        ('contact', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                    ],
                    options={
                        'ordering': ['position', 'id'],
                        'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('ownership', 'private'), _negated=True), ('is_open', False), _connector='OR'), name='means_private_closed', violation_error_message='Private resources are never shown to the public.'), models.CheckConstraint(condition=models.Q(('quantity__gte', 1)), name='means_at_least_one', violation_error_message='The quantity must be at least 1.'), models.CheckConstraint(condition=models.Q(models.Q(('lat__isnull', True), ('lon__isnull', True)), models.Q(('lat__isnull', False), ('lat__range', (-90, 90)), ('lon__isnull', False), ('lon__range', (-180, 180))), _connector='OR'), name='means_point_whole', violation_error_message='A point needs a latitude and a longitude, in degrees.'), models.CheckConstraint(condition=models.Q(('ownership__in', ['own', 'private', 'pooled']), ('variety__in', ['transport', 'lodging', 'supply', 'energy', 'water', 'machine', 'sign', 'radio', 'care', 'people', 'other'])), name='means_words_known', violation_error_message='Select a resource type and its owner from the lists.')],
                        'db_table': 'plans_means',
                    },
                ),
                migrations.CreateModel(
                    name='Refuge',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('is_open', models.BooleanField(default=True)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('name', models.CharField(max_length=160)),
                        ('address', models.CharField(blank=True, max_length=200)),
                        ('lat', models.FloatField(blank=True, null=True)),
                        ('lon', models.FloatField(blank=True, null=True)),
                        ('seats', models.PositiveIntegerField(blank=True, null=True)),
                        ('beds', models.PositiveIntegerField(blank=True, null=True)),
                        ('hours_without_power', models.FloatField(blank=True, null=True)),
                        ('access', models.CharField(blank=True, max_length=500)),
                        ('contact', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                    ],
                    options={
                        'ordering': ['position', 'id'],
                        'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('lat__isnull', True), ('lon__isnull', True)), models.Q(('lat__isnull', False), ('lat__range', (-90, 90)), ('lon__isnull', False), ('lon__range', (-180, 180))), _connector='OR'), name='refuge_point_whole', violation_error_message='A point needs a latitude and a longitude, in degrees.')],
                        'db_table': 'plans_refuge',
                    },
                ),
                migrations.CreateModel(
                    name='Reserve',
                    fields=[
                        ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                        ('position', models.PositiveSmallIntegerField(default=1)),
                        ('is_open', models.BooleanField(default=True)),
                        ('source', models.CharField(blank=True, max_length=200)),
                        ('checked_on', models.DateField(blank=True, null=True)),
                        ('version', models.PositiveIntegerField(default=1)),
                        ('form_key', models.UUIDField(blank=True, editable=False, null=True, unique=True)),
                        ('name', models.CharField(max_length=160)),
                        ('people', models.PositiveIntegerField(blank=True, null=True)),
                        ('skills', models.CharField(blank=True, max_length=300)),
                        ('meeting_point', models.CharField(blank=True, max_length=200)),
                        ('minutes', models.PositiveIntegerField(blank=True, null=True)),
                        ('contact', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='lifecycle.contact')),
                        ('former_section', models.ForeignKey(db_column='section_id', on_delete=django.db.models.deletion.CASCADE, related_name='+', to='plans.section')),
                    ],
                    options={
                        'ordering': ['position', 'id'],
                        'db_table': 'plans_reserve',
                    },
                ),
            ],
        ),
    ]
