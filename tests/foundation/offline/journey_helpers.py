"""Helpers that `test_journey.py` shares with other tests."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.outages import Proxy

STORED = """() => new Promise(done => { indexedDB.open("boucle-outbox").onsuccess = ({ target: { result } }) => {
    result.transaction("items").objectStore("items").getAll().onsuccess = ({ target }) => {
        result.close(); done(JSON.stringify(target.result)); }; }; })"""


def wait_for(page: Page, check: Callable[[], object]) -> None:
    for _turn in range(400):
        if check():
            return
        page.wait_for_timeout(100)
    pytest.fail(page.locator("body").inner_text())


def wait_for_banner(page: Page, text: str) -> None:
    expect(page.locator("#outbox")).to_contain_text(text, timeout=30_000, use_inner_text=True)


def wait_until_saved(page: Page, *paths: str) -> None:
    # `evaluate` has no timeout, so a lookup that never answers would hang the whole run.
    saved = """paths => Promise.race([
        Promise.all(paths.map(path => caches.match(path))).then(all => all.every(Boolean)),
        new Promise(resolve => setTimeout(resolve, 2000, false)),
    ])"""
    wait_for(page, lambda: page.evaluate(saved, paths))


def restore(page: Page, proxy: Proxy) -> None:
    proxy.fault = ""
    page.evaluate("window.dispatchEvent(new Event('online'))")
