"""Helpers that `test_paper_journey.py` shares with other tests."""

from playwright.sync_api import Page


def becomes_true(page: Page, expression: str) -> bool:
    """Whether a promise of the page becomes true within ten seconds."""
    asked = "async () => { for (let turn = 0; turn < 200; turn += 1) { if (await (%s)) return true;"
    waits = " await new Promise(done => setTimeout(done, 50)); } return false; }"
    return bool(page.evaluate(asked % expression + waits))
