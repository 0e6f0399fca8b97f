"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("initiatives", "0004_urgent_reports"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Waiting", "PendingProposal"),
                migrations.AlterModelTable("PendingProposal", "initiatives_waiting"),
            ],
        ),
    ]
