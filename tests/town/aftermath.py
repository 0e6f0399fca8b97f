"""The ledger's town from the return to the end of its recovery, an erasure, and their checks."""

import re

from django.urls import reverse
from lxml import html

from boucle.after.recovery.actions import households
from boucle.commons.search.indexing.actions import rebuild, update
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.people.actions import mentions, stays
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.models import PendingErasure
from boucle.foundation.sms.models import OutgoingSms
from tests.foundation.personal_data import canary
from tests.html_forms import submit
from tests.town import checks, doors, states
from tests.town.ledger import CASUALTY, RESCUE, SAFE, TRANSPORT, Ledger, Resident


def die(ledger: Ledger, resident: Resident) -> None:
    _record(ledger, resident, "deceased")
    resident.state = CASUALTY
    resident.is_dead = True


def lose_home(ledger: Ledger, resident: Resident) -> None:
    _record(ledger, resident, "displaced")
    resident.is_homeless = resident.has_damage = True


def end_emergencies(ledger: Ledger) -> None:
    for resident in (each for each in ledger.residents if each.state in (RESCUE, TRANSPORT)):
        _record(ledger, resident, "left")
        resident.state = SAFE


def order_return(ledger: Ledger) -> None:
    """Its message reaches every subscriber, except in the houses of the dead and of the homeless."""
    [order] = ledger.orders
    doors.end(ledger, order)
    dispatch.queue_next_chunks()
    sent = set(OutgoingSms.objects.filter(batch=f"alert:{order.alert_ids[-1]}").values_list("number", flat=True))
    lost = [each for each in ledger.residents if each.is_dead or each.is_homeless]
    for each in (each for each in ledger.residents if each.is_subscribed):
        if each in lost:
            assert each.phone not in sent, f"{each.name} is told to go home."
        elif all(each.house != other.house for other in lost):
            assert each.phone in sent, f"{each.name} is not told of the return."


def start_recovery(ledger: Ledger) -> None:
    ledger.town.note("Staff start the recovery.")
    form = ledger.secretary.get(reverse("recovery:start", args=[ledger.crisis.pk]))
    page = submit(ledger.secretary, form, phenomena=["flood"])
    assert page.status_code == 200, checks.read_text(page)
    for each in ledger.residents:
        each.has_file = each.is_sheltered or each.is_homeless


def declare_damage(ledger: Ledger, resident: Resident) -> None:
    ledger.town.note(f"{resident.name} declare their damage.")
    visitor = ledger.town.front.open()
    form = visitor.get(f"{ledger.crisis.recoveries.get().public_path}declare/")
    who = {"name": resident.name, "phone": resident.phone, "street": f"{resident.house.street} {resident.house.number}"}
    lodging = "shelter" if resident.is_sheltered else "relatives"
    assert submit(visitor, form, damage="damaged", lodging=lodging, **who).status_code == 200
    resident.has_file = resident.has_damage = True


def rehouse_everybody(ledger: Ledger) -> None:
    rows = _list_files(ledger)
    for resident in (each for each in ledger.residents if each.is_sheltered):
        ledger.town.note(f"Staff rehouse {resident.name}.")
        [path] = {path for name, path in rows if name == resident.name}
        submit(ledger.secretary, ledger.secretary.get(path), lodging="temporary")
        resident.is_sheltered = False


def ask_for_erasure(ledger: Ledger, resident: Resident) -> None:
    ledger.town.note(f"{resident.name} asks to be erased.")
    url = reverse("site:person_data", args=[ledger.commune.slug])
    found = submit(ledger.secretary, url, "Rechercher", who=resident.phone)
    submit(ledger.secretary, submit(ledger.secretary, found, do="review"), do="erase")


def run_worker() -> None:
    dispatch.queue_next_chunks()
    OutgoingSms.objects.update(next_at=None, status="sent")
    for job in (erasure.finish_pending, mentions.forget_erased, stays.pass_on_occupants, households.follow_registers):
        job()


def check_files(ledger: Ledger, erased: Resident | None) -> None:
    """Everybody who is sheltered, homeless or has declared has one file, and an erased one still counts."""
    names = sorted(name for name, _path in _list_files(ledger) if not name.startswith("Dossier"))
    expected = sorted(each.name for each in ledger.residents if each.has_file and each != erased)
    assert names == expected, f"The files are {names}, and the ledger's {expected}."
    stricken = sum(each.has_damage for each in ledger.residents)
    assert f"· {stricken} foyer" in checks.read_text(_open_files(ledger, "")), f"{stricken} homes are damaged."


def check_occupancy(ledger: Ledger) -> None:
    present = sum(each.occupancy for each in ledger.crisis.room.shelters.all())
    assert present == sum(each.size for each in ledger.residents if each.is_sheltered), f"{present} are sheltered."


def check_erased(resident: Resident) -> None:
    assert not PendingErasure.objects.exists(), f"The erasure of {resident.name} never ends."
    update.purge_unused_terms()
    rebuild.merge_fts_segments()
    traces = canary.find_traces(re.compile(f"{resident.name}|{' ?'.join(resident.phone[-9:])}", re.IGNORECASE))
    assert not traces, f"{resident.name} is still in {traces}."


def _record(ledger: Ledger, resident: Resident, status: str) -> None:
    ledger.town.note(f"Staff write on the page of {resident.name}: {status}.")
    submit(ledger.secretary, states.open_case(ledger, resident), status=status)


def _open_files(ledger: Ledger, tab: str):
    return ledger.secretary.get(f"{reverse('recovery:files', args=[ledger.crisis.recoveries.get().pk])}?tab={tab}")


def _list_files(ledger: Ledger) -> set[tuple[str, str]]:
    pages = (html.fromstring(_open_files(ledger, tab).text) for tab in ("rehouse", "check", "followed", "closed"))
    return {(link.text, link.get("href")) for page in pages for link in page.xpath("//tbody//th/a")}
