"""Lists from other sites are imported without manual mapping."""

import json
from typing import Any

import pytest

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import

LISTS: dict[str, Any] = {
    "gogocarto": {
        "licence": "ODbL",
        "data": [
            {
                "id": "AEW", "name": "Les Jardins", "status": 3, "sourceKey": "PDCN",
                "geo": {"latitude": 45.7331, "longitude": 4.913},
                "address": {"streetAddress": "2 rue Haute", "addressLocality": "Bron", "postalCode": "69500"},
                "categories": ["Alimentation et Agriculture", "AMAP / Paniers"], "description": "Des légumes.",
                "openHours": {"Sa": "09:00-12:00"}, "telephone": "0472000001", "website": "https://jardins.example.org",
                "email": "private", "subscriberEmails": ["awa@example.org"],
            }
        ],
    },
    "yeswiki": {
        "LesJardins": {
            "id_fiche": "LesJardins", "id_typeannonce": "3", "statut_fiche": "1", "bf_titre": "Les Jardins",
            "bf_description": "Des légumes.", "listeListeThematique": "2", "bf_categorie": "alimentation",
            "bf_adresse": "2 rue Haute", "bf_codepostal": "69500", "bf_ville": "Bron", "bf_latitude": "45.7331",
            "bf_longitude": "4.913", "bf_telephone": "0472000001", "bf_site_internet": "https://jardins.example.org",
            "bf_horaires": "samedi 9h-12h", "date_maj_fiche": "2026-10-01 10:00:00",
        }
    },
    "data-inclusion": [
        {
            "id": "soliguide--1", "source": "soliguide", "structure_id": "s1", "nom": "Les Jardins",
            "description": "Des légumes.", "date_maj": "2026-10-01", "thematiques": ["famille--garde-denfants",
            "equipement-et-alimentation--aide-alimentaire"], "publics": ["familles", "seniors"], "type":
            "aide-materielle", "frais": "gratuit", "adresse": "2 rue Haute", "complement_adresse": None,
            "commune": "Bron", "code_postal": "69500", "code_insee": "69029", "latitude": 45.7331, "longitude": 4.913,
            "telephone": "0472000001", "courriel": "jardins@example.org", "contact_nom_prenom": "Awa Diop",
            "horaires_accueil": "Sa 09:00-12:00", "lien_source": "https://jardins.example.org",
        }
    ],
    "mediation-numerique": [
        {
            "id": "m-1", "pivot": "55217862900132", "nom": "Les Jardins", "commune": "Bron", "code_postal": "69500",
            "code_insee": "69029", "adresse": "2 rue Haute", "latitude": 45.7331, "longitude": 4.913,
            "typologie": "TIERS_LIEUX", "telephone": "+33472000001", "courriels": "jardins@example.org",
            "site_web": "https://jardins.example.org", "horaires": "Sa 09:00-12:00",
            "presentation_resume": "Des légumes.", "source": "hinaura", "structure_parente": "",
            "date_maj": "2026-10-01", "services": "Aide aux démarches administratives|Maîtrise des outils numériques",
            "publics_specifiquement_adresses": "Jeunes|Seniors", "frais_a_charge": "Gratuit",
        }
    ],
}  # fmt: skip


THEMES = {"gogocarto": "manger", "yeswiki": "manger", "data-inclusion": "enfants", "mediation-numerique": "droits"}


@pytest.mark.parametrize("site", LISTS)
def test_a_partner_list_needs_no_manual_mapping(bron: Territory, site: str) -> None:
    run = read(bron, json.dumps(LISTS[site]), f"{site}.json")
    assert run_import(run) == {"taken": 1}
    hours_from_text = "Horaires retenus\u00a0: sam 09:00-12:00." if site == "yeswiki" else ""
    assert list_row_messages(run) == [hours_from_text], "nothing was doubtful"
    fiche = Contribution.objects.select_related("initiative", "territory", "theme").get()
    assert fiche.theme is not None, "a list that comes in gives each fiche its theme"
    assert (fiche.title, fiche.text, fiche.theme.slug) == ("Les Jardins", "Des légumes.", THEMES[site])
    assert (fiche.territory.name, fiche.address, fiche.lat, fiche.lon) == ("Bron", "2 rue Haute", 45.7331, 4.913)
    assert (fiche.initiative.hours, fiche.initiative.public_phone[-9:]) == ("Sa 09:00-12:00", "472000001")


def test_the_licence_of_a_list_is_stored(bron: Territory) -> None:
    assert read(bron, json.dumps(LISTS["gogocarto"]), "liste.json").licence == "ODbL-1.0"
