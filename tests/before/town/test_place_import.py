"""Public lists of halls: namesakes, rows and zones of other communes, and columns that mislead."""

import json

import pytest
import shapely
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from boucle.before.town.models import HazardZone, Refuge, Site
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.models import Territory
from tests import import_pages, scenes
from tests.conftest import SHARED
from tests.factories import accounts
from tests.html_forms import submit

CASES = SHARED / "data/cases/round7/reports"
HEADER = "nom;installation;latitude;longitude;places"
HALLS = [
    "Gymnase;Collège des Rives;46.1510;5.6010;10",
    "Gymnase;Lycée du Col;46.1650;5.6230;20",
    "GYMNASE;Stade des Saules;46.1580;5.6120;30",
]
REGISTER = [
    "Nom usuel de l'installation;Nom de la commune;Code INSEE;Numero de la voie;Nom de la voie;location;Longitude;"
    "Latitude",
    "Halle du Lavoir;Nantua;01269;2;rue du Lavoir;[ 46.16 , 5.6122];5.6122;46.16",
    "Salle des Vignes;Belley;01034;7;rue des Vignes;[ 45.759 , 5.688];5.688;45.759",
]


@scenes.scene
def nantua():
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["01"]))
    return territories_actions.open_territory(territory=Territory.objects.get(name="Nantua"))


@pytest.fixture
def upload(client, nantua):
    client.force_login(accounts.coordinator(nantua))

    def post(*lines, content="refuges"):
        page = client.post(reverse("town:import", args=[nantua.slug, content]), {"pasted": "\n".join(lines)})
        assert page.context["choices"].questions == []
        if page.context["report"].saved_count:
            import_pages.confirm(client, page)
        return page.context["report"].rows

    return post


def list_halls(*fields):
    return list(Refuge.objects.order_by("pk").values_list(*fields))


def test_namesakes_far_apart_are_several_places_and_each_is_found_again(upload):
    upload(HEADER, *HALLS, "Gymnase;Collège;46.1511;5.6010;99")
    assert [row.outcome for row in upload(HEADER, *reversed(HALLS))] == ["known"] * 3
    upload(HEADER, f"{HALLS[1]}0")
    assert list_halls("lat", "seats") == [(46.151, 10), (46.165, 200), (46.158, 30)]


def test_a_list_adds_the_namesakes_that_are_missing(upload):
    upload(HEADER, HALLS[1])
    assert [row.outcome for row in upload(HEADER, *HALLS)] == ["new", "known", "new"]


def test_a_row_without_a_point_hides_none_of_its_namesakes(upload):
    for _time in range(2):
        upload(HEADER, "Gymnase;Collège des Rives;;;10", *HALLS[1:])
        assert list_halls("lat") == [(None,), (46.165,), (46.158,)]


def test_a_list_of_too_many_communes_still_tells_the_towns_rows_apart(upload, monkeypatch):
    monkeypatch.setattr("boucle.before.town.importing.places.MAX_SEARCHES", 0)
    assert ["Nantua" in row.sentence for row in upload(*REGISTER)] == [False, True]


def test_a_corrected_point_moves_its_place(upload):
    upload(HEADER, *HALLS)
    upload(HEADER, HALLS[0].replace("46.1510", "46.1540"), *HALLS[1:])
    assert list_halls("lat") == [(46.154,), (46.165,), (46.158,)]


def test_namesakes_at_two_addresses_are_two_places(upload):
    upload("Nom;Adresse", "Gymnase;2 rue du Lavoir", "Gymnase;4 rue du Four")
    assert Refuge.objects.count() == 2


def test_the_namesake_of_another_commune_does_not_replace_the_towns_hall(upload):
    upload("Nom;Places", "Salle des fêtes;10")
    for _time in range(2):
        upload("Commune;Nom;Places", "Belley;Salle des fêtes;90", "Nantua;Salle des fêtes;10")
        assert list_halls("seats") == [(10,), (90,)]


def test_a_register_gives_the_street_and_points_out_the_other_commune(upload):
    rows = upload(*REGISTER)
    assert list_halls("address", "lat") == [("2 rue du Lavoir", 46.16), ("7 rue des Vignes", 45.759)]
    assert ["Belley" in row.sentence for row in rows] == [False, True]


@pytest.mark.parametrize(
    ("header", "own", "other"),
    [
        ("Ville", "01130 NANTUA", "Belley"),
        ("Commune", "Nantua", "Bressuire"),
        ("Code INSEE", "1269", "1034"),
        ("Code postal", "01130", "01300"),
        ("GPS", "46.153, 5.607", "45.759, 5.688"),
    ],
)
def test_another_commune_is_pointed_out_however_it_is_given(upload, header, own, other):
    rows = upload(f"Nom;Places;{header}", f"Dojo;10;{own}", f"Halle;10;{other}", "Foyer;10;")
    assert ["Nantua" in row.sentence for row in rows] == [False, True, False]


def test_a_councillor_of_another_commune_is_pointed_out(upload):
    header = "Code de la commune;Libellé de la commune;Nom de l'élu;Prénom de l'élu;Libellé de la fonction"
    rows = upload(header, "01269;Nantua;VASSEUR;Odile;Maire", "01034;Belley;FORT;Marc;Maire", content="directory")
    assert ["Belley" in row.sentence for row in rows] == [False, True]


def test_the_registers_file_of_mayors_needs_no_function(upload):
    [row] = upload(
        "Nom de l'élu;Prénom de l'élu;Date de début de la fonction", "VASSEUR;Odile;2026-03-23", content="directory"
    )
    assert "Maire" in str(row)


@pytest.mark.shared
def test_an_identifier_or_a_former_number_is_not_a_phone(upload):
    upload(*(CASES / "care-homes.csv").read_text(encoding="utf-8").splitlines(), content="stakes")
    upload(*(CASES / "contacts.csv").read_text(encoding="utf-8").splitlines(), content="directory")
    stored = "".join(Contact.objects.values_list("phone", flat=True)).replace(" ", "")
    assert "465710001" in stored and "639985309" in stored
    assert "0109990" not in stored and "639985301" not in stored


def test_a_company_number_is_not_a_phone(upload):
    upload("Nom;N° d'entreprise;Adresse", "Home du Parc;0478.123.456;2 rue du Four", content="stakes")
    assert Site.objects.get().contact is None


def test_coordinates_are_not_an_address(upload):
    upload("nom;Nom de la voie;location", "Halle du Lavoir;rue du Lavoir;[ 46.16 , 5.6122]")
    assert list_halls("address", "lat", "lon") == [("rue du Lavoir", 46.16, 5.6122)]


@pytest.mark.shared
def test_a_zone_of_another_commune_is_refused(client, nantua):
    client.force_login(accounts.coordinator(nantua))
    far = SimpleUploadedFile("far-zone.geojson", (CASES / "far-zone.geojson").read_bytes())
    page = submit(client, reverse("town:zones", args=[nantua.slug]), name="Crue", hazard="flood", file=far)
    assert "ne touche pas Nantua" in page.text and not HazardZone.objects.exists()


def test_a_departments_zone_is_cut_to_the_commune(client, nantua):
    client.force_login(accounts.coordinator(nantua))
    wide = SimpleUploadedFile("zone.geojson", json.dumps(shapely.box(4.8, 45.7, 6.1, 46.5).__geo_interface__).encode())
    submit(client, reverse("town:zones", args=[nantua.slug]), name="Feu", hazard="fire", file=wide)
    kept = shapely.geometry.shape(HazardZone.objects.get().geometry)
    assert kept.contains(shapely.Point(5.61, 46.155)) and not kept.contains(shapely.Point(5.688, 45.759))
