from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("recovery", "0005_no_copies")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterModelTable("file", "recovery_file"),
                migrations.RenameModel("File", "VictimFile"),
            ]
        )
    ]
