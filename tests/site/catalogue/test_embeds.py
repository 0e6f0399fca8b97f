"""The iframes for a town's own site."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from playwright.sync_api import expect

from tests.during.crisis.alerts.alerts_helpers import send
from tests.factories import rooms
from tests.site.axe import assert_accessible


@pytest.mark.parametrize("path", ["alerts", "list"])
def test_only_the_embeds_may_be_framed_and_they_ignore_the_visitor(flood, client, path):
    url = f"/t/{flood.town.slug}/embed/{path}/"
    anonymous = client.get(url)
    assert "frame-ancestors *" in anonymous["Content-Security-Policy"]
    assert "X-Frame-Options" not in anonymous
    assert not anonymous.cookies
    assert b"<form" not in anonymous.content
    client.force_login(flood.crew.mayor)
    assert client.get(url).content.count(b"href") == anonymous.content.count(b"href")
    assert client.get(f"/t/{flood.town.slug}/{path}/")["X-Frame-Options"] == "DENY"


def test_the_banner_is_not_reassuring_in_a_crisis_without_an_alert(flood, client):
    page = client.get(f"/t/{flood.town.slug}/embed/alerts/").content.decode()
    assert flood.crew.room.situation.name in page
    assert "Aucune alerte" not in page


def test_an_exercise_is_never_embedded(flood, client):
    crew = rooms.crew(is_exercise=True)
    alert = send(crew)
    exercise, url = crew.room.situation, f"/t/{flood.town.slug}/embed"
    assert client.get(f"{url}/list/", {"situation": exercise.slug}).status_code == 404
    assert alert.headline not in client.get(f"{url}/alerts/").text


@pytest.mark.look
def test_the_lines_of_the_page_work_on_another_site(flood, page, live_server, settings):
    settings.ORIGIN = live_server.url
    alert = send(flood.crew)
    for path in ("embed/alerts", "embed/list", "data"):
        page.goto(f"/t/{flood.town.slug}/{path}/")
        assert_accessible(page, dark=False)
    page.get_by_role("link", name="outils").click()
    expect(page.get_by_role("main")).to_contain_text("iframe")
    lines = "".join(page.locator("code", has_text="iframe").all_inner_texts())

    class TownSite(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(lines.encode())

    with HTTPServer(("127.0.0.1", 0), TownSite) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        try:
            page.goto(f"http://127.0.0.1:{server.server_port}/")
        finally:
            server.shutdown()
    expect(page.frame_locator("iframe >> nth=0").get_by_text(alert.texts[0]["headline"])).to_be_visible()
    expect(page.frame_locator("iframe >> nth=1").get_by_role("link", name="Écoute")).to_have_attribute(
        "target", "_blank"
    )
    assert page.context.cookies() == []
