"""Delete the tables that cases replace."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("watch", "0040_move_cases")]
    operations = [
        migrations.AlterField(
            model_name='transfer',
            name='party',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='transfers', to='cases.case'),
        ),
        migrations.DeleteModel(name="StatusUpdate"),
        migrations.DeleteModel(name="Party"),
        migrations.RenameModel(old_name="PartyAccess", new_name="CaseAccess"),
        migrations.RenameField(model_name="caseaccess", old_name="party_ids", new_name="case_ids"),
        migrations.AlterField(
            model_name="caseaccess",
            name="situation",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE, related_name="case_accesses", to="situations.situation"
            ),
        ),
    ]
