"""The fifth check: everybody who awaits help has an open item, and the stored items equal their rebuild."""

from django.urls import reverse
from lxml import html

from tests import commits
from tests.factories import open_items
from tests.town.ledger import RESCUE, TRANSPORT, Ledger


def check_stored() -> None:
    with commits.uncounted():
        differences = open_items.list_differences()
    assert not differences, f"A rebuild would change {differences}."


def check_awaiting(ledger: Ledger) -> None:
    """Each household to rescue or to transport is one row, and those to rescue come first, never as a possibility."""
    url = reverse("crisis:signals", args=[ledger.crisis.pk])
    tabs = [_read_rows(ledger, f"{url}?tab={tab}") for tab in ("waiting", "ongoing")]
    for resident in ledger.residents:
        if resident.state not in (RESCUE, TRANSPORT):
            continue
        rows = [row for tab in tabs for row in tab if resident.name in row]
        assert len(rows) == 1, f"{resident.name}, {resident.state}, has these rows: {rows}."
        if resident.state == RESCUE:
            assert "À secourir" in rows[0], f"{resident.name} is to rescue, and their row says “{rows[0]}”."
    are_to_rescue = ["À secourir" in row for row in tabs[0]]
    assert are_to_rescue == sorted(are_to_rescue, reverse=True), f"A rescue is not first in {tabs[0]}."


def _read_rows(ledger: Ledger, url: str) -> list[str]:
    rows = html.fromstring(ledger.secretary.get(url).text).xpath("//*[@data-live]//li[contains(@class, 'item')]")
    return [" ".join(row.text_content().split()) for row in rows]
