"""Uploaded map data, themes and API keys, from the administrator's pages."""

import json
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from boucle.commons.opendata.models import ApiKey
from boucle.foundation.core import clock
from boucle.foundation.server.actions import bootstrap
from boucle.foundation.server.backups import archive
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.basemap import tilefile
from boucle.foundation.territories.models import DatasetLoad, KnownRisk, Outline, Territory
from boucle.site.setup.datasets.actions import queue
from tests.factories import accounts, contributions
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
