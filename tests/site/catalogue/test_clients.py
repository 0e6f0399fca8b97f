"""Standard clients read a running site and get the rows that its pages show."""

import csv
import io
import os
import re
import shutil
import subprocess
import sys
from urllib.request import urlopen

import pytest

from boucle.site.catalogue.queries import datasets

OGR2OGR = shutil.which("ogr2ogr", path=f"{sys.prefix}/bin{os.pathsep}{os.environ['PATH']}")  # see tests/gdal.sh
pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")  # the clients' own


@pytest.fixture
def site(live_server, settings, monkeypatch):
    settings.ORIGIN = live_server.url
    monkeypatch.setenv("no_proxy", "*")
    return live_server.url


def list_shown(client, url, prefix):
    return set(re.findall(rf'href="/{prefix}/(\w+)/"', client.get(url).content.decode()))


def references(urls):
    return {url.split("/")[-2] for url in urls}


@pytest.mark.slow
@pytest.mark.skipif(not OGR2OGR and not os.environ.get("CI"), reason="run tests/gdal.sh first")
def test_gdal_and_owslib_read_the_layers(flood, site, client):
    from owslib.ogcapi.features import Features

    slug = flood.town.slug
    shown = list_shown(client, f"/t/{slug}/list/", "f")

    def convert(layer, *options):
        command = [OGR2OGR, "-f", "CSV", "/vsistdout/", f"OAPIF:{site}/ogc/", f"{slug}.{layer}", "-oo", "PAGE_SIZE=4"]
        done = subprocess.run(
            [*command, "-lco", "GEOMETRY=AS_WKT", *options], capture_output=True, text=True, check=True
        )
        assert done.stderr == ""
        return list(csv.DictReader(io.StringIO(done.stdout)))

    assert {row["reference"] for row in convert("initiatives")} == shown
    assert len(shown) == 6
    assert [(row["name"], row["occupancy"]) for row in convert("shelters")] == [("Gymnase", "3")]
    (road,) = convert("closure-lines", "-spat", "4.8", "45.7", "5", "45.8")
    assert road["WKT"] == "MULTILINESTRING ((4.9 45.73,4.92 45.73))"

    service = Features(f"{site}/ogc/")
    assert len(service.feature_collections()) == 6
    assert service.api()["openapi"] == "3.0.3"
    closures = service.collection_items(f"{slug}.closures", bbox=[4, 45, 5, 46])["features"]
    notices = client.get(f"/t/{slug}/checked/").content.decode()
    assert [each["properties"]["url"].removeprefix(site) in notices for each in closures] == [True, True]


def test_frictionless_validates_every_csv_file_that_rdflib_finds_in_the_demo(own_demo, site, client):
    import frictionless
    from rdflib import DCAT, DCTERMS, Graph

    with urlopen(f"{site}/catalogue.jsonld") as response:  # the test's own server
        graph = Graph().parse(data=response.read(), format="json-ld")
    rows = {key: [] for key in datasets.get_datasets()}
    for distribution, url in graph.subject_objects(DCAT.downloadURL):
        if url.endswith(".csv"):
            schema = frictionless.Schema.from_descriptor(str(graph.value(distribution, DCTERMS.conformsTo)))
            with frictionless.Resource(str(url), schema=schema) as resource:
                found = list(resource.row_stream)
                assert [error.message for each in (resource.header, *found) for error in each.errors] == [], url
            rows[url.rpartition("/")[2].removesuffix(".csv")] += found
            page = url.partition("/data/")[0].removeprefix(site)
            for key, path, prefix in (
                ("initiatives", "list", "f"),
                ("lessons", "lessons", "l"),
                ("library", "library", "b"),
            ):
                if url.endswith(f"/{key}.csv"):
                    assert list_shown(client, f"{page}/{path}/", prefix) <= references(row["url"] for row in found), url
    assert all(rows[key] for key in ("initiatives", "resources", "lessons", "library", "results"))
