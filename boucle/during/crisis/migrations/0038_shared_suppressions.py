from django.db import migrations


class Migration(migrations.Migration):
    """The table stays, as `personal_data.Suppression`."""

    dependencies = [("watch", "0037_town_records"), ("personal_data", "0003_suppression")]

    operations = [migrations.SeparateDatabaseAndState(state_operations=[migrations.DeleteModel(name="Unsubscription")])]
