"""The column of the desk's question, now empty, records which stay replaced another."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("watch", "0042_one_question")]
    operations = [migrations.RenameField(model_name="household", old_name="similar_to", new_name="replaced_by")]
