"""Local servers that enforce the documented contracts of Vigicrues, Hub'Eau and Ecowatt."""

import base64
from datetime import UTC, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import orjson

from boucle.during.watch.models import Source
from boucle.during.watch.sources.actions import poller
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
