"""A hosted commune loads its own public data, and nobody else's."""

import json
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import IntegrityError

from boucle.before.town.models import Finding
from boucle.foundation.core import clock
from boucle.foundation.territories.models import DatasetLoad, KnownRisk, Outline, Street
from boucle.site.setup.datasets import queries
from boucle.site.setup.datasets.actions import queue
from tests.factories import addresses, groups, publishers
from tests.factories.lesson_pages import client_for
from tests.site.public_data.conftest import BRON, HOUSES, PAGE

OWN_PAGE, LIMONEST = "/t/bron/town/found/sources/", "69116"


@pytest.fixture
def hosting(open_site):
    return groups.hosting()


def upload(town, dataset, name, content):
    data = {"upload": dataset, "file": SimpleUploadedFile(name, content)}
    client_for(town.lead).post(f"/t/{town.place.slug}/town/found/sources/", data)
    publishers.run_loads()
    return DatasetLoad.objects.filter(commune=town.place, dataset=dataset).first()


def test_one_button_loads_all_but_the_street_map(hosting, server):
    client = client_for(hosting.bron.lead)
    assert f'action="{OWN_PAGE}"' in client.get("/t/bron/town/").text
    assert client.post(OWN_PAGE, {"download": "missing"}, follow=True).text.count("data-busy") == 9
    assert "data-busy" not in client_for(hosting.limonest.lead).get("/t/limonest/town/found/sources/").text
    publishers.run_loads()
    assert set(DatasetLoad.objects.exclude(dataset="ppr").values_list("status", flat=True)) == {"done"}
    assert {each.town for each in Finding.objects.all()} == {hosting.bron.place} and KnownRisk.objects.count() == 2
    assert OWN_PAGE in client.get("/t/bron/town/found/").text
    assert not any(each.is_settled for place in (None, hosting.limonest.place) for each in queries.list_states(place))


def test_a_file_replaces_nothing_of_a_neighbour(hosting, tmp_path):
    for town, street in ((hosting.limonest, "Rue Vraie"), (hosting.bron, "Rue Fausse")):
        rows = [*HOUSES, ("1", "", street, "69760", LIMONEST, "Limonest", 45.83, 4.77)]
        assert (
            upload(town, "addresses", "a.csv", addresses.ban_file(tmp_path / "a.csv", rows).read_bytes()).status
            == "done"
        )
    assert Street.objects.get(territory=hosting.limonest.place).names == "Rue Vraie"


@pytest.mark.parametrize(("code", "message"), [(BRON, "englobe une autre"), (LIMONEST, "rien sur votre commune")])
def test_a_border_cannot_be_a_neighbours_or_take_one_in(hosting, code, message):
    borders = {"type": "FeatureCollection", "features": [publishers.rectangle(45.6, 4.7, 45.9, 5.0, code=code)]}
    assert message in upload(hosting.bron, "borders", "b.geojson", json.dumps(borders).encode()).message
    assert not Outline.objects.exists()


def test_the_street_map_and_the_pages_of_others_are_refused(hosting):
    assert upload(hosting.bron, "streets", "map.osm", b"<osm/>") is None
    asked = [
        (hosting.bron, PAGE),
        (hosting.limonest, OWN_PAGE),
        (hosting.group, OWN_PAGE),
        (hosting.group, f"/t/{hosting.group.place.slug}/town/found/sources/"),
    ]
    assert [client_for(town.lead).post(url, {"download": "missing"}).status_code for town, url in asked] == [
        403,
        403,
        403,
        404,
    ]


def test_a_yearly_check_repeats_no_download_of_a_neighbour(hosting):
    for town in (hosting.bron, hosting.limonest):
        queue.request_load(dataset="risks", commune=town.place)
    DatasetLoad.objects.update(status="done", updated_at=clock.now() - timedelta(days=365))
    queue.look_again(town=hosting.bron.place)
    assert DatasetLoad.objects.get(status="queued").commune == hosting.bron.place


@pytest.mark.parametrize("is_own", [True, False])
def test_a_dataset_has_one_load_for_the_site_and_one_for_each_commune(hosting, is_own):
    commune = hosting.bron.place if is_own else None
    queue.request_load(dataset="risks", commune=commune)
    with pytest.raises(IntegrityError):
        DatasetLoad.objects.create(dataset="risks", commune=commune, updated_at=clock.now())
