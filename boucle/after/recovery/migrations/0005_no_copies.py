from django.db import migrations, models

COPIES = ("address", "address_key", "address_parts", "lat", "lon", "street", "number")


class Migration(migrations.Migration):
    dependencies = [("recovery", "0004_files_of_cases")]

    operations = [
        migrations.RemoveField("file", "address_key"),
        migrations.RemoveConstraint("door", "survey_door_once"),
        migrations.AlterModelOptions("door", {"ordering": ["door__street", "door__number", "door__address"]}),
        *(migrations.RemoveField("door", name) for name in COPIES),
        migrations.AlterField("door", "door", models.ForeignKey("cases.case", models.CASCADE, related_name="visits")),
        migrations.AlterField("door", "recovery", models.ForeignKey("recovery.recovery", models.CASCADE, related_name="visits")),
        migrations.AlterField(
            "door", "team", models.ForeignKey("watch.team", models.SET_NULL, blank=True, null=True, related_name="visits")
        ),
        migrations.AlterModelTable("door", "recovery_door"),
        migrations.RenameModel("Door", "Visit"),
    ]
