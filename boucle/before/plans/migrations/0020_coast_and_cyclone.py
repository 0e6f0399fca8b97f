from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('lifecycle', '0010_contact_details'),
        ('plans', '0019_unconfirmed_exercises'),
        ('territories', '0006_dataset_loads'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='risk',
            name='risk_hazard_known',
        ),
        migrations.RemoveConstraint(
            model_name='section',
            name='section_words_known',
        ),
        migrations.AlterField(
            model_name='hazardzone',
            name='hazard',
            field=models.CharField(choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], max_length=10),
        ),
        migrations.AlterField(
            model_name='message',
            name='hazard',
            field=models.CharField(blank=True, choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], max_length=10),
        ),
        migrations.AlterField(
            model_name='risk',
            name='hazard',
            field=models.CharField(choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], default='other', max_length=10),
        ),
        migrations.AlterField(
            model_name='scenario',
            name='hazard',
            field=models.CharField(blank=True, choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], max_length=10),
        ),
        migrations.AlterField(
            model_name='section',
            name='hazard',
            field=models.CharField(blank=True, choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], max_length=10),
        ),
        migrations.AddConstraint(
            model_name='risk',
            constraint=models.CheckConstraint(condition=models.Q(('hazard__in', ['shedding', 'flood', 'storm', 'coast', 'cyclone', 'snow', 'heat', 'drought', 'fire', 'ground', 'quake', 'avalanche', 'industry', 'transport', 'nuclear', 'dam', 'health', 'cyber', 'other'])), name='risk_hazard_known', violation_error_message='Select a hazard from the list.'),
        ),
        migrations.AddConstraint(
            model_name='section',
            constraint=models.CheckConstraint(condition=models.Q(('content__in', ['text', 'risks', 'stakes', 'directory', 'means', 'refuges', 'cards', 'messages', 'reserve', 'return']), ('phase__in', ['', 'before', 'during', 'after']), ('hazard__in', ['', 'shedding', 'flood', 'storm', 'coast', 'cyclone', 'snow', 'heat', 'drought', 'fire', 'ground', 'quake', 'avalanche', 'industry', 'transport', 'nuclear', 'dam', 'health', 'cyber', 'other']), ('discipline__in', ['', 'd1', 'd2', 'd3', 'd4', 'd5', 'command'])), name='section_words_known', violation_error_message='A section uses the phases, hazards, roles and contents of the list.'),
        ),
    ]
