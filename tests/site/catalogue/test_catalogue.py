"""The DCAT-AP catalogue, against its shapes and the rules of data.gouv.fr's harvester."""

import pytest
from rdflib import DCAT, DCTERMS, RDF, Graph, URIRef

from boucle.foundation.core import countries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import actions as territories_actions
from boucle.site.catalogue import views as catalogue_views
from boucle.site.catalogue.exports import dcat
from tests.conftest import SHARED
from tests.factories import contributions

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")  # rdflib's, about its own internals


def parse(client, url):
    response = client.get(url)
    assert response.status_code == 200
    return Graph().parse(data=response.content, format=response["Content-Type"].partition(";")[0])


@pytest.mark.shared
@pytest.mark.parametrize("shapes", ["2.1.1-shapes", "3.0.1-shapes", "3.0.1-range"])
def test_the_catalogue_conforms(flood, client, settings, shapes):
    import pyshacl

    settings.BOUCLE = {**settings.BOUCLE, "CONTACT": "mairie@example.org", "PUBLISHER": "Ville de Bron"}
    rules = Graph().parse(SHARED / "data/catalogues-dcat" / f"dcat-ap-{shapes}.ttl")
    conforms, _graph, text = pyshacl.validate(parse(client, "/catalogue.ttl"), shacl_graph=rules)
    assert conforms, text


def test_the_three_syntaxes_agree_and_every_link_answers(flood, client):
    graphs = [parse(client, f"/catalogue.{extension}") for extension in catalogue_views.SYNTAXES]
    assert len({(len(graph), frozenset(graph.objects(None, DCAT.downloadURL))) for graph in graphs}) == 1
    assert isinstance(client.get("/catalogue.jsonld").json()["@context"], dict)
    graph = graphs[0]
    links = {
        url for link in (DCAT.downloadURL, DCTERMS.conformsTo, DCAT.landingPage) for url in graph.objects(None, link)
    }
    assert {client.get(url).status_code for url in links} == {200}
    for dataset in graph.subjects(RDF.type, DCAT.Dataset):
        assert min(map(len, graph.objects(dataset, DCTERMS.description))) > 100  # a point of the quality score
        assert graph.value(dataset, DCTERMS.spatial)


def test_identifiers_outlive_a_new_name_and_a_new_origin(flood, client, settings):
    before = set(parse(client, "/catalogue.ttl").objects(None, DCTERMS.identifier))
    flood.town.name, flood.town.slug, settings.ORIGIN = "Bron-Neuf", "bron-neuf", "https://autre.example"
    flood.town.save()
    assert set(parse(client, "/catalogue.ttl").objects(None, DCTERMS.identifier)) == before
    assert len(before) == 7


def test_pages_follow_one_another(flood, client, monkeypatch):
    territories_actions.open_territory(territory=contributions.commune("Oullins"))
    monkeypatch.setattr(catalogue_views, "TERRITORIES_PER_PAGE", 1)
    first = parse(client, "/catalogue.rdf")
    second = parse(client, next(first.objects(None, dcat.HYDRA.next)))
    assert len(set((first + second).subjects(RDF.type, DCAT.Dataset))) == 14
    assert (None, dcat.HYDRA.next, None) not in second
    assert (None, dcat.HYDRA.next, None) not in parse(client, f"/catalogue.rdf?territory={flood.town.slug}")
    assert client.get("/catalogue.rdf?page=3").status_code == 404


def test_mixed_licences_are_not_declared_open(flood, client):
    Contribution.objects.filter(title="Écoute").update(licence="NOASSERTION")
    graph = parse(client, "/catalogue.ttl")
    licences = {
        url.rpartition("/")[2]: graph.value(each, DCTERMS.license)
        for each, url in graph.subject_objects(DCAT.downloadURL)
    }
    assert (licences["initiatives.csv"], licences["shelters.csv"]) == (None, URIRef(countries.FRANCE.licence.url))
