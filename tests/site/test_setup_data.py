"""Map data, themes and API keys, from the administrator's pages."""

import gzip
import json
from datetime import timedelta
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from boucle.commons.opendata.models import ApiKey
from boucle.foundation.core import clock, http_client
from boucle.foundation.server.actions import bootstrap
from boucle.foundation.server.backups import archive
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.basemap import tilefile
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import DatasetLoad, KnownRisk, Outline, Territory
from boucle.site.setup.datasets import publishers, queries
from boucle.site.setup.datasets.actions import queue
from tests.factories import accounts, addresses, contributions, streets, web
from tests.factories.lesson_pages import client_for

PAGE = "/setup/map-data/"


@pytest.fixture
def admin(db, settings, tmp_path):
    settings.DATA = tmp_path
    yield client_for(bootstrap.configure_site(territory=contributions.commune("Bron"), email="mairie@example.org"))
    tilefile.clear_basemap_cache()


def border(code):
    ring = [[4.8, 45.7], [5.0, 45.7], [5.0, 45.8], [4.8, 45.8], [4.8, 45.7]]
    return {"type": "Feature", "properties": {"code": code}, "geometry": {"type": "Polygon", "coordinates": [ring]}}


def run_loads():
    while queue.run_next_load():
        pass
    return {load.dataset: (load.status, load.message) for load in DatasetLoad.objects.all()}


def upload(admin, dataset, name, content):
    admin.post(PAGE, {"upload": dataset, "file": SimpleUploadedFile(name, content)})
    return run_loads()[dataset]


@pytest.fixture
def publisher(monkeypatch):
    with web.serve() as server:
        for name in ("FRENCH_BORDERS_URL", "RISKS_URL", "BAN_URL", "OVERPASS_URL"):
            path = getattr(publishers, name).split("/", 3)[3]
            monkeypatch.setattr(publishers, name, server.address(f"/{path}"))
        monkeypatch.setattr(http_client, "fetch", partial(http_client.fetch, allows=server.allows))
        yield server


def test_one_press_downloads_everything_and_a_failed_download_is_resumed(admin, publisher, tmp_path):
    contributions.commune("Oullins")  # not open, so its data is left out
    risks = [{"code_insee": "69029", "risques_detail": [{"num_risque": "11", "libelle_risque_long": "Inondation"}]}]
    rows = [("1", "", "Rue Neuve", "69500", "69029", "Bron", 45.73, 4.91), *addresses.STREETS]
    ban = gzip.compress(addresses.ban_file(tmp_path / "ban.csv", rows).read_bytes())
    borders = {"type": "FeatureCollection", "features": [border("69029"), border("69149")]}
    ban_path = "/data/ban/adresses/latest/csv/adresses-69.csv.gz"
    publisher.pages = {
        "/departements/69/communes": web.Reply(json.dumps(borders).encode()),
        "/api/v1/gaspar/risques": web.Reply(json.dumps({"data": risks}).encode()),
        "/api/interpreter": web.Reply(streets.write_extract(tmp_path / "map.osm").read_bytes()),
        ban_path: web.Reply(status=503),
    }
    missing = admin.get(PAGE).context["missing"]
    assert "data-busy" in admin.post(PAGE, {"download": missing}, follow=True).text and not publisher.asked
    run_loads()
    page = admin.get(PAGE)
    assert page.context["missing"] == ["addresses"] and "HTTP 503" in page.text
    assert Outline.objects.get().territory.code == "69029" and KnownRisk.objects.get().hazard == "flood"
    assert "[bbox:45.7000,4.8000,45.8000,5.0000]" in publisher.asked[-1].query["data"]
    for content, status in ((ban[:-40], "failed"), (ban, "done")):
        publisher.pages[ban_path] = web.Reply(content)
        admin.post(PAGE, {"download": "addresses"})
        assert run_loads()["addresses"][0] == status
    assert all(state.is_present for state in queries.list_states())


def test_an_upload_is_loaded_or_its_fault_is_named_and_it_is_deleted(admin):
    code = Territory.objects.open().get().code
    assert "autre format" in upload(admin, "borders", "plan.pdf", b"%PDF-1.4")[1]
    assert "rien sur les communes" in upload(admin, "borders", "a.geojson", json.dumps(border("75056")).encode())[1]
    assert upload(admin, "borders", "a.geojson", json.dumps(border(code)).encode())[0] == "done"
    assert upload(admin, "risks", "r.csv", f"cod_commune;num_risque\n{code};11\n75056;12\n".encode())[0] == "done"
    assert "autre format" in upload(admin, "streets", "a.osm.pbf", b"cut short")[1]
    assert Outline.objects.count() == KnownRisk.objects.count() == 1 and not any(queue.get_upload_folder().iterdir())


def test_an_interrupted_load_says_so_and_can_be_started_again(admin):
    DatasetLoad.objects.create(dataset="borders", status="running", updated_at=clock.now())
    assert "déjà en cours" in admin.post(PAGE, {"download": "borders"}, follow=True).text
    with clock.freeze(clock.now() + timedelta(minutes=11)):
        assert "interrompu" in admin.get(PAGE).text
        admin.post(PAGE, {"download": "borders"})
    assert DatasetLoad.objects.get().status == "queued"


def test_each_commune_gets_the_address_file_of_its_area():
    communes = [Territory(code=code, country="BE" if "-" in code else "FR") for code in ("2A004", "97411", "BE-25112")]
    names = [url.rpartition("/")[2] for url in publishers.list_urls(Dataset.ADDRESSES, communes, None)]
    assert names == ["adresses-2A.csv.gz", "adresses-974.csv.gz", "openaddress-bewal.zip"]


def test_a_theme_is_added_renamed_and_deleted_unless_it_is_in_use(admin):
    data = {"name_fr": "Barques", "icon": "eau", "rank": 3}
    admin.post("/setup/themes/", data)
    assert admin.post("/setup/themes/", data).status_code == 422
    admin.post("/setup/themes/barques/", {**data, "name_fr": "Batardeaux"})
    theme = Theme.objects.get(name_fr="Batardeaux")
    referent = accounts.referent(contributions.commune("Bron"), theme=theme)
    assert "est utilisé" in admin.post("/setup/themes/barques/", {"delete": 1}, follow=True).text
    referent.scopes.all().delete()
    admin.post("/setup/themes/barques/", {"delete": 1})
    assert not Theme.objects.filter(pk=theme.pk).exists()


def test_an_api_key_is_shown_once_and_revoked(admin):
    secret = admin.post("/setup/api-keys/", {"name": "SDIS", "per_hour": 10}).context["secret"]
    assert secret.startswith("boucle_") and secret not in admin.get("/setup/api-keys/").text
    admin.post("/setup/api-keys/", {"revoke": "SDIS"})
    assert ApiKey.objects.get().revoked_at


def test_the_temporary_folder_of_a_killed_process_is_deleted_but_not_one_in_use(tmp_path):
    abandoned = tmp_path / f"{archive.TEMP_PREFIX}killed"
    abandoned.mkdir()
    (abandoned / "secret_key").write_text("key")
    with archive.temporary_folder(tmp_path) as used:
        (used / "secret_key").write_text("key")
        archive.delete_abandoned_folders(tmp_path)
        assert list(tmp_path.iterdir()) == [used]
