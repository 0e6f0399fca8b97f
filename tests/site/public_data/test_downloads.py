"""Fetching public data: the button, paging, quotas, and sources that fail."""

import io
import json
import threading
import zipfile
from datetime import date

import pytest
from django.core.management import call_command

from boucle.before.town.models import Disaster, Finding, HazardZone, Site
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import KnownRisk, Outline, Street, Territory
from boucle.site.setup.datasets import client, downloads
from tests.factories import contributions, publishers, web
from tests.factories.publishers import rectangle, reply, school
from tests.site.public_data.conftest import BRON, PAGE


def test_the_first_step_names_its_services_and_one_press_fetches_everything(site, server):
    assert site.client.get("/setup/").context["checklist"].next_step.url == PAGE
    page = site.client.get(PAGE)
    assert "Tout récupérer" in page.text and page.context["hosts"] == ["127.0.0.1"]
    assert "data-busy" in site.client.post(PAGE, {"download": page.context["offered"]}, follow=True).text
    assert not server.asked
    loads = site.run()
    assert loads.pop("ppr") == ("empty", "Non cartographié par cette source. Toute adresse peut être exposée.")
    assert {status for status, _message in loads.values()} == {"done"} and len(loads) == 9
    assert (Outline.objects.count(), KnownRisk.objects.count(), Street.objects.count()) == (1, 2, 2)
    assert Disaster.objects.get().started_on == date(2003, 12, 2)
    assert "[bbox:45.7000,4.8000,45.8000,5.0000]" in server.asked[-1].query["data"]
    assert not Site.objects.exists()
    assert site.client.get("/setup/").context["checklist"].next_step.url == site.url("suggestions")


def test_lists_and_maps_are_read_to_their_end(site, server, answers):
    answers.schools = [school(BRON, f"069{each:04}A", f"École {each}", None, None) for each in range(230)]
    answers.disasters = [publishers.disaster(BRON, "Sécheresse", *[f"01/07/{1900 + each}"] * 2) for each in range(101)]
    answers.floods = [
        rectangle(45.73, 4.81 + n / 2500, 45.731, 4.8102 + n / 2500, scenario="01For") for n in range(450)
    ]
    site.fetch("borders", "schools", "disasters", "floods")
    assert Finding.objects.filter(kind="school").count() == 230 and Disaster.objects.count() == 101
    assert len(Finding.objects.get(kind="flood_zone").geometry["coordinates"]) == 450


FAULTS = {
    "down": (web.Reply(status=503), "failed", "HTTP 503"),
    "moved": (web.Reply(status=404), "failed", "HTTP 404"),
    "quota": (web.Reply(status=429, headers={"Retry-After": "86400"}), "failed", "espacer"),
    "page of a proxy": (web.Reply(b"<html>Maintenance</html>"), "failed", "format a changé"),
    "renamed": (
        reply({"total_count": 1, "results": [{"code_commune": BRON, "nom": "A"}]}),
        "failed",
        "format a changé",
    ),
    "elsewhere": (reply({"total_count": 1, "results": [school("75056", "X", "A", 1, 1)]}), "failed", "autres communes"),
    "cut": (reply({"total_count": 9, "results": [school(BRON, "X", "A", 1, 1)]}), "failed", "avant la fin"),
    "empty": (reply({"total_count": 0, "results": []}), "empty", "ne recense rien"),
}


@pytest.mark.parametrize(("answer", "status", "words"), FAULTS.values(), ids=FAULTS)
def test_a_source_that_fails_says_so_keeps_its_data_and_stops_no_other(site, server, answer, status, words):
    site.fetch("schools")
    server.pages[publishers.SCHOOLS] = answer
    loads = site.fetch("schools", "places")
    assert loads["schools"][0] == status and words in loads["schools"][1] and loads["places"][0] == "done"
    assert Finding.objects.filter(dataset="schools", is_gone=False).count() == 2
    assert "précédentes sont conservées" in site.client.get(PAGE).text


def test_a_silent_source_is_given_up(site, server, monkeypatch):
    monkeypatch.setattr(client, "ANSWER_SECONDS", 0.2)
    released = threading.Event()
    server.pages[publishers.SCHOOLS] = lambda asked: released.wait(5) and web.Reply()
    assert "trop de temps" in site.fetch("schools")["schools"][1]
    released.set()


def test_a_quota_is_waited_for_and_never_passed(site, server):
    answer = server.pages[publishers.SCHOOLS]
    server.pages[publishers.SCHOOLS] = lambda asked: (
        answer(asked) if server.asked[1:] else web.Reply(status=429, headers={"Retry-After": "0"})
    )
    assert site.fetch("schools")["schools"][0] == "done"
    server.asked.clear()
    server.pages[publishers.SERVICES] = web.Reply(
        b'{"total_count":0,"results":[]}', headers={"X-RateLimit-Remaining": "0"}
    )
    assert site.fetch("services")["services"][0] == "failed" and len(server.asked) == 1


def test_a_map_servers_error_is_not_read_as_a_commune_without_floods(site, server, answers):
    answers.floods = []
    assert site.fetch("floods")["floods"] == (
        "empty",
        "Non cartographié par cette source. Toute adresse peut être exposée.",
    )
    server.pages[publishers.FLOODS] = web.Reply(b"<?xml version='1.0'?><ExceptionReport/>")
    server.pages[publishers.PATHS["overpass"]] = reply({"elements": [], "remark": "runtime error: Query timed out"})
    assert {status for status, _message in site.fetch("floods", "places").values()} == {"failed"}


def test_a_walloon_commune_gets_its_own_sources(open_site, server):
    namur = Territory.objects.filter(pk=contributions.commune("Bron").pk)
    namur.update(code="BE-92094", country="BE", name="Namur", lat=50.46, lon=4.86)
    site = open_site(namur.get())
    offered = site.client.get(PAGE).context["offered"]
    assert offered == ["borders", "schools", "addresses", "floods", "places", "streets"]
    row = {
        "ndeg_fase_de_l_implantation": 42.0,
        "nom_d_etablissement": "École du Centre",
        "latitude": 50.46,
        "longitude": 4.86,
    }
    rows = [row | {"commune_de_l_implantation": "NAMUR", "niveau": each} for each in ("Maternel", "Primaire")]
    rows.append(rows[0] | {"ndeg_fase_de_l_implantation": 43.0, "nom_d_etablissement": "École du Centre, annexe"})
    shapes = [
        rectangle(50.46, 4.86, 50.461, 4.861, CLASSEMENT=130),
        rectangle(50.47, 4.86, 50.471, 4.861, CLASSEMENT=210),
    ]
    server.pages[f"{publishers.PATHS['belgian schools']}/exports/json"] = reply(rows)
    server.pages[publishers.PATHS["walloon floods"]] = lambda asked: reply(
        {"features": shapes[int(asked.query.get("resultOffset", 0)) :]}
    )
    site.fetch("schools", "floods", "addresses")
    lines = site.lines()
    assert [lines[f"Zone inondable ({each})"].facts["hectares"] for each in ("aléa élevé", "tous aléas")] == [0.8, 1.6]
    assert Finding.objects.filter(kind="school").count() == 2 and "École du Centre, annexe" in lines
    assert "/download/best/openaddress-bewal.zip" in [each.path for each in server.asked]


def test_the_national_archive_of_disasters_is_read_twice_without_doubling(site):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        files.writestr("azi_gaspar.csv", "a;b\n1;2\n")
        files.writestr(
            "catnat_gaspar.csv",
            "cod_commune;lib_risque_jo;dat_deb;dat_fin\n69029;SÃ©cheresse;2022-07-01 02:00:00;2022-09-30 02:00:00\n"
            "75056;Inondations;2016-05-28 00:00:00;2016-06-05 00:00:00\n",
        )
    for _time in range(2):
        assert site.upload("disasters", "gaspar.zip", archive.getvalue())[0] == "done"
    assert [(each.label, each.ended_on) for each in Disaster.objects.all()] == [("Sécheresse", date(2022, 9, 30))]


@pytest.mark.parametrize("dataset", ["disasters", "services", "schools", "floods", "places"])
def test_a_file_of_another_kind_is_refused_clearly(site, dataset):
    for name, content in (("a.csv", b"nom;age\nOdile;80\n"), ("a.json", json.dumps({"a": [1]}).encode())):
        status, message = site.upload(dataset, name, content)
        assert status == "failed" and "autre format" in message


def test_a_busy_publisher_is_asked_again_after_thirty_seconds(site, server):
    site.client.post(PAGE, {"download": "places"})
    assert [each for each in publishers.run_loads() if each > 1] == [30, 30]
    assert site.run()["places"][0] == "done"


def test_a_withdrawn_route_is_a_failure_and_no_result_is_nothing(site, server, answers):
    answers.disasters = []
    server.pages[publishers.RISKS] = web.Reply(status=404)
    loads = site.fetch("risks", "disasters")
    assert (loads["risks"][0], loads["disasters"][0]) == ("failed", "empty")


@pytest.mark.parametrize("shapes", [web.Reply(b""), reply({"features": [rectangle(45.73, 4.91, 45.74, 4.92)]})])
def test_fewer_shapes_than_were_counted_is_a_failure(site, server, shapes):
    count = server.pages[publishers.FLOODS]
    server.pages[publishers.FLOODS] = lambda asked: count(asked) if "resultType" in asked.query else shapes
    assert site.fetch("floods")["floods"][0] == "failed"
    assert not Finding.objects.exists()


def test_a_group_of_38_communes_takes_two_requests(server, tmp_path):
    communes = [Territory(code=str(69001 + each), country="FR") for each in range(38)]
    paths = downloads.download(Dataset.DISASTERS, client.Client(tmp_path, print), communes)
    assert [len(json.loads(each.read_text())) for each in paths] == [0, 1]
    assert len(server.asked) == 2


def test_river_runoff_and_sea_are_three_zones(site, server, answers):
    answers.floods = [rectangle(45.73, 4.91, 45.74, 4.92, scenario="02Moy", typ_inond=f"0{each}") for each in "123"]
    site.fetch("floods")
    site.save()
    assert [(each.name.split(" (")[0], each.hazard) for each in HazardZone.objects.all()] == [
        ("Zone inondable", "flood"),
        ("Ruissellement", "flood"),
        ("Submersion marine", "coast"),
    ]


def test_a_prevention_plan_is_suggested_by_name_and_staff_say_its_hazard(site, server, answers):
    answers.plans = [
        rectangle(45.73, 4.91, 45.74, 4.92, suptype="pm1", nomsuplitt="PPRi du RhÃ´ne"),
        rectangle(45.72, 4.90, 45.725, 4.905, suptype="pm1", nomsuplitt="PPRi du Rhône"),
        rectangle(45.73, 4.91, 45.74, 4.93, suptype="pm1", nomsuplitt=None, nomass="PM1_Carrieres_ass"),
        rectangle(45.73, 4.91, 45.74, 4.92, suptype="ac1", nomsuplitt="Fort de Bron"),
    ]
    site.fetch("borders", "ppr")
    assert list(site.lines()) == ["PPRi du Rhône", "PM1_Carrieres_ass"]
    assert site.client.get(site.url("suggestions_map")).status_code == 200
    site.save(PM1_Carrieres_ass="mine")
    assert [(each.name, each.hazard) for each in HazardZone.objects.all()] == [("PM1_Carrieres_ass", "mine")]
    site.fetch("ppr")
    assert not site.lines()


EXTRACT = """<?xml version="1.0"?><osm version="0.6">
<node id="1" lat="45.7350" lon="4.9100"/><node id="2" lat="45.7360" lon="4.9120"/>
<node id="3" lat="45.7352" lon="4.9110"><tag k="amenity" v="school"/><tag k="name" v="École du Fort"/></node>
<way id="1"><nd ref="1"/><nd ref="2"/><tag k="highway" v="residential"/><tag k="name" v="Rue du Fort"/></way></osm>"""


@pytest.mark.parametrize("entrance", ["streets", "places", "command"])
def test_an_extract_is_given_once_for_streets_and_places(site, tmp_path, entrance):
    if entrance == "command":
        (tmp_path / "bron.osm").write_text(EXTRACT)
        call_command("basemap", "load", tmp_path / "bron.osm")
    else:
        site.upload(entrance, "bron.osm", EXTRACT.encode())
    assert list(site.lines()) == ["École du Fort"]
    assert {"streets", "places"}.isdisjoint(site.client.get(PAGE).context["missing"])
