"""A file that works as listings works as the town's places, without false doubts."""

import pytest
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.before.town.models import Refuge, Site
from boucle.commons.opendata.actions import runs
from boucle.foundation.files.cells import confidentiality
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import files as address_files
from boucle.foundation.territories.models import Territory
from tests import import_pages, scenes
from tests.before.plans.entries_import_form_helpers import preview
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts

CHOICES = runs.ImportChoices(publishes=True, default_theme="savoirs", source="list")
SCHOOLS = (
    "Identifiant_de_l_etablissement;Nom_etablissement;Type_etablissement;Statut_public_prive;Adresse_1;Adresse_2;"
    "Code_postal;Code_commune;Nom_commune;Telephone;Fax;Nombre_d_eleves;position;Type_contrat_prive;coordX_origine;"
    "coordY_origine;latitude;longitude;precision_localisation;date_ouverture;etat;ministere_tutelle\n"
    "0790001A;Ecole primaire privée Sainte-Anne;Ecole;Privé;7 allée du Moulin;;79300;79049;Bressuire;0536490001;;88;"
    "46.834, -0.4933;CONTRAT SIMPLE;433800.1;6643000.2;46.834;-0.4933;Rue;1980-06-24;OUVERT;MINISTERE DE L'EDUCATION\n"
    "0790002B;Ecole maternelle des Bois;Ecole;Public;5 rue du Bon-Air;BP 4;79300;79049;Bressuire;0536490002;;62;"
    "46.842, -0.4815;SANS OBJET;434700.1;6643900.2;46.842;-0.4815;Numéro de rue;1965-05-01;OUVERT;MINISTERE\n"
)
HALLS = [
    "Titre;Adresse postale;Standard;Capacity;geo_point_2d\nDojo;3 rue Basse;0536490001;90;46.834, -0.4933",
    "nom_du_lieu;Localisation;num_tel;Capacité;geom\nDojo;3 rue Basse;0536490001;90;POINT (-0.4933 46.834)",
    "Lieu;Adresse;Tél.;Capacité;Y WGS84;X WGS84\nDojo;3 rue Basse;0536490001;90;46,834;-0,4933",
    '{"records": [{"record": {"fields": {"nom": "Dojo", "adresse_1": "3 rue Basse", "telephone": "0536490001",'
    ' "mail": "aucun.fr", "capacite": 90, "position": {"lon": -0.4933, "lat": 46.834}}}}]}',
    "name;addr:housenumber;addr:street;phone;capacity;lat;lng\nDojo;3;rue Basse;0536490001;90;46.834;-0.4933",
]


@scenes.scene
def sevres():
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["79"]))
    return territories_actions.open_territory(territory=Territory.objects.get(code="FR-79"))


def list_published():
    return list(Contribution.objects.filter(state="published").order_by("pk").values_list("title", "lat"))


def test_the_national_school_directory_is_published_as_listings(sevres):
    run_import(run := read(sevres, SCHOOLS, choices=CHOICES))
    expected = [("Ecole primaire privée Sainte-Anne", 46.834), ("Ecole maternelle des Bois", 46.842)]
    assert list_published() == expected, list_row_messages(run)


def test_the_national_school_directory_gives_the_towns_places(client, sevres):
    town = territories_actions.open_territory(territory=Territory.objects.get(name="Bressuire"))
    client.force_login(accounts.coordinator(town))
    page = client.post(reverse("town:import", args=[town.slug, Content.STAKES]), {"pasted": SCHOOLS})
    assert (page.context["choices"].questions, page.context["doubtful"]) == ([], [])
    import_pages.confirm(client, page)
    school = Site.objects.values_list("name", "variety", "address", "lat", "lon", "people", "contact__phone").first()
    name = "Ecole primaire privée Sainte-Anne"
    assert school == (name, "school", "7 allée du Moulin", 46.834, -0.4933, 88, "0536490001")


@pytest.mark.parametrize("text", HALLS)
def test_the_headers_of_listings_give_a_shelter(client, db, text):
    import_pages.confirm(client, preview(client, Content.REFUGES, text)[1])
    hall = Refuge.objects.values_list("name", "address", "seats", "lat", "lon", "contact__phone").get()
    assert hall == ("Dojo", "3 rue Basse", 90, 46.834, -0.4933, "0536490001")


def test_an_identifier_of_five_digits_is_no_postal_code(sevres):
    run_import(run := read(sevres, "name;nid;Communes\nRepair Café;10451;Niort", choices=CHOICES))
    assert run.mapping == {"name": "title", "Communes": "commune"} and list_published()


def test_a_word_marks_a_row_only_as_a_whole_cell():
    marks = ["Confidentiel", "à garder secret", "usage interne", "Privé", "Liste des abris - non public"]
    assert list(filter(confidentiality.find_mark, marks)) == marks
    plain = [
        *("Voir notre politique de confidentialité", "Confidentialité", "École primaire privée", "Collège (privé)"),
        *("Conseil juridique, confidentiel.", "Le jardin secret", "Règlement interne", "Données non publiques ici"),
    ]
    assert [cell for cell in plain if confidentiality.find_mark(cell) or confidentiality.find_request(cell)] == []
    assert not confidentiality.find_mark("Privé", "Statut_public_prive")


def test_a_listing_imported_again_by_hand_closes_and_reopens(sevres):
    user = accounts.coordinator(sevres)
    for status, count in (("en service", 1), ("hors service", 0), ("en service", 1)):
        run_import(read(sevres, f"Nom;Commune;État\nFontaine;Niort;{status}", choices=CHOICES, user=user))
        assert len(list_published()) == count


def test_a_postal_code_with_an_inexact_name_gives_the_nearest_name_first(sevres):
    for written in ("79300 LE BOISME", "79300 Boimmé"):
        assert territories_queries.search_places(written).candidates[0].territory.name == "Boismé"


@pytest.mark.parametrize(
    "text",
    [
        "commune_insee;commune_nom;toponyme;numero;suffixe;long;lat\n79049;Bressuire;Rue Basse;1;bis;-0.4;46.8",
        ",numero,rep,nom_voie,code_insee,nom_commune,lon,lat\n0,1,bis,Rue Basse,79049,Bressuire,-0.4,46.8",
        "sep=;\nNuméros\nCommune INSEE;Commune nom;TOPONYME;Numero;Suffixe;Long;Lat\n"
        "79049; Bressuire;Rue Basse;1.0;bis;-0.4;46.8",
    ],
)
def test_address_files_of_version_1_5_or_from_a_spreadsheet_are_read(tmp_path, text):
    (path := tmp_path / "addresses.csv").write_text(text)
    assert list(address_files.read_addresses(path)[1]) == [
        ("79049", "Bressuire", "", "", ("Rue Basse",), "1bis", "46.8", "-0.4", "")
    ]
