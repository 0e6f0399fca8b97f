"""Put a member's "lives outside" in its column, and have house numbers read again that may not be certain."""

from django.db import migrations

NOTES = ("The address is outside the zone.", "L’adresse est hors de la zone.")
HOMES = ("watch.AlertSubscriber", "lifecycle.Contact", "town.Site")
OUTDATED = -1


def store_decisions(apps, schema_editor):
    alias = schema_editor.connection.alias
    cases = apps.get_model("cases", "Case").objects.using(alias)
    updates = apps.get_model("cases", "StatusUpdate").objects.using(alias)
    zones = apps.get_model("watch", "Zone").objects.using(alias).filter(kind="evacuated")
    decisions = updates.filter(note__in=NOTES, case__instruction="", case__situation__closed_at=None)
    for case_id, at in decisions.order_by("at").values_list("case", "at"):
        keys = [uid.hex for uid in zones.filter(created_at__lte=at).values_list("uid", flat=True)]
        (cases.filter(pk=case_id) | cases.filter(merged_into=case_id)).update(outside_of=keys)


def mark_numbers(apps, schema_editor):
    """A number that starts its address touches no other word. One that a person confirmed is certain."""
    for label in HOMES:
        model = apps.get_model(label)
        column = "street" if label == "lifecycle.Contact" else "address"
        rows = model.objects.using(schema_editor.connection.alias).filter(address_parts__has_key="number")
        doubtful = rows.exclude(address_parts__has_key="is_confirmed").exclude(**{f"{column}__regex": r"^[0-9]"})
        marked = list(doubtful.only("address_parts"))
        for row in marked:
            row.address_parts["checksum"] = OUTDATED
        rows.bulk_update(marked, ["address_parts"], batch_size=500)


class Migration(migrations.Migration):
    dependencies = [
        ("watch", "0059_one_instruction"),
        ("cases", "0010_one_instruction"),
        ("lifecycle", "0012_stored_addresses"),
        ("town", "0014_one_list_of_hazards"),
    ]

    operations = [
        migrations.RunPython(store_decisions, migrations.RunPython.noop),
        migrations.RunPython(mark_numbers, migrations.RunPython.noop),
    ]
