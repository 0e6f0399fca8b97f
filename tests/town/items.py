"""The fifth check: everybody who awaits help has an open item, and the stored items equal their rebuild."""

import json
from datetime import timedelta

from django.urls import reverse
from lxml import html

from boucle.during.crisis.open_items import alarms
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from tests import commits
from tests.factories import open_items
from tests.html_forms import submit
from tests.town.ledger import RESCUE, TRANSPORT, Ledger
from tests.town.world import Town

TABS = ("waiting", "ongoing")
TOO_LONG = timedelta(hours=5)  # for a team to give no news of a rescue


def check_stored() -> None:
    with commits.uncounted():
        differences = open_items.list_differences()
    assert not differences, f"A rebuild would change {differences}."


def check_awaiting(ledger: Ledger) -> None:
    """Each household to rescue or to transport is one row, and those to rescue come first, never as a possibility."""
    tabs = [list(map(_read, _list_rows(ledger.town, ledger.crisis, tab))) for tab in TABS]
    for resident in ledger.residents:
        if resident.state not in (RESCUE, TRANSPORT):
            continue
        # Their SMS is a row of its own until somebody says whom it is about.
        rows = [row for tab in tabs for row in tab if resident.name in row and not row.startswith("SMS de")]
        assert len(rows) == 1, f"{resident.name}, {resident.state}, has these rows: {rows}."
        if resident.state == RESCUE:
            assert "À secourir" in rows[0], f"{resident.name} is to rescue, and their row says “{rows[0]}”."
    are_to_rescue = ["À secourir" in row for row in tabs[0]]
    assert are_to_rescue == sorted(are_to_rescue, reverse=True), f"A rescue is not first in {tabs[0]}."


def check_late_team(town: Town, crisis: Situation, name: str) -> None:
    """Send a team to a household that has just called for help. It waits again once that team is late."""
    secretary = town.secretaries[crisis.territory]
    [row] = [each for each in _list_rows(town, crisis, "waiting") if name in _read(each)]
    path = row.xpath("string(.//a/@href)")
    assert _count_alarms(crisis, path), f"The call of {name} is not on every staff page."
    town.note(f"Staff send a team to {name}.")
    url = reverse("crisis:alarms", query={"page": path})  # what the page's script does
    secretary.post(url, {"csrfmiddlewaretoken": json.loads(secretary.get(url).content)["token"]})
    assert not _count_alarms(crisis, path), f"The call of {name} was opened, and is still on every staff page."
    page = secretary.click(secretary.get(path), "Envoyer une équipe")
    submit(secretary, page, do="task", title="Y aller en barque", to="Pompiers")
    _check_tab(town, crisis, name, "ongoing")
    town.note("The team gives no news for hours.")
    with clock.freeze(clock.now() + TOO_LONG):
        _check_tab(town, crisis, name, "waiting")
        check_stored()


def _count_alarms(crisis: Situation, path: str) -> int:
    with commits.uncounted():
        return len(alarms.list_on_page(alarms.Screens((crisis.territory_id,), 0, "fr"), path))


def _check_tab(town: Town, crisis: Situation, name: str, true: str) -> None:
    found = [tab for tab in TABS for row in _list_rows(town, crisis, tab) if name in _read(row)]
    assert found == [true], f"The rescue of {name} is {true}, and is in the tabs {found}."


def _list_rows(town: Town, crisis: Situation, tab: str) -> list:
    page = town.secretaries[crisis.territory].get(reverse("crisis:signals", args=[crisis.pk], query={"tab": tab}))
    return html.fromstring(page.text).xpath("//*[@data-live]//li[contains(@class, 'item')]")


def _read(row) -> str:
    return " ".join(row.text_content().split())
