from django.db import migrations
from django.db.models import OuterRef, Subquery


def set_holders(apps, schema_editor):
    sites = apps.get_model("watch", "NeighbourSite").objects.filter(pk=OuterRef("neighbour"))
    apps.get_model("watch", "ResourceRequest").objects.update(territory=Subquery(sites.values("territory")))


class Migration(migrations.Migration):
    """Apart from the changes of schema, which PostgreSQL refuses after an update in the same transaction."""

    dependencies = [("watch", "0051_requests_within_a_group")]

    operations = [migrations.RunPython(set_holders, migrations.RunPython.noop)]
