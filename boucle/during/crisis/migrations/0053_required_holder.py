from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0052_holders_of_requests")]

    operations = [
        migrations.AlterField(
            model_name="resourcerequest",
            name="territory",
            field=models.ForeignKey(on_delete=models.PROTECT, related_name="+", to="territories.territory"),
        ),
    ]
