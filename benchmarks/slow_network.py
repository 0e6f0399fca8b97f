"""Time a resident's first crisis page in Chromium, with an empty cache, at 20 kB/s.

python -m benchmarks.slow_network
"""

import os
import shutil
import statistics
import sys
from pathlib import Path

from playwright.sync_api import Browser, sync_playwright

from benchmarks import figures, ground, web

TARGET_SECONDS = 3
NETWORK = {"offline": False, "latency": 300, "downloadThroughput": 20_000, "uploadThroughput": 20_000}
PATHS = ("/t/villeurbanne/", "/t/villeurbanne/alerts/", "/t/villeurbanne/neighbours/ask/")
# Links and forms need no script, so a page is usable once it is painted and wholly parsed.
USABLE_AT = """() => new Promise(done => new PerformanceObserver(paints => done(Math.max(
    paints.getEntries().at(-1).startTime, performance.getEntriesByType("navigation")[0].domInteractive,
))).observe({ type: "paint", buffered: true }))"""
BYTES = "performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize || 0), 0)"


def main() -> None:
    os.environ["BOUCLE_DEMO"] = "1"
    ground.setup_database("demo")
    from django.core.management import call_command

    call_command("demo", "--only-make")
    with web.run_server("config.wsgi:application", web.PORT) as port, sync_playwright() as playwright:
        folders = os.pathsep.join([*os.get_exec_path(), str(Path(sys.executable).parent)])  # see tests/browser.sh
        program = shutil.which("chromium-headless-shell", path=folders) or shutil.which("chromium")
        browser = playwright.chromium.launch(executable_path=program)
        for path in PATHS:
            if web.fetch(port, path)[0] != 200:
                raise SystemExit(f"{path} is not served.")
            runs = [_load(browser, f"http://localhost:{port}{path}") for _ in range(3)]
            seconds = statistics.median(time for time, _ in runs)
            figures.report(f"{path} ({runs[0][1] / 1000:.0f} kB)", seconds, "s", at_most=TARGET_SECONDS)


def _load(browser: Browser, url: str) -> tuple[float, int]:
    """Return the seconds until the page is usable, and the bytes that it loads."""
    with browser.new_context(viewport={"width": 375, "height": 667}, locale="fr-FR") as context:
        page = context.new_page()
        session = context.new_cdp_session(page)
        session.send("Network.enable")
        session.send("Network.emulateNetworkConditions", NETWORK)
        page.goto(url)
        return page.evaluate(USABLE_AT) / 1000, page.evaluate(BYTES)


if __name__ == "__main__":
    figures.run(main)
