"""A section lists the town's records instead of owning them."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('plans', '0022_risks_of_several_plans'),
        ('watch', '0037_town_records'),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.DeleteModel(
                    name='PersonPhoneKey',
                ),
                migrations.DeleteModel(
                    name='Risk',
                ),
                migrations.DeleteModel(
                    name='Stake',
                ),
                migrations.DeleteModel(
                    name='Person',
                ),
                migrations.DeleteModel(
                    name='Means',
                ),
                migrations.DeleteModel(
                    name='Refuge',
                ),
                migrations.DeleteModel(
                    name='Reserve',
                ),
            ],
        ),
        migrations.AddField(
            model_name='section',
            name='risks',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.risk'),
        ),
        migrations.AddField(
            model_name='section',
            name='stakes',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.stake'),
        ),
        migrations.AddField(
            model_name='section',
            name='persons',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.person'),
        ),
        migrations.AddField(
            model_name='section',
            name='means',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.means'),
        ),
        migrations.AddField(
            model_name='section',
            name='refuges',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.refuge'),
        ),
        migrations.AddField(
            model_name='section',
            name='reserves',
            field=models.ManyToManyField(blank=True, related_name='sections', related_query_name='section', to='town.reserve'),
        ),
    ]
