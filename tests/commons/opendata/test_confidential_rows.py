"""A row that is or may be confidential is never published, and does not stay online."""

from django.urls import reverse

from boucle.commons.opendata.actions import runs
from boucle.commons.opendata.queries import imports
from boucle.foundation.lifecycle.models import Contribution
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts


def publish(territory, user, notes, title=""):
    rows = "".join(f"{name};Bron;logement;{note}\n" for name, note in notes.items())
    choices = runs.ImportChoices(publishes=True, publishes_personal_data=True, source="liste")
    run = read(territory, f"{title}Nom;Commune;Thème;Notes\n{rows}", user=user, choices=choices)
    run_import(run)
    return " ".join(list_row_messages(run))


def test_a_published_fiche_goes_offline_when_its_row_becomes_confidential(bron, client):
    user, notes = (
        accounts.coordinator(bron),
        {"Abri": "confidentiel", "Foyer": "liste rouge", "Gîte": "à garder secret"},
    )
    publish(bron, user, dict.fromkeys([*notes, "Maison"], ""))
    report = publish(bron, user, {**notes, "Maison": "privé"})
    assert (report.count("hors ligne"), report.count("reste en ligne")) == (3, 1)
    pages = {
        each.title: client.get(reverse("initiatives:fiche", args=[each.reference])).status_code
        for each in Contribution.objects.all()
    }
    assert pages == {"Abri": 410, "Foyer": 410, "Gîte": 410, "Maison": 200}


def test_a_doubtful_cell_or_title_leaves_the_decision_to_a_referent(bron):
    user = accounts.coordinator(bron)
    publish(bron, user, {"Abri": "usage interne", "Foyer": "école privée, voir le secrétariat"})
    publish(bron, user, {"Gîte": ""}, title="Document non public;;;\n")
    fiches = Contribution.objects.order_by("title")
    assert [each.state for each in fiches] == ["proposed", "published", "proposed"]
    assert "confidentielle" in imports.get_review_warning(fiches[0])
