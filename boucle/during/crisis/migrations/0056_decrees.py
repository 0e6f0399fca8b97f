from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("watch", "0055_stated_answers")]

    operations = [
        migrations.AlterModelTable(name="municipalorder", table="watch_municipalorder"),
        migrations.RenameModel(old_name="MunicipalOrder", new_name="Decree"),
    ]
