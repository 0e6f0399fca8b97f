"""Photograph a running demo for the READMEs and the manual: `python -m tests.screenshots LANGUAGE URL`."""

import shutil
import sys

from playwright.sync_api import sync_playwright

from tests.journeys.screenshots_helpers import FOLDER

README_STOPS = {"delphi": 1, "home": 4, "lesson": 6, "directory": 8, "crisis": 5}
MANUAL_STOPS = {"plan": 2, "dominos": 3}
MANUAL_PAGES = {
    "moderation": "/moderation/pending/",
    "list": "/t/villeurbanne/list/",
    "loop": "/t/villeurbanne/lessons/loop/",
    "library": "/t/villeurbanne/library/",
}


def enter_stop(page, number):
    """Take the stop's role, and return its URL."""
    page.goto("/")
    page.click(f'button[name="stop"][value="{number}"]')
    page.wait_for_url(lambda url: "tour=" in url)
    return page.url


def capture(page, url, file):
    assert page.goto(url).ok, url
    page.wait_for_timeout(1500)  # maps fade in
    page.locator(".banner--bottom").evaluate_all("banners => banners.forEach(each => each.remove())")
    page.screenshot(path=file, animations="disabled")


def main(language, origin):
    has_manual = language == "en"
    folder = FOLDER if has_manual else FOLDER / language
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(base_url=origin, locale=language, viewport={"width": 1280, "height": 860})
        for name, number in (MANUAL_STOPS | README_STOPS if has_manual else README_STOPS).items():
            capture(page, enter_stop(page, number), folder / f"{name}.png")
        pages = {"crisis-map": page.url.partition("?")[0] + "map/", **MANUAL_PAGES}
        for name, url in pages.items() if has_manual else ():
            capture(page, url, folder / f"{name}.png")


if __name__ == "__main__":
    main(*sys.argv[1:])
