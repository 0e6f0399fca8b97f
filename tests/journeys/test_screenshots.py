"""The README's screenshots, from the demo data. BOUCLE_SCREENSHOTS=1 (`make screenshots`) writes them to docs/."""

from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.urls import reverse
from PIL import Image
from playwright.sync_api import Page
from pytest_django import Settings

from boucle.before.dominos.models import Schedule
from boucle.demo import liege_basin, roles, seed, tour
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.basemap import loader, tilefile
from tests.journeys.screenshots_helpers import FOLDER, IS_FOR_README, PLAIN

WIDTH, HEIGHT = 1280, 860


@pytest.fixture
def streets(own_demo: None, settings: Settings, tmp_path: Path) -> Iterator[None]:
    settings.DATA = tmp_path
    loader.load_basemap(seed.DATA_DIR / "streets.geojson.gz", lambda *said: None)
    yield
    tilefile.clear_basemap_cache()


@pytest.mark.look
@pytest.mark.exhaustive
@pytest.mark.usefixtures("streets")
def test_the_readme_screenshots_come_from_the_demo_data(page: Page, settings: Settings, tmp_path: Path) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    territory, flood = villeurbanne.get_town(), roles.find_flood()
    page.set_viewport_size({"width": WIDTH, "height": HEIGHT})
    folder = FOLDER if IS_FOR_README else tmp_path
    capture(page, try_role(page, "resident"), folder / "home.png")
    capture(page, f"/t/{territory.slug}/list/", folder / "list.png")
    capture(page, f"/f/{seen_lately().reference}/", folder / "fiche.png")
    capture(page, try_role(page, "mayor"), folder / "crisis.png")
    capture(page, reverse("crisis:map", args=[flood.pk]), folder / "crisis-map.png", zooms=2)
    capture(page, "/moderation/pending/", folder / "moderation.png")
    page.context.clear_cookies()
    capture(page, tour.STOPS["2"].find_url(flood), folder / "plan.png")
    capture(page, reverse("dominos:run", args=[dominos_slug(), liege_basin.SCHEDULE_SLUG]), folder / "dominos.png")
    capture(page, reverse("lessons:loop", args=[territory.slug]), folder / "loop.png")
    basin = liege_basin.get_plan().shared_with.get()
    capture(page, reverse("library:list", args=[basin.slug]), folder / "library.png")


def dominos_slug() -> str:
    return Schedule.objects.get(slug=liege_basin.SCHEDULE_SLUG).inventory.slug


def seen_lately() -> Contribution:
    """The fiche checked last among those that say where and when."""
    fiches = Contribution.objects.filter(state=State.PUBLISHED, lat__isnull=False, initiative__hours__gt="")
    return fiches.latest("verified_at")


def try_role(page: Page, role: str) -> str:
    """Choose a role on the landing page, and return the URL that it leads to."""
    page.goto("/")
    page.locator(f'form[action="/demo/{role}/"] button:not([name])').click()
    page.wait_for_url(lambda url: urlsplit(url).path != "/")
    return page.url


def capture(page: Page, address: str, file: Path, *, zooms: int = 0) -> None:
    """Capture the settled page; a page error fails the test when it closes."""
    answer = page.goto(address, wait_until="networkidle")
    assert answer is not None
    assert answer.ok, f"{address} answers {answer.status}"
    assert page.get_by_role("heading", level=1).count() == 1
    for _ in range(zooms):
        page.locator(".leaflet-control-zoom-in").click()
        page.wait_for_timeout(700)  # the map moves, then its tiles fade in
    file.parent.mkdir(exist_ok=True)
    page.screenshot(path=file, animations="disabled")
    with Image.open(file) as picture:
        assert (picture.format, picture.size) == ("PNG", (WIDTH, HEIGHT))
        colours = picture.convert("RGB").getcolors(WIDTH * HEIGHT)
    assert len(colours or []) > PLAIN, f"{file.name} shows almost nothing"
