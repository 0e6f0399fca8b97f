"""Real answers of the publishers, and Bondy's real extracts."""

import io
import json

import pytest
from django.urls import reverse
from pypdf import PdfReader

from boucle.before.town.models import Disaster, Finding, Site
from boucle.foundation.territories.models import Territory
from tests.before.town.conftest import ANSWERS
from tests.conftest import SHARED
from tests.factories import contributions

pytestmark = pytest.mark.shared
DATA = SHARED / "data"


@pytest.fixture
def open_commune(open_site):
    def open_as(code, name, lat, lon, radius=3000):
        row = Territory.objects.filter(pk=contributions.commune("Bron").pk)
        row.update(code=code, name=name, lat=lat, lon=lon, radius=radius)
        return open_site(row.get())

    return open_as


def send(site, dataset, path):
    status, message = site.upload(dataset, path.rpartition("/")[2], (DATA / path).read_bytes())
    assert status == "done", message


def test_two_schools_at_one_address_stay_two(open_commune):
    site = open_commune("12145", "Millau", 44.1, 3.08)
    send(site, "schools", "town-data/ecoles-millau.json")
    lines = site.lines()
    facts = {
        "address": "3 place du Mandarous",
        "phone": "05 65 60 64 00",
        "people": 611,
        "point": [44.099587, 3.078279],
    }
    assert len(lines) == 2 and lines["Collège Jeanne d'Arc"].facts == facts | {"name": "Collège Jeanne d'Arc"}


def test_the_town_halls_number_is_read_from_json_inside_json(open_commune):
    send(open_commune("15014", "Aurillac", 44.93, 2.44), "services", "town-data/annuaire-mairie-15014.json")
    assert Finding.objects.get().facts == {"name": "Mairie - Aurillac", "phone": "04 71 45 46 46"}


def test_the_national_file_of_disasters_gives_this_communes(open_commune):
    send(open_commune("33119", "Cenon", 44.85, -0.52), "disasters", "town-data/catnat-gaspar-extrait.csv")
    found = Disaster.objects.get()
    assert (found.label, str(found.published_on)) == ("Inondations et/ou coulées de boue", "1987-10-09")


def test_a_flood_map_is_read(open_commune):
    send(open_commune("30189", "Nîmes", 43.82, 4.35), "floods", "town-data/zones-inondables-tri.geojson")
    assert Finding.objects.get().facts["name"] == "Zone inondable (crue fréquente)"


def test_an_empty_site_reaches_a_printed_plan_of_bondy_and_nobody_types_a_school(open_commune):
    site = open_commune("93010", "Bondy", 48.9022, 2.4828, 1320)
    send(site, "addresses", "adresses-bondy-ban/adresses-93010.csv")
    send(site, "streets", "rues-bondy-osm/bondy-nord.osm.pbf")
    found = []
    for name in ("bondy-nord.osm", "bondy-nord.osm.pbf"):
        send(site, "places", f"rues-bondy-osm/{name}")
        found.append(json.dumps(list(Finding.objects.values_list("key", "facts"))))
    assert found[0] == found[1]
    names = list(site.lines())
    assert "Ecole maternelle Pasteur" in names and "Groupe scolaire Pasteur" not in names
    site.save()
    site.answer(ANSWERS | {"contacts": {}})
    schools = Site.objects.filter(variety="school", section__plan=site.plan, lat__isnull=False)
    assert schools.count() == 9
    pdf = site.client.get(reverse("plans:staff_plan_pdf", args=[site.plan.slug]))
    printed = " ".join(" ".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf.getvalue())).pages).split())
    assert all(each.name.replace("'", "’") in printed.replace("'", "’") for each in schools)
    assert "OpenStreetMap contributors" in printed
    assert "non cartographié" in printed.lower()
