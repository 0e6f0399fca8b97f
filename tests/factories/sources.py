"""Watched sources, and local servers that mimic the real services."""

import json
from pathlib import Path
from typing import Any

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests.factories.web import RecordedRequest, Reply, Web

SHARED = Path(__file__).resolve().parents[2].parent / "shared" / "data"
RSS = """<?xml version="1.0" encoding="{encoding}"?>
<rss version="2.0"><channel><title>Mairie de Bron</title>{items}</channel></rss>"""
ITEM = "<item><guid>{key}</guid><title>{title}</title><link>https://bron.example/{key}</link>{date}</item>"
ALERT = """<?xml version="1.0" encoding="UTF-8"?><alert xmlns="urn:oasis:names:tc:emergency:cap:1.2">
<identifier>{identifier}</identifier><sender>vigilance@example.org</sender><sent>{sent}</sent><status>{status}</status>
<msgType>{type}</msgType><scope>{scope}</scope><references>{references}</references>{infos}</alert>"""
INFO = """<info><language>{language}</language><category>Met</category><event>{event}</event><urgency>Future</urgency>
<severity>{severity}</severity><certainty>Likely</certainty><expires>{expires}</expires><senderName>Météo</senderName>
<headline>{event}</headline>{area}</info>"""
BRON = "<area><areaDesc>Bron</areaDesc><circle>45.73,4.91 5</circle></area>"
BREST = "<area><areaDesc>Brest</areaDesc><circle>48.39,-4.49 5</circle></area>"


def watch(territory: Territory, address: str, type_: SourceType = SourceType.FEED, query: str = "") -> Source:
    return Source.objects.create(
        territory=territory, type=type_, name="Source", address=address, query=query, next_at=clock.now()
    )


def rss(*items: tuple[str, str], date: str = "", encoding: str = "utf-8", said: str = "") -> Reply:
    """Build a feed from (key, title) pairs. `said` is the encoding that it declares."""
    written = "".join(ITEM.format(key=key, title=title, date=date) for key, title in items)
    text = RSS.format(encoding=said or encoding, items=written)
    return Reply(text.encode(encoding), headers={"Content-Type": "application/rss+xml"})


def alert(identifier: str, **fields: Any) -> str:
    """Build a CAP 1.2 message; `info` is the content of its info block, or a list of several."""
    now = clock.now()
    usual = {"sent": now.isoformat(), "status": "Actual", "type": "Alert", "scope": "Public", "references": ""}
    infos = fields.pop("info", [{}])
    said = {"language": "fr-FR", "event": "Vigilance orange orages", "severity": "Severe", "area": BRON}
    said["expires"] = now.replace(year=now.year + 1).isoformat()
    written = "".join(INFO.format(**{**said, **info}) for info in infos)
    return ALERT.format(identifier=identifier, infos=written, **{**usual, **fields})


class Mastodon:
    """Fake server per docs.joinmastodon.org: pages of 20 to 40 posts by id, `Link`, a quota per IP address."""

    def __init__(self, web: Web, count: int = 0) -> None:
        self.web, self.left = web, 300
        self.posts = [self.write(number) for number in range(1, count + 1)]
        web.pages["/api/v1/timelines/tag/inondation"] = self.list_posts
        web.pages["/api/v1/accounts/42/statuses"] = self.list_posts
        web.pages["/api/v1/accounts/lookup"] = lambda asked: (
            Reply(json.dumps({"id": "42", "acct": "mairie"}).encode())
            if asked.query.get("acct") == "mairie"
            else Reply(b'{"error": "Record not found"}', 404)
        )

    def write(self, number: int) -> dict[str, Any]:
        return {
            "id": str(number),
            "uri": self.web.address(f"/users/awa/statuses/{number}"),
            "url": self.web.address(f"/@awa/{number}"),
            "created_at": clock.now().isoformat(),
            "content": f"<p>Rue {number} sous l&#39;eau<br><a href='#'>#<span>inondation</span></a></p>",
            "account": {"acct": "awa"},
            "spoiler_text": "",
            "reblog": None,
        }

    def list_posts(self, asked: RecordedRequest) -> Reply:
        self.left -= 1
        most, after = min(int(asked.query.get("limit", "20")), 40), int(asked.query.get("min_id", "0"))
        page = [post for post in self.posts if int(post["id"]) > after]
        page = page[:most] if after else page[-most:]
        headers = {"X-RateLimit-Limit": "300", "X-RateLimit-Remaining": str(self.left)}
        if page:
            newer = self.web.address(f"{asked.path}?limit={most}&min_id={page[-1]['id']}")
            headers["Link"] = f'<{self.web.address("/old")}>; rel="next", <{newer}>; rel="prev"'
        return Reply(json.dumps(page[::-1]).encode(), headers=headers)
