from django.db import migrations, models
from django.db.models.functions import Coalesce


class Migration(migrations.Migration):
    dependencies = [("sms", "0003_webhook_error")]

    operations = [
        migrations.AddIndex(
            model_name="outgoingsms",
            index=models.Index(
                Coalesce("territory", 0, output_field=models.BigIntegerField()),
                models.F("id"),
                condition=models.Q(next_at__isnull=False),
                name="sms_turns",
            ),
        ),
        migrations.AddIndex(
            model_name="outgoingsms",
            index=models.Index(fields=["expires_at"], condition=models.Q(status="queued"), name="sms_expiry"),
        ),
        migrations.AddIndex(
            model_name="outgoingsms",
            index=models.Index(fields=["batch", "number"], condition=models.Q(status="failed"), name="sms_failed"),
        ),
    ]
