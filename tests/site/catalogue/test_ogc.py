"""OGC API - Features: filters, paging and errors."""

import pytest
import shapely

pytestmark = pytest.mark.engine
SHELTER = "Centre d’accueil ouvert : Gymnase"  # its address has no point


def fetch_all(client, flood, layer, **query):
    features, url = [], f"/ogc/collections/{flood.town.slug}.{layer}/items"
    while url:
        page = client.get(url, query).json()
        assert page["numberReturned"] == len(page["features"])
        features += page["features"]
        url, query = next((link["href"] for link in page["links"] if link["rel"] == "next"), ""), None
    return features


def titles(features):
    return sorted(each["properties"]["title"].split(",")[0] for each in features)


@pytest.mark.parametrize("query", [{}, {"bbox": "4,45,5,46"}, {"bbox": "4,45,0,5,46,100"}, {"bbox": "170,45,5,46"}])
@pytest.mark.parametrize("limit", [1, 4, 99999])
def test_pages_hold_each_row_once(flood, client, query, limit):
    listed = client.get(f"/t/{flood.town.slug}/list/?format=json").json()["items"]
    found = fetch_all(client, flood, "initiatives", limit=limit, **query)
    assert sorted(each["id"] for each in found) == sorted(each["id"] for each in listed)


def test_a_box_is_exact_and_keeps_rows_without_a_location(flood, client):
    located = [each for each in fetch_all(client, flood, "initiatives") if each["geometry"]]
    lon, lat = max(each["geometry"]["coordinates"][::-1] for each in located)[::-1]
    assert titles(fetch_all(client, flood, "initiatives", bbox=f"{lon},{lat},{lon},{lat}", limit=1)) == [
        SHELTER,
        "Recharge de téléphones",
        "Écoute",
    ]
    beside = f"{lon},{lat + 0.000001},{lon},{lat + 0.1}"
    assert titles(fetch_all(client, flood, "initiatives", bbox=beside)) == [SHELTER, "Écoute"]


@pytest.mark.parametrize(
    ("period", "is_found"),
    [
        ("2091-03-04T22:30:00Z", True),
        ("2091-03-04T23:30:00Z", False),  # the next day in France
        ("2091-03-04T23:30:00+01:00", True),
        ("../2091-03-01T00:00:00Z", False),
        ("2091-03-01/..", True),
    ],
)
def test_a_period_filters_dated_rows_only(flood, client, period, is_found):
    assert len(fetch_all(client, flood, "initiatives", datetime=period)) == 5 + is_found


def test_each_closure_layer_has_one_type_of_geometry(flood, client):
    layers = {key: fetch_all(client, flood, key, limit=1) for key in ("closures", "closure-lines", "closure-areas")}
    types = [[each["geometry"]["type"] for each in features] for features in layers.values()]
    assert types == [["Point", "Point"], ["MultiLineString"], ["MultiPolygon"]]
    assert shapely.LinearRing(layers["closure-areas"][0]["geometry"]["coordinates"][0][0]).is_ccw
    assert len(fetch_all(client, flood, "closure-lines", bbox="4.901,45.72,4.902,45.74")) == 1  # crosses, no vertex
    assert fetch_all(client, flood, "closure-lines", bbox="4.93,45.72,4.94,45.74") == []


@pytest.mark.parametrize("layer", ["initiatives", "shelters", "closures", "resources"])
def test_a_feature_is_found_by_its_id(flood, client, layer):
    feature, url = fetch_all(client, flood, layer)[-1], f"/ogc/collections/{flood.town.slug}.{layer}/items"
    found = client.get(f"{url}/{feature['id']}").json()
    assert {name: found[name] for name in feature} == feature
    assert client.get(f"{url}/other").json()["code"] == "NotFound"


@pytest.mark.parametrize(
    "query",
    [
        "limit=0",
        "limit=x",
        "bbox=1,2,3",
        "bbox=nan,1,2,3",
        "bbox=1,50,2,40",
        "datetime=hier",
        "datetime=2031-01-02/2031-01-01",
        "after=1.2.3",
        "f=html",
        "colour=red",
    ],
)
def test_a_bad_parameter_is_named(flood, client, query):
    response = client.get(f"/ogc/collections/{flood.town.slug}.initiatives/items?{query}")
    assert response.status_code == 400
    assert query.partition("=")[0] in response.json()["description"]
