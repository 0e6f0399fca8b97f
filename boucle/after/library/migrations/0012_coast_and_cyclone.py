from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('library', '0011_rename_models'),
        ('lifecycle', '0010_contact_details'),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='article',
            name='sheet_words_known',
        ),
        migrations.AlterField(
            model_name='article',
            name='hazard',
            field=models.CharField(blank=True, choices=[('shedding', 'load shedding, power cut'), ('flood', 'flood'), ('storm', 'storm'), ('coast', 'coastal flooding'), ('cyclone', 'tropical cyclone'), ('snow', 'snow and ice'), ('heat', 'heat wave'), ('drought', 'drought, water shortage'), ('fire', 'forest fire'), ('ground', 'ground movement'), ('quake', 'earthquake'), ('avalanche', 'avalanche'), ('industry', 'industrial accident'), ('transport', 'transport of dangerous goods'), ('nuclear', 'nuclear accident'), ('dam', 'dam failure'), ('health', 'health crisis'), ('cyber', 'cyberattack'), ('other', 'other')], max_length=10),
        ),
        migrations.AddConstraint(
            model_name='article',
            constraint=models.CheckConstraint(condition=models.Q(('variety__in', ['lead', 'fieldwork', 'reference', 'portrait', 'article', 'method', 'dataset', 'kit', 'session']), ('phase__in', ['', 'before', 'during', 'after']), ('hazard__in', ['', 'shedding', 'flood', 'storm', 'coast', 'cyclone', 'snow', 'heat', 'drought', 'fire', 'ground', 'quake', 'avalanche', 'industry', 'transport', 'nuclear', 'dam', 'health', 'cyber', 'other']), ('licence__in', ['etalab-2.0', 'CC-BY-4.0', 'CC-BY-SA-4.0', 'CC0-1.0', 'ODbL-1.0', 'NOASSERTION'])), name='sheet_words_known', violation_error_message='An article must use the library’s types, phases, hazards and licences.'),
        ),
    ]
