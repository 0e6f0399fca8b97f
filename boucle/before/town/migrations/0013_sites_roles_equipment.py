from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("town", "0012_prevention_plans"),
        ("plans", "0032_declared_joins"),
        ("watch", "0057_confined_shelters"),
        ("dominos", "0006_power_cut_reads_records"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Stake", "Site"),
                migrations.RenameModel("Person", "Role"),
                migrations.RenameModel("Means", "Equipment"),
            ]
        )
    ]
