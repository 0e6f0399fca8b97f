"""Local servers that enforce the documented contracts of Météo-France, Vigicrues, Hub'Eau, KiWIS and Ecowatt."""

import base64
from datetime import UTC, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import orjson

from boucle.during.crisis.models import Source
from boucle.during.crisis.sources.actions import poller
from boucle.foundation.core import clock
from tests.factories.web import RecordedRequest, Reply, Web

PARIS = ZoneInfo("Europe/Paris")
STATION = "V300002001"


class ServerClock:
    """The time of the latest poll: a frozen clock does not reach the servers' threads."""

    now = datetime.min.replace(tzinfo=UTC)


def poll() -> None:
    ServerClock.now = clock.now()
    Source.objects.update(next_at=clock.now())
    poller.poll_due_sources()


def build_json(content: Any, status: int = 200) -> Reply:
    return Reply(orjson.dumps(content), status, {"Content-Type": "application/json"})


class Vigicrues:
    """The published URL redirects; the document holds every section of France, green ones included."""

    PATH = "/services/1/InfoVigiCru.geojson"

    def __init__(self, web: Web) -> None:
        self.issued_at = clock.now()
        self.levels: dict[str, Any] = {"RS1": 1, "BT2": 1}
        web.pages[self.PATH] = Reply(status=302, headers={"Location": "/services/InfoVigiCru.geojson"})
        web.pages["/services/InfoVigiCru.geojson"] = lambda _asked: build_json(self.build_document())

    def build_document(self) -> dict[str, Any]:
        sections = {
            "RS1": ("Rhône à Lyon", [[4.95, 45.78], [4.88, 45.76], [4.82, 45.70]]),
            "BT2": ("Odet", [[-4.1, 48.0], [-4.0, 48.1]]),
        }
        features = [
            {
                "type": "Feature",
                "properties": {"CdEntCru": code, "lbentcru": name, "NivInfViCr": self.levels[code]},
                "geometry": {"type": "MultiLineString", "coordinates": [line]},
            }
            for code, (name, line) in sections.items()
            if code in self.levels
        ]
        return {"type": "FeatureCollection", "features": features, "DtHrInfoVigiCru": self.issued_at.isoformat()}


class HubEau:
    """Millimetres, possibly null; 206 when more pages follow; 400 beyond 30 days or 20,000 rows."""

    PATH = "/api/v2/hydrometrie"
    STATIONS = (
        ("V313002001", "Le Rhône à Ternay", 4.80, 45.60),
        (STATION, "Le Rhône à Lyon [Pont Morand]", 4.84, 45.77),
        ("J421191001", "L’Odet à Ergué-Gabéric", -4.06, 48.01),
    )

    def __init__(self, web: Web) -> None:
        self.heights: dict[datetime, float | None] = {}
        web.pages[f"{self.PATH}/observations_tr"] = self.list_observations
        web.pages[f"{self.PATH}/referentiel/stations"] = self.list_stations

    def measure(self, millimetres: float | None, *, minutes_ago: int = 0) -> None:
        self.heights[(clock.now() - timedelta(minutes=minutes_ago)).astimezone(UTC).replace(microsecond=0)] = (
            millimetres
        )

    def list_observations(self, asked: RecordedRequest) -> Reply:
        query = asked.query
        since = datetime.fromisoformat(query["date_debut_obs"])
        if since < ServerClock.now - timedelta(days=30) or query.get("grandeur_hydro") not in ("H", "Q"):
            return build_json({"code": "InvalidRequest"}, 400)
        is_ours = (query["code_entite"], query["grandeur_hydro"]) == (STATION, "H")
        times = sorted((at for at in self.heights if is_ours and at >= since), reverse=query.get("sort") != "asc")
        return self.paginate(
            asked, [{"date_obs": f"{at:%Y-%m-%dT%H:%M:%SZ}", "resultat_obs": self.heights[at]} for at in times]
        )

    def list_stations(self, asked: RecordedRequest) -> Reply:
        west, south, east, north = map(float, asked.query.get("bbox", "-180,-90,180,90").split(","))
        names = ("code_station", "libelle_station", "longitude_station", "latitude_station")
        inside = [each for each in self.STATIONS if west <= each[2] <= east and south <= each[3] <= north]
        inside = [each for each in inside if asked.query.get("code_station", each[0]) == each[0]]
        return self.paginate(asked, [dict(zip(names, each, strict=True)) for each in inside])

    def paginate(self, asked: RecordedRequest, rows: list[dict[str, Any]]) -> Reply:
        size, fields = int(asked.query.get("size", "1000")), asked.query["fields"].split(",")
        if size > 20_000:
            return build_json({"code": "InvalidRequest"}, 400)
        page = [{name: row[name] for name in fields} for row in rows[:size]]
        return build_json({"count": len(rows), "data": page}, 206 if len(rows) > size else 200)


class Ecowatt:
    """A token for a POST with Basic credentials; then one call in 15 minutes, or 429."""

    SIGNALS = "/open_api/ecowatt/v5/signals"

    def __init__(self, web: Web) -> None:
        self.hours: dict[tuple[int, int], int] = {}  # by (days from today, hour)
        self.called_at: datetime | None = None
        self.refusals = 0
        web.pages["/token/oauth/"] = self.grant_token
        web.pages[self.SIGNALS] = self.list_signals

    def grant_token(self, asked: RecordedRequest) -> Reply:
        if asked.method != "POST":
            return Reply(status=405)
        if asked.headers.get("authorization") != f"Basic {base64.b64encode(b'client:secret').decode()}":
            return build_json({"error": "invalid_client"}, 401)
        return build_json({"access_token": "token", "token_type": "Bearer", "expires_in": 7200})

    def list_signals(self, asked: RecordedRequest) -> Reply:
        if asked.headers.get("authorization") != "Bearer token":
            return Reply(status=401)
        wait = (self.called_at + timedelta(minutes=15) - ServerClock.now).total_seconds() if self.called_at else 0
        if wait > 0:
            self.refusals += 1
            return Reply(status=429, headers={"Retry-After": str(round(wait))})
        self.called_at = ServerClock.now
        return build_json({"signals": [self.build_day(day) for day in (1, 0, 3, 2)]})

    def build_day(self, day: int) -> dict[str, Any]:
        midnight = datetime.combine(ServerClock.now.astimezone(PARIS).date() + timedelta(days=day), time(), PARIS)
        values = [{"pas": hour, "hvalue": self.hours.get((day, hour), hour % 2)} for hour in range(24)]
        return {"jour": midnight.isoformat(), "dvalue": max(each["hvalue"] for each in values), "values": values}


class Vigilance:
    """The key goes in the `apikey` header. Times are in UTC. Floods come without hours, and a coast is a domain."""

    PATH, KEY = "/public/DPVigilance/v1/cartevigilance/encours", "eyJ4." + "k" * 2500

    def __init__(self, web: Web) -> None:
        self.key, self.start = self.KEY, clock.now().astimezone(UTC).replace(hour=5, minute=0)
        # By domain and phenomenon: (colour, first hour, last hour), counted from `start`. Tomorrow begins at 18.
        self.colours: dict[str, dict[str, list[tuple[Any, int, int]]]] = {"FRA": {}, "69": {}, "29": {}}
        web.pages[self.PATH] = self.get_map

    def get_map(self, asked: RecordedRequest) -> Reply:
        if asked.headers.get("apikey") != self.key:
            return build_json({"code": "900901", "message": "Invalid Credentials"}, 401)
        periods = [self.build_day("J", 0, 18), self.build_day("J1", 18, 42)]
        return build_json({"product": {"update_time": self.format_hour(0), "periods": periods}})

    def format_hour(self, hour: int) -> str:
        return f"{self.start + timedelta(hours=hour):%Y-%m-%dT%H:%M:%SZ}"

    def build_day(self, name: str, first: int, last: int) -> dict[str, Any]:
        domains = []
        for code, phenomena in self.colours.items():
            items = [self.build_item(number, spans, first, last) for number, spans in {"1": [], **phenomena}.items()]
            highest = max(each["phenomenon_max_color_id"] or 1 for each in items)
            domains.append({"domain_id": code, "max_color_id": highest, "phenomenon_items": items})
        times = {"begin_validity_time": self.format_hour(first), "end_validity_time": self.format_hour(last)}
        return {"echeance": name, **times, "timelaps": {"domain_ids": domains}}

    def build_item(self, number: str, spans: list[tuple[Any, int, int]], first: int, last: int) -> dict[str, Any]:
        hours = [
            {
                "begin_time": self.format_hour(max(a, first)),
                "end_time": self.format_hour(min(b, last)),
                "color_id": colour,
            }
            for colour, a, b in spans
            if a < last and b > first
        ]
        highest = max((each["color_id"] for each in hours), default=1)
        return {
            "phenomenon_id": number,
            "phenomenon_max_color_id": highest,
            "timelaps_items": [] if number == "4" else hours,
        }


class Kiwis:
    """Metres, possibly null, in local time with an offset. Each network has its own datasource and group."""

    NETWORKS = (("SPW", "0", "1962373"), ("VMM", "1", "192780"), ("HIC", "4", "156163"))
    SERIES = (  # network, id, series, unit, station number and name, longitude, latitude, days since its last value
        ("SPW", "11", "05-Hauteur.Complet", "m", "6228", "Chaudfontaine", 5.65, 50.59, 0),
        ("SPW", "12", "10-Hauteur.1h.Moyen", "m", "6228", "Chaudfontaine", 5.65, 50.59, 0),
        ("SPW", "13", "05-Hauteur.Complet", "m", "L0001", "Fermée", 5.69, 50.57, 900),
        ("SPW", "14", "05-Debit.Complet", "m³/s", "L0002", "Débit seul", 5.69, 50.57, 0),
        ("SPW", "15", "05-Hauteur.Complet", "m", "9109", "Sans position", "", "", 0),
        ("VMM", "21", "P.15", "m", "L11_047", "Moelingen/Berwijn", 5.72, 50.75, 0),
        ("HIC", "31", "Pv", "m", "zes57a-1066", "Melle/Zeeschelde", 3.80, 51.00, 0),
    )

    def __init__(self, web: Web) -> None:
        self.heights: dict[str, list[tuple[datetime, float | None]]] = {each[1]: [] for each in self.SERIES}
        self.now = clock.now()
        web.pages.update({f"/{network}/KiWIS": self.answer for network, _source, _group in self.NETWORKS})

    def answer(self, asked: RecordedRequest) -> Reply:
        network, datasource, group = next(each for each in self.NETWORKS if each[0] in asked.path)
        query, common = asked.query, {"service": "kisters", "type": "queryServices", "format": "json"}
        own = [each for each in self.SERIES if each[0] == network]
        if query.items() >= {**common, "datasource": datasource}.items():
            if query["request"] == "getTimeseriesValueLayer" and query["timeseriesgroup_id"] == group:
                return build_json([self.describe(each, query["md_returnfields"].split(",")) for each in own])
            if query["request"] == "getTimeseriesValues" and query["ts_id"] in [each[1] for each in own]:
                since, until = datetime.fromisoformat(query["from"]), datetime.fromisoformat(query["to"])
                rows = [[self.format(at), value] for at, value in self.heights[query["ts_id"]] if since <= at <= until]
                return build_json([{"ts_id": query["ts_id"], "columns": "Timestamp,Value", "data": rows}])
        return build_json({"code": "InvalidParameterValue"}, 400)

    def describe(self, series: tuple[Any, ...], fields: list[str]) -> dict[str, Any]:
        _network, *values, lon, lat, days = series
        known = dict(zip(("ts_id", "ts_name", "ts_unitsymbol", "station_no", "station_name"), values, strict=True))
        always = {
            "station_longitude": lon,
            "station_latitude": lat,
            "timestamp": self.format(self.now - timedelta(days)),
        }
        return always | {name: known[name] for name in fields}

    def format(self, at: datetime) -> str:
        return at.astimezone(PARIS).isoformat(timespec="milliseconds")
