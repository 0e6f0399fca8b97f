from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("exchange", "0008_safety_data")]
    operations = [migrations.AlterField(model_name="need", name="due_at", field=models.DateTimeField())]
