"""A local server that answers as the publishers of public data do, from `Answers`."""

import gzip
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import cycle
from types import SimpleNamespace
from unittest import mock
from urllib.parse import urlsplit

import shapely

from boucle.foundation.core import http_client
from boucle.site.setup.datasets import client, publishers
from boucle.site.setup.datasets.actions import queue
from tests.factories import web

PATHS = {name: urlsplit(url).path for name, url in publishers.URLS.items()}
SCHOOLS = f"{PATHS['french schools']}/records"
SERVICES = f"{PATHS['services']}/api-lannuaire-administration/records"
COMPETENCE = f"{PATHS['services']}/api-lannuaire-administration-locale-competence-geographique/records"
RISKS, DISASTERS, FLOODS = "/api/v1/gaspar/risques", "/api/v1/gaspar/catnat", "/services"
SHAPES_PER_PAGE = 200  # fewer than are asked for


@dataclass
class Answers:
    code: str
    border: dict | None = None
    risks: list = field(default_factory=list)
    disasters: list = field(default_factory=list)
    services: list = field(default_factory=list)
    schools: list = field(default_factory=list)
    addresses: bytes = b""
    floods: list = field(default_factory=list)
    plans: list = field(default_factory=list)
    places: list = field(default_factory=list)
    streets: bytes = b""


def reply(content) -> web.Reply:
    return web.Reply(json.dumps(content).encode())


def rectangle(south, west, north, east, **properties) -> dict:
    ring = [[west, south], [east, south], [east, north], [west, north], [west, south]]
    return {"type": "Feature", "properties": properties, "geometry": {"type": "Polygon", "coordinates": [ring]}}


def school(code, uai, name, lat, lon, **others) -> dict:
    fields = {"identifiant_de_l_etablissement": uai, "nom_etablissement": name, "code_commune": code}
    return fields | {"type_etablissement": "Ecole", "etat": "OUVERT", "latitude": lat, "longitude": lon, **others}


def service(code, kind, name, phone) -> dict:
    pivot, phones = [{"type_service_local": kind, "code_insee_commune": [code]}], [{"valeur": phone}]
    return {
        "id": kind,
        "nom": name,
        "code_insee_commune": code,
        "pivot": json.dumps(pivot),
        "telephone": json.dumps(phones),
    }


def place(number, lat, lon, **tags) -> dict:
    return {"type": "way", "id": number, "center": {"lat": lat, "lon": lon}, "tags": tags}


def disaster(code, label, start, end) -> dict:
    dates = {"date_debut_evt": start, "date_fin_evt": end, "date_publication_jo": end}
    return {"code_insee": code, "code_national_catnat": "INTE0000001A", "libelle_risque_jo": label, **dates}


def _page_records(rows, asked) -> web.Reply:
    start = int(asked.query["offset"])
    return reply({"total_count": len(rows), "results": rows[start : start + int(asked.query["limit"])]})


def _page_gaspar(rows, asked) -> web.Reply:
    codes = asked.query["code_insee"].split(",")
    if len(codes) > 20:
        return web.Reply(status=400)
    rows = [row for row in rows if row["code_insee"] in codes]
    size = int(asked.query["page_size"])
    start = (int(asked.query["page"]) - 1) * size
    return reply({"results": len(rows), "total_pages": -(-len(rows) // size), "data": rows[start : start + size]})


def _answer_services(answers, asked) -> web.Reply:
    ids = re.findall(r'\bid="([^"]+)"', asked.query["where"]) or ["mairie"]
    return _page_records([row for row in answers.services if row["id"] in ids], asked)


def _answer_competence(answers, asked) -> web.Reply:
    ids = [row["id"] for row in answers.services if row["id"] != "mairie"]
    rows = [{"code_insee_commune": answers.code, "id_service_local": json.dumps([each])} for each in ids]
    return _page_records(rows, asked)


def _count(rows) -> web.Reply:
    return web.Reply(
        f'<?xml version="1.0"?><wfs:FeatureCollection numberMatched="{len(rows)}" numberReturned="0"/>'.encode()
    )


def _name_layer(shape) -> str:
    return f"ms:ALEA_SYNT_{shape['properties'].get('typ_inond', '01')}_{shape['properties']['scenario'].upper()}_FXX"


def _answer_floods(answers, asked) -> web.Reply:
    """Géorisques sends one shape too few if asked for their exact number, and an empty body for none."""
    rows = [each for each in answers.floods if _name_layer(each) == asked.query["typeNames"]]
    if asked.query.get("resultType") == "hits":
        return _count(rows)
    page = rows[int(asked.query.get("startIndex", 0)) :][: min(int(asked.query["count"]) - 1, SHAPES_PER_PAGE)]
    return reply({"type": "FeatureCollection", "features": page}) if page else web.Reply(b"")


def _answer_plans(answers, asked) -> web.Reply:
    match = re.fullmatch(r"suptype='(\w+)' AND BBOX\(the_geom,([-\d.,]+),'EPSG:4326'\)", asked.query["cql_filter"])
    box = shapely.box(*map(float, match[2].split(",")))
    rows = [each for each in answers.plans if box.intersects(shapely.geometry.shape(each["geometry"]))]
    rows = [each for each in rows if each["properties"]["suptype"] == match[1]]
    if asked.query.get("resultType") == "hits":
        return _count(rows)
    return reply({"type": "FeatureCollection", "features": rows})


def _be_busy_at_first(answer):
    """Overpass answers 504 when it is busy, and 429 without saying how long to wait."""
    refusals = cycle([504, 429, None])
    return lambda asked: web.Reply(status=status) if (status := next(refusals)) else answer(asked)


def _answer_overpass(answers, asked) -> web.Reply:
    return reply({"elements": answers.places}) if "out:json" in asked.query["data"] else web.Reply(answers.streets)


def _list_risks(answers) -> list:
    detail = [{"num_risque": code, "libelle_risque_long": label} for code, label in answers.risks]
    return [{"code_insee": answers.code, "risques_detail": detail}] if detail else []


@contextmanager
def serve(answers: Answers) -> Iterator[web.Web]:
    """Point every publisher at the server. `answers` may be changed meanwhile."""
    department = answers.code[:2]
    with web.serve() as server:
        server.pages = {
            f"/departements/{department}/communes": lambda asked: reply({"features": [answers.border or {}]}),
            RISKS: lambda asked: _page_gaspar(_list_risks(answers), asked),
            DISASTERS: lambda asked: _page_gaspar(answers.disasters, asked),
            SERVICES: partial(_answer_services, answers),
            COMPETENCE: partial(_answer_competence, answers),
            SCHOOLS: lambda asked: _page_records(answers.schools, asked),
            f"{PATHS['french addresses']}/adresses-{department}.csv.gz": lambda asked: web.Reply(
                gzip.compress(answers.addresses)
            ),
            FLOODS: partial(_answer_floods, answers),
            PATHS["prevention plans"]: partial(_answer_plans, answers),
            PATHS["overpass"]: _be_busy_at_first(partial(_answer_overpass, answers)),
        }
        with (
            mock.patch.dict(publishers.URLS, {name: server.address(path) for name, path in PATHS.items()}),
            mock.patch.object(http_client, "fetch", partial(http_client.fetch, allows=server.allows)),
        ):
            yield server


def run_loads() -> list[float]:
    """Return the pauses that the client would have made, in seconds."""
    pauses = []
    with mock.patch.object(client, "time", SimpleNamespace(sleep=pauses.append)):
        while queue.run_next_load():
            pass
    return pauses
