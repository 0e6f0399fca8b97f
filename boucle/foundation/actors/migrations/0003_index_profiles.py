"""Have the worker index the keywords of existing profiles, and the speakers and synonyms that search now reads."""

from django.db import migrations
from django.db.models import Max
from django.utils import timezone


def queue_jobs(apps, schema_editor):
    alias = schema_editor.connection.alias
    transitions, Delivery = apps.get_model("lifecycle", "Transition").objects.using(alias), apps.get_model("lifecycle", "Delivery")
    for job, kinds in (("actor keywords", ["actor"]), ("index", ["actor", "sheet"])):
        latest = transitions.filter(contribution__kind__in=kinds).order_by().values("contribution").annotate(last=Max("pk"))
        rows = [Delivery(transition_id=each["last"], job=job, next_at=timezone.now()) for each in latest]
        Delivery.objects.using(alias).bulk_create(rows, batch_size=500, ignore_conflicts=True)


class Migration(migrations.Migration):
    dependencies = [("actors", "0002_keywords_and_map")]
    operations = [migrations.RunPython(queue_jobs, migrations.RunPython.noop)]
