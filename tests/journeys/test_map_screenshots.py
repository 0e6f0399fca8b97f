"""Map screenshots for docs/how-to: three zooms, light and dark, desktop and phone.

Like those of the README, they are written by `make screenshots`.
"""

import io
from collections.abc import Iterator
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Page, expect
from pytest_django import Settings

from boucle.demo import seed
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.foundation.territories.basemap import loader, tilefile
from boucle.foundation.territories.models import Territory
from tests.journeys.screenshots_helpers import FOLDER, IS_FOR_README, PLAIN

GAP, COLOURS, HEIGHT = 6, 96, 350
HERE = {"latitude": 45.7655, "longitude": 4.8795}
FARTHER = (0, 2, 2)  # clicks on “−” before each screenshot: a street, a quarter, a town
FORMS = {"desk": 900, "phone": 375}  # widths of a window


@pytest.fixture
def territory(own_demo: None, settings: Settings, tmp_path: Path) -> Iterator[Territory]:
    settings.DATA = tmp_path
    loader.load_basemap(seed.DATA_DIR / "streets.geojson.gz", lambda *said: None)
    yield villeurbanne.get_town()
    tilefile.clear_basemap_cache()


@pytest.mark.look
@pytest.mark.exhaustive
def test_the_map_has_streets_at_every_zoom_by_day_and_by_night(
    page: Page, territory: Territory, tmp_path: Path
) -> None:
    page.context.grant_permissions(["geolocation"])
    page.context.set_geolocation(HERE)  # type: ignore[arg-type]  # a plain dictionary of two numbers
    for name, width in FORMS.items():
        page.set_viewport_size({"width": width, "height": 900})
        rows = [capture_zooms(page, territory, scheme) for scheme in ("light", "dark")]
        for light, dark in zip(*rows, strict=True):
            assert light.getpixel((3, HEIGHT // 2)) != dark.getpixel((3, HEIGHT // 2))
            assert min(len(one.getcolors(1 << 20) or []) for one in (light, dark)) > PLAIN
        sheet = join_images(rows if name == "phone" else [list(pair) for pair in zip(*rows, strict=True)])
        file = (FOLDER if IS_FOR_README else tmp_path) / f"map-{name}.png"
        sheet.quantize(COLOURS).save(file, optimize=True)


def capture_zooms(page: Page, territory: Territory, scheme: str) -> list[Image.Image]:
    page.emulate_media(color_scheme="dark" if scheme == "dark" else "light")
    page.goto(f"/t/{territory.slug}/list/?vue=carte")
    page.get_by_role("button", name="Ma position").click()
    page.locator(".spot.here").wait_for()
    pictures = []
    for presses in FARTHER:
        for _ in range(presses):
            page.get_by_role("button", name="Dézoomer").click()
            page.wait_for_timeout(400)  # of its movement: a press meanwhile is lost
        page.wait_for_load_state("networkidle")
        expect(page.locator(".leaflet-tile:not(.leaflet-tile-loaded)")).to_have_count(0)
        page.wait_for_timeout(300)  # tiles fade in
        taken = Image.open(io.BytesIO(page.locator(".leaflet-place").screenshot())).convert("RGB")
        top = (taken.height - HEIGHT) // 2
        pictures.append(taken.crop((0, top, min(taken.width, 560), top + HEIGHT)))
    return pictures


def join_images(rows: list[list[Image.Image]]) -> Image.Image:
    wide, tall = rows[0][0].width + GAP, HEIGHT + GAP
    sheet = Image.new("RGB", (wide * len(rows[0]) - GAP, tall * len(rows) - GAP), "white")
    for row, pictures in enumerate(rows):
        for column, picture in enumerate(pictures):
            sheet.paste(picture, (column * wide, row * tall))
    return sheet
