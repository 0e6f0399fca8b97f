"""A prefecture's map file, given to the zone form or to the public data page."""

import os

import pytest
import shapely
from django.core.files.uploadedfile import SimpleUploadedFile

from boucle.before.town.exposure import actions
from boucle.before.town.models import Finding, HazardZone
from tests.factories import accounts, contributions, layers
from tests.factories.layers import X, Y, square
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.site.public_data.conftest import PAGE

FLOOD = ([square()], {"NOMRISQUE": "Inondation", "SOUMISALEA": "oui"})
AVALANCHE = ([square(X + 600)], {"NOMRISQUE": "Avalanche", "SOUMISALEA": "oui"})
UNEXPOSED = ([square(y=Y + 600)], {"NOMRISQUE": "", "SOUMISALEA": "non"})
MIXED = [FLOOD, AVALANCHE, UNEXPOSED]
COLOURS = [([square()], {"ZONE": "rouge"}), ([square(X + 600)], {"ZONE": "blanche"})]
IN_DEGREES = [([square(4.9 + index / 100, 45.73, 0.004)], row) for index, (_rings, row) in enumerate(MIXED)]


def send(site, content, name="PPR", is_public="on"):
    data = {"name": name, "hazard": "flood", "is_public": is_public, "file": SimpleUploadedFile("a", content)}
    return site.client.post(site.url("zones"), data, follow=True)


def answer(site, page, hazards=(), **changes):
    """Submit the form, with a hazard for the classes whose label has a word."""
    chosen = {}
    for word, hazard in dict(hazards).items():
        chosen |= {field.name: hazard for field in page.context["form"] if word in field.label}
    return submit(site.client, page, page.request["PATH_INFO"], follow=True, **chosen | changes)


def list_zones():
    return sorted((each.name, each.hazard, len(each.geometry["coordinates"])) for each in HazardZone.objects.all())


@pytest.mark.parametrize("write", [layers.zipped, layers.geojson])
def test_one_class_in_lambert_is_added_at_once(site, write):
    send(site, write([FLOOD]))
    assert shapely.geometry.shape(HazardZone.objects.get().geometry).distance(shapely.Point(4.912, 45.733)) < 0.003


@pytest.mark.parametrize("content", [layers.zipped(MIXED), layers.geojson(IN_DEGREES, None)], ids=["zip", "json"])
def test_each_hazard_gets_its_zone_and_unexposed_land_is_left_out(site, content):
    page = send(site, content)
    assert not list_zones()
    assert "data:image/svg+xml" in page.text
    assert answer(site, page).status_code == 422
    answer(site, page, {"Inondation": "flood", "Avalanche": "avalanche"})
    assert list_zones() == [("PPR (avalanche)", "avalanche", 1), ("PPR (inondation)", "flood", 1)]
    assert HazardZone.objects.filter(is_public=True).count() == 2


def test_a_plans_perimeter_is_told_from_its_zoning(site):
    perimeter = layers.members([([square(side=2000)], {"NOM": "Bron"})], "dataset/N_PERIMETRE")
    page = send(site, layers.pack(perimeter | layers.members(COLOURS, "dataset/N_ZONE_REG")))
    answer(site, page, {"N_ZONE_REG": "flood"})
    assert list_zones() == [("PPR", "flood", 2)]


def test_classes_can_stay_apart(site):
    answer(site, send(site, layers.zipped(COLOURS)), {"ZONE": "flood"}, is_split="on")
    assert list_zones() == [("PPR (ZONE = blanche)", "flood", 1), ("PPR (ZONE = rouge)", "flood", 1)]


def test_other_columns_give_other_classes_which_are_shown_before_saving(site):
    page = answer(site, send(site, layers.zipped(MIXED)), {"Inondation": "flood"}, columns=["SOUMISALEA"])
    assert not list_zones()
    answer(site, page, {"= oui": "flood"})
    assert list_zones() == [("PPR", "flood", 2)]


@pytest.mark.parametrize("write", [layers.zipped, layers.geojson])
def test_a_missing_projection_is_asked_for(site, write):
    page = send(site, write([FLOOD], epsg=None))
    assert "sa projection" in page.text
    page = answer(site, page, system="EPSG:2975")
    assert "loin du territoire" in page.text
    page = answer(site, page, system="EPSG:2154")
    assert not list_zones()
    answer(site, page, {"Inondation": "flood"})
    assert list_zones() == [("PPR", "flood", 1)]


def test_a_forgotten_name_does_not_lose_the_file(site):
    answer(site, send(site, layers.zipped([FLOOD]), name=""), name="Crue")
    assert list_zones() == [("Crue", "flood", 1)]


def test_a_kept_file_is_for_coordinators_and_expires(site, tmp_path):
    page = send(site, layers.zipped(MIXED))
    stranger = client_for(accounts.coordinator(contributions.commune("Oullins")))
    assert stranger.get(page.wsgi_request.get_full_path()).status_code == 403
    assert actions.purge_files() == 0
    os.utime(next((tmp_path / "layers").iterdir()), (0, 0))
    assert actions.purge_files() == 1
    assert "plus disponible" in answer(site, page).text


ZONINGS = {
    "mixed": layers.geojson(IN_DEGREES, None),
    "own columns": layers.zipped(COLOURS),
    "unexposed": layers.zipped([UNEXPOSED]),
    "avalanche": layers.zipped([AVALANCHE]),
    "no projection": layers.zipped([FLOOD], epsg=None),
}


@pytest.mark.parametrize(
    ("dataset", "kind"),
    [
        *(("ppr", kind) for kind in ZONINGS),
        *(pytest.param("floods", kind, marks=() if kind == "mixed" else pytest.mark.exhaustive) for kind in ZONINGS),
    ],
)
def test_public_data_hands_a_zoning_to_the_zone_form(site, dataset, kind):
    site.upload(dataset, "a.zip", ZONINGS[kind])
    assert not Finding.objects.exists()
    start = f"{site.url('zones')}?layer="
    key = site.client.get(PAGE).text.split(start)[1].partition('"')[0]
    page = site.client.get(start + key)
    if 'name="system"' in page.text:
        page = answer(site, page, system="EPSG:2154", show="1")
    answer(site, page, {"A. ": "flood"}, name="PPR")
    assert list_zones() == [("PPR", "flood", 1)]


@pytest.mark.parametrize(
    ("dataset", "row"), [("floods", {"SCENARIO": "02Moy"}), ("floods", {"ID": "1"}), ("ppr", {"SUPTYPE": "PM1"})]
)
def test_public_data_reads_its_own_layers_as_shapefiles(site, dataset, row):
    assert site.upload(dataset, "a.zip", layers.zipped([([square()], row)]))[0] == "done"
    assert Finding.objects.get().facts["hectares"] == pytest.approx(16, abs=0.2)


def test_a_layer_sent_again_stays_public(site):
    for is_public in ("on", ""):
        answer(site, send(site, layers.zipped(COLOURS), is_public=is_public), {"ZONE": "flood"})
    assert HazardZone.objects.get().is_public


def test_another_towns_layer_is_refused(site):
    assert "loin du territoire" in send(site, layers.zipped([([square(X + 40_000)], {"ID": "1"})])).text


def test_a_second_flood_file_adds_to_the_first(site):
    for x in (X, X + 600, X):
        site.upload("floods", "a.zip", layers.zipped([([square(x)], {"SCENARIO": "02Moy"})]))
        site.save()
    assert list_zones() == [("Zone inondable (crue moyenne)", "flood", 2)]
