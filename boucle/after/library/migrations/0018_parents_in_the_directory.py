"""A parents' notebook keeps its tips, and the listings for families take the ages that its editors gave them."""

from django.db import migrations
from django.db.models import F, Q

AGE_BITS = {"0-2": 256, "3-5": 512, "6-11": 1024, "12-17": 2048}


def move_ages(apps, schema_editor):
    alias = schema_editor.connection.alias
    entries = apps.get_model("library", "Entry").objects.using(alias).filter(notebook__preset="parents", is_hidden=False)
    entries.filter(contribution__state__in=["proposed", "returned", "published"]).update(is_kept=True)
    # Ages would narrow any other listing, which is for everybody.
    themed = Q(contribution__theme__slug="enfants") | Q(contribution__theme__parent__slug="enfants")
    listings = apps.get_model("initiatives", "Initiative").objects.using(alias).filter(themed | Q(audiences__gt=0))
    for pk, ages in entries.filter(notebook__is_open=True).values_list("contribution", "ages"):
        bits = sum(bit for age, bit in AGE_BITS.items() if age in ages)
        listings.filter(pk=pk).update(audiences=F("audiences").bitor(bits))


class Migration(migrations.Migration):
    dependencies = [("library", "0017_enquiries_and_hidden_entries"), ("initiatives", "0007_standard_field_names")]
    operations = [migrations.RunPython(move_ages, migrations.RunPython.noop)]
