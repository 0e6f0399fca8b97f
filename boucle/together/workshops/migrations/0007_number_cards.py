from collections import Counter

from django.db import migrations


def number_cards(apps, schema_editor):
    Card, CardCounter = apps.get_model("workshops", "Card"), apps.get_model("workshops", "CardCounter")
    last, cards = Counter(), []
    for pk, workshop in Card.objects.order_by("pk").values_list("pk", "step__workshop"):
        last[workshop] += 1
        cards.append(Card(pk=pk, number=last[workshop]))
    Card.objects.bulk_update(cards, ["number"], batch_size=200)
    for workshop, number in last.items():
        CardCounter.objects.update_or_create(workshop_id=workshop, defaults={"last": number})


class Migration(migrations.Migration):
    dependencies = [("workshops", "0006_decisions")]

    operations = [migrations.RunPython(number_cards, migrations.RunPython.noop)]
