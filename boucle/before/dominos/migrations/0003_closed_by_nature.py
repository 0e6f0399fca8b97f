"""What the database closes from here on is closed in what is there already: nothing of it is lost."""

from django.apps.registry import Apps
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.models import F, Q

OF_HOMES = Q(kind__in=("homes", "devices")) | Q(kind="other", vulnerability__in=("devices", "isolated"))
IS_GROUP = Q(people__gte=10, lat__isnull=True)
OF_FEW = Q(
    vulnerability__in=("elderly", "patients", "disabled", "devices", "isolated"), people__gte=1, people__lt=10
) & ~Q(kind__in=("hospital", "care_home", "emergency", "school", "shop", "pharmacy"))
CLOSED_BY_NATURE = (OF_HOMES & ~IS_GROUP) | OF_FEW


def close(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    """What was computed with them in sight is computed again."""
    shown = apps.get_model("dominos", "Service").objects.filter(CLOSED_BY_NATURE, is_open=True)
    inventories = set(shown.order_by().values_list("inventory", flat=True))
    shown.update(is_open=False)
    apps.get_model("dominos", "Inventory").objects.filter(pk__in=inventories).update(revision=F("revision") + 1)


class Migration(migrations.Migration):
    dependencies = [("dominos", "0002_measures_at_an_hour")]

    operations = [
        migrations.RunPython(close, migrations.RunPython.noop),
        migrations.AddConstraint(
            model_name="service",
            constraint=models.CheckConstraint(
                condition=Q(is_open=False) | ~CLOSED_BY_NATURE,
                name="service_closed_by_nature",
                violation_error_message=(
                    "Homes, devices and a few vulnerable people are never shown to the public: make this service confidential, or group at least ten people, with no precise location."
                ),
            ),
        ),
    ]
