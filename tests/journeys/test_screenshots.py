"""The README's screenshots, from the demo data. BOUCLE_SCREENSHOTS=1 (`make screenshots`) writes them to docs/."""

import os
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.urls import reverse
from PIL import Image
from playwright.sync_api import Page
from pytest_django import Settings

from boucle.before.dominos.models import Schedule
from boucle.before.plans.models import Plan
from boucle.demo import liege_basin, roles, seed, tour, villeurbanne
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.basemap import loader, tilefile
from boucle.foundation.territories.models import Territory
from config import translations
from tests.factories import demo as demo_factories

IS_FOR_README = os.environ.get("BOUCLE_SCREENSHOTS") == "1"
FOLDER = Path(__file__).parents[2] / "docs" / "screenshots"
WIDTH, HEIGHT = 1280, 860
PLAIN = 100  # colours: fewer is no page but a blank or an error


@pytest.fixture
def plan(request: pytest.FixtureRequest, transactional_db: None) -> Plan:
    """The plan of a seeded demo; with every fiche when writing the README's screenshots."""
    if not IS_FOR_README:
        request.getfixturevalue("own_demo")
        return demo_factories.get_demo_plan()
    translations.compile_all()
    demo_factories.seed_fiches(None)
    seed.seed_participation()
    villeurbanne.seed_cycle()
    made = demo_factories.seed_plan_demo()
    while jobs.process_outbox():
        pass
    return made


@pytest.fixture
def streets(settings: Settings, tmp_path: Path) -> Iterator[None]:
    settings.DATA = tmp_path
    loader.load_basemap(seed.DATA_DIR / "streets.geojson.gz", lambda *said: None)
    yield
    tilefile.clear_basemap_cache()


@pytest.mark.look
@pytest.mark.exhaustive
@pytest.mark.usefixtures("streets")
def test_the_readme_screenshots_come_from_the_demo_data(
    page: Page, settings: Settings, tmp_path: Path, plan: Plan
) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    territory, flood = Territory.objects.get(name=seed.BASIN_NAME), roles.find_flood()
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
    basin = plan.shared_with.get()
    capture(page, reverse("lessons:loop", args=[basin.slug]), folder / "loop.png")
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
