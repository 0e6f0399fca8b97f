"""Accessibility in a real browser: axe-core finds nothing (WCAG 2.2 A and AA, best practices of its own)."""

from typing import Any

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

EVERYTHING = {"type": "tag", "values": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]}
COLOURS = {"type": "rule", "values": ["color-contrast", "link-in-text-block"]}  # the rest is the same in the dark
PLACE_BANNER = "position => document.querySelector('#outbox')?.style.setProperty('position', position)"


def assert_accessible(page: Page, *, dark: bool = True) -> None:
    """Fails with one line per finding: rule, what is wrong, where. The dark colours are looked at too."""
    page.evaluate(PLACE_BANNER, "static")  # it covers some control at any scroll position
    findings = violations(page, EVERYTHING)
    page.evaluate(PLACE_BANNER, "")
    if dark:
        page.emulate_media(color_scheme="dark")
        findings += [f"dark: {finding}" for finding in violations(page, COLOURS) if finding not in findings]
        page.emulate_media(color_scheme="light")
    if findings:
        raise AssertionError("\n".join(findings))


def violations(page: Page, rules: dict[str, Any]) -> list[str]:
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    options = {"runOnly": rules, "resultTypes": ["violations"]}
    found: list[dict[str, Any]] = page.evaluate("options => axe.run(options)", options)["violations"]
    return [f"{rule['id']}: {rule['help']}: {node['html'][:160]}" for rule in found for node in rule["nodes"]]
