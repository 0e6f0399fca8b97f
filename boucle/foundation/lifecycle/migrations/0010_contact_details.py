from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lifecycle", "0009_call_out")]

    operations = [
        migrations.AddIndex(
            model_name="contact", index=models.Index(fields=["street", "email", "phone"], name="contact_details")
        ),
    ]
