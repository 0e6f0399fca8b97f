"""Mark the model's standing duties on stored action cards. A step that a town has reworded is left alone."""

from django.db import migrations

MARK = "en continu"
UNCHANGED = (
    "Signer les arrêtés et les réquisitions nécessaires",
    "Tenir la main courante : appels, décisions, heures",
    "Conserver les arrêtés, les bons de commande et les factures",
    "Faire valider chaque texte par le maire avant sa diffusion",
    "Faire valider chaque texte par le bourgmestre avant sa diffusion",
    "Suivre la presse et les réseaux sociaux, démentir les rumeurs",
    "Faire travailler les équipes par deux, hors des zones dangereuses",
    "Signaler les moyens qui manquent",
    "Enregistrer chaque personne prise en charge, à l’arrivée et au départ",
)
TITLES = {
    **{step: step for step in UNCHANGED},
    # Among the mayor's first steps, this read as an instruction to end the crisis.
    "Décider de la levée du dispositif": "Diriger les opérations jusqu’à la levée du dispositif",
}


def mark(apps, schema_editor):
    for card in apps.get_model("plans", "Card").objects.using(schema_editor.connection.alias):
        steps = [str(step) for step in card.steps]
        if TITLES.keys().isdisjoint(steps):
            continue
        card.steps = [f"{TITLES[step]} ({MARK})" if step in TITLES else step for step in steps]
        card.version += 1
        card.save(update_fields=["steps", "version"])
        for step in TITLES.keys() & steps:
            card.measures.filter(title=step, minutes=None).update(title=TITLES[step], moment=MARK)


class Migration(migrations.Migration):
    dependencies = [("plans", "0023_listed_records")]
    operations = [migrations.RunPython(mark, migrations.RunPython.noop)]
