"""Hazard zones pass from a plan to its town. A zone that two plans held is kept once."""

from django.db import migrations


def move_zones(apps, schema_editor):
    database = schema_editor.connection.alias
    zones = apps.get_model("town", "HazardZone").objects.using(database)
    for old in apps.get_model("plans", "HazardZone").objects.using(database).select_related("plan").order_by("pk"):
        fields = {"town_id": old.plan.territory_id, "name": old.name, "hazard": old.hazard}
        same = [each.pk for each in zones.filter(**fields) if each.geometry == old.geometry]
        if not same:
            zones.create(**fields, geometry=old.geometry, is_public=old.is_public)
        elif old.is_public:
            zones.filter(pk__in=same).update(is_public=True)


class Migration(migrations.Migration):
    dependencies = [("plans", "0026_adopted_copies"), ("town", "0005_public_data")]
    operations = [migrations.RunPython(move_zones), migrations.DeleteModel(name="HazardZone")]
