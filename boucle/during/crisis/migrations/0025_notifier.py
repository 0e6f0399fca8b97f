import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('sms', '0002_gateway_errors'),
        ('watch', '0024_replaced_subscribers'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='escalation',
            name='is_with_author',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='escalation',
            name='sms',
            field=models.ManyToManyField(related_name='+', to='sms.outgoingsms'),
        ),
        migrations.AddField(
            model_name='message',
            name='entered_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.CreateModel(
            name='Reply',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.TextField()),
                ('at', models.DateTimeField()),
                ('by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('message', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='replies', to='watch.message')),
                ('sms', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='sms.outgoingsms')),
            ],
            options={
                'ordering': ['id'],
            },
        ),
    ]
