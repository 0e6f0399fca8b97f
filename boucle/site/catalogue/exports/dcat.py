"""Build the DCAT-AP catalogue, following the rules of data.gouv.fr's harvester.

See docs/reference/open-data.md. Import this module only when it is needed, because rdflib is large.
"""

from collections.abc import Sequence
from typing import Any
from uuid import UUID, uuid5

import shapely
from django.conf import settings
from django.utils.translation import gettext_lazy as _
from rdflib import DCAT, DCTERMS, FOAF, RDF, SKOS, BNode, Graph, Literal, Namespace, URIRef

from boucle.commons.opendata.datasets.engine import Dataset, Summary
from boucle.commons.opendata.datasets.shared import build_url
from boucle.foundation.core.languages import get_country, name_licence_lazy, use_language
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.exports import files
from boucle.site.catalogue.queries import datasets

# A dataset's identifier is derived from this UUID, the territory's code and the dataset's key. Never change any of
# them: portals would list the dataset twice.
NAMESPACE = UUID("3d1b6f0e-5a57-4c0b-9d55-0c6f3b8a7e21")
EU = Namespace("http://publications.europa.eu/resource/authority/")
HYDRA = Namespace("http://www.w3.org/ns/hydra/core#")
VCARD = Namespace("http://www.w3.org/2006/vcard/ns#")
WKT = URIRef("http://www.opengis.net/ont/geosparql#wktLiteral")
PREFIXES = {"dcat": str(DCAT), "dct": str(DCTERMS), "foaf": str(FOAF), "hydra": str(HYDRA), "vcard": str(VCARD)}
MIXED_LICENCES = name_licence_lazy(
    _("Some rows are not under %(licence)s: the “licence” column gives the licence of each.")
)


class Catalogue:
    def __init__(self, url: str, territories: Sequence[Territory]) -> None:
        self.graph = Graph()
        for prefix, namespace in PREFIXES.items():
            self.graph.bind(prefix, namespace, replace=True)
        self.node = self.add(URIRef(url), DCAT.Catalog)
        name = Literal(settings.BOUCLE["PUBLISHER"] or settings.BOUCLE["NAME"])
        self.publisher = self.add(URIRef(build_url("site:about")), FOAF.Agent, (FOAF.name, name))
        self.contact = None
        if email := settings.BOUCLE["CONTACT"]:
            self.contact = self.add(BNode(), VCARD.Kind, (VCARD.fn, name), (VCARD.hasEmail, URIRef(f"mailto:{email}")))
        self.add(
            self.node,
            DCAT.Catalog,
            (DCTERMS.title, Literal(settings.BOUCLE["NAME"])),
            *_localize(DCTERMS.description, _("Open data on preparing for a crisis, running it and learning from it.")),
            (DCTERMS.publisher, self.publisher),
            (FOAF.homepage, self.add(URIRef(build_url("site:home")), FOAF.Document)),
        )
        for territory in territories:
            for dataset in datasets.get_datasets().values():
                self.graph.add((self.node, DCAT.dataset, self.add_dataset(territory, dataset)))

    def add(self, node: Any, kind: URIRef, *properties: tuple[URIRef, Any]) -> Any:
        """Add a typed node and return it. Properties whose value is None are left out."""
        for predicate, value in ((RDF.type, kind), *properties):
            if value is not None:
                self.graph.add((node, predicate, value))
        return node

    def add_page(self, url: str, *, total: int, next_url: str | None) -> None:
        view = self.add(URIRef(url), HYDRA.PartialCollectionView, (HYDRA.next, next_url and URIRef(next_url)))
        self.add(self.node, HYDRA.Collection, (HYDRA.view, view), (HYDRA.totalItems, Literal(total)))

    def add_dataset(self, territory: Territory, dataset: Dataset) -> Any:
        summary = dataset.summarize(territory)
        page = f"{build_url('catalogue:page', territory.slug)}#{dataset.key}"
        frequency = EU["frequency/CONT" if dataset.is_live else "frequency/IRREG"]
        period = summary.first_at and self.add(
            BNode(),
            DCTERMS.PeriodOfTime,
            (DCAT.startDate, Literal(summary.first_at.date())),
            (DCAT.endDate, Literal(max(summary.first_at, summary.changed_at or summary.first_at).date())),
        )
        extensions = files.list_extensions(dataset, summary)
        return self.add(
            URIRef(build_identifier(territory, dataset)),
            DCAT.Dataset,
            (DCTERMS.identifier, Literal(build_identifier(territory, dataset))),
            *_localize(DCTERMS.title, dataset.title, f" – {territory.name}"),
            *_localize(DCTERMS.description, dataset.description),
            *((DCAT.keyword, Literal(word, lang=settings.LANGUAGE_CODE)) for word in dataset.keywords.split(", ")),
            (DCAT.theme, self.add(EU["data-theme/JUST"], SKOS.Concept, *_localize(SKOS.prefLabel, _("Public safety")))),
            (DCAT.landingPage, self.add(URIRef(page), FOAF.Document)),
            (DCAT.contactPoint, self.contact),
            (DCTERMS.publisher, self.publisher),
            (DCTERMS.accrualPeriodicity, self.add(frequency, DCTERMS.Frequency)),
            (DCTERMS.modified, summary.changed_at and Literal(summary.changed_at)),
            (DCTERMS.temporal, period),
            (DCTERMS.spatial, self.add_location(territory)),
            *((DCAT.distribution, self.add_distribution(territory, dataset, summary, each)) for each in extensions),
        )

    def add_location(self, territory: Territory) -> Any:
        if (box := datasets.get_extent(territory)) is None:
            return None
        wkt = Literal(shapely.to_wkt(shapely.box(box.west, box.south, box.east, box.north)), datatype=WKT)
        return self.add(BNode(), DCTERMS.Location, (DCAT.bbox, wkt))

    def add_distribution(self, territory: Territory, dataset: Dataset, summary: Summary, extension: str) -> Any:
        format_ = files.FORMATS[extension]
        url = URIRef(build_url("catalogue:file", territory.slug, dataset.key, extension))
        media_type = URIRef(f"http://www.iana.org/assignments/media-types/{format_.media_type}")
        schema = URIRef(build_url("catalogue:schema", dataset.key))
        if summary.is_open_licence:
            terms = (DCTERMS.license, self.add(URIRef(get_country().licence.url), DCTERMS.LicenseDocument))
        else:
            terms = (
                DCTERMS.rights,
                self.add(BNode(), DCTERMS.RightsStatement, *_localize(DCTERMS.description, MIXED_LICENCES)),
            )
        return self.add(
            url + "#distribution",
            DCAT.Distribution,
            (DCTERMS.title, Literal(f"{dataset.key}.{extension}")),
            *_localize(DCTERMS.description, dataset.title, f" ({format_.label})"),
            (DCAT.accessURL, url),
            (DCAT.downloadURL, url),
            (DCTERMS.format, self.add(EU[f"file-type/{format_.file_type}"], DCTERMS.MediaTypeOrExtent)),
            (DCAT.mediaType, self.add(media_type, DCTERMS.MediaType)),
            (DCTERMS.conformsTo, self.add(schema, DCTERMS.Standard) if extension in ("csv", "xlsx") else None),
            (DCTERMS.modified, summary.changed_at and Literal(summary.changed_at)),
            terms,
        )

    def serialize(self, syntax: str) -> bytes:
        # The JSON-LD context is inline, because harvesting fails when a remote context is unreachable.
        options: dict[str, Any] = {"context": PREFIXES} if syntax == "json-ld" else {}
        return bytes(self.graph.serialize(format=syntax, encoding="utf-8", **options))


def build_identifier(territory: Territory, dataset: Dataset) -> str:
    return uuid5(NAMESPACE, f"{territory.code}/{dataset.key}").urn


def _localize(predicate: URIRef, text: Any, suffix: str = "") -> list[tuple[URIRef, Literal]]:
    literals = []
    for code, _name in settings.LANGUAGES:
        with use_language(code):
            literals.append((predicate, Literal(f"{text}{suffix}", lang=code)))
    return literals
