import django.db.models.deletion
from django.db import migrations, models


def separate(apps, schema_editor):
    """Turn corrected reserves into answers, and each copy that somebody edited or published into a plain inventory."""
    dependencies = apps.get_model("dominos", "Dependency").objects.select_related("service", "supplier")
    for test in apps.get_model("dominos", "PowerCut").objects.exclude(inventory=None):
        inventory = test.inventory
        rows = dependencies.filter(service__inventory=inventory)
        needs = {f"{row.service.code} {row.supplier.code}": [row.low, row.likely, row.high] for row in rows}
        written = {key: need["minutes"] for key, need in test.written.pop("needs", {}).items()}
        for key in sorted(needs.keys() & written.keys()):
            if needs[key] != written[key]:
                correct_answer(test.answers, *key.split(), needs[key][1])
        if is_kept(inventory, test.written.pop("services", {})) or needs != written:
            test.inventory = None
            test.schedule = None
        test.written["key"] = inventory.slug
        test.save()


def correct_answer(answers, service, supplier, minutes):
    if supplier == "grid":
        answers[f"generator_{service}"] = f"{minutes / 60:g}"
    elif service == "water":
        answers.update(water="tower", water_reserve=minutes)


def is_kept(inventory, written):
    services = {
        each.code: {name: getattr(each, name) for name in written.get(each.code, ())}
        for each in inventory.services.all()
    }
    return (
        inventory.opened_at
        or inventory.introduction
        or services != written
        or inventory.services.exclude(tranche="").exists()
        or inventory.measures.exists()
        or len(inventory.schedules.values("cuts")) > 1
    )


class Migration(migrations.Migration):
    dependencies = [("dominos", "0005_standard_field_names")]

    operations = [
        migrations.AlterField(
            model_name="powercut",
            name="inventory",
            field=models.OneToOneField(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="power_cut",
                to="dominos.inventory",
            ),
        ),
        migrations.RunPython(separate, migrations.RunPython.noop),
    ]
