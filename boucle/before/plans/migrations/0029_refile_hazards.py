"""Give their own hazard to the risks and water cuts that were filed under another."""

from django.db import migrations

CODES = {
    "erosion": ("125", "126"),
    "clay": ("127",),
    "volcano": ("15",),
    "storm": ("17",),
    "radon": ("18",),
    "munitions": ("25",),
    "mine": ("31", "311", "312", "313", "314", "315", "316", "317", "32", "321", "322", "33", "34"),
}
WATER_CUT = "Coupure d’eau potable"


def refile(apps, schema_editor):
    def select(model):
        return apps.get_model(model).objects.using(schema_editor.connection.alias)

    # A row of the model plan may carry the code of the only official risk that was filed under its hazard.
    risks = select("town.Risk").exclude(label__in=("Inondation", "Mouvement de terrain"))
    for hazard, codes in CODES.items():
        select("territories.KnownRisk").filter(code__in=codes).update(hazard=hazard)
        risks.filter(code__in=codes, hazard__in=("other", "ground", "flood")).update(hazard=hazard)
    risks.filter(hazard="other", label__icontains="radon").update(hazard="radon")
    for model, title in (("plans.Scenario", "name"), ("plans.Section", "contribution__title")):
        select(model).filter(hazard="drought", **{f"{title}__icontains": "eau potable"}).update(hazard="water")
    select("plans.Message").filter(title=WATER_CUT, hazard__in=("", "drought")).update(hazard="water")


class Migration(migrations.Migration):
    dependencies = [
        ("plans", "0028_more_hazards"),
        ("territories", "0009_public_data"),
        ("town", "0006_more_hazards"),
    ]

    operations = [migrations.RunPython(refile, migrations.RunPython.noop)]
