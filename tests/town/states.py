"""How households' states change in the ledger's night, how staff answer Boucle's questions, and the fourth check."""

from django.urls import reverse
from lxml import html

from boucle.during.crisis.people.actions import mentions
from boucle.foundation.core import clock
from tests.html_forms import Form, submit
from tests.town import checks, doors, figures
from tests.town.ledger import CASUALTY, RESCUE, SAFE, STAYS, TO_CONFIRM, TRANSPORT, Ledger, Order, Resident
from tests.town.town_helpers import send_news

ANSWERS = {"danger": RESCUE, "missing": RESCUE, "transport": TRANSPORT, "staying": STAYS, "safe": SAFE}
# What staff choose on a case's page to say each state.
CHOICES = {RESCUE: "help", TRANSPORT: "transport", TO_CONFIRM: "to_warn", STAYS: "refuses", CASUALTY: "hospital"}
CHOICES[SAFE] = "left"
SIZE_CHANCE = 0.7  # that a form says how many they are
PAGES = {"overview": figures.read_overview, "list": figures.read_list}
DOCUMENTS = {
    "handover": figures.read_handover,
    "handover's PDF": figures.read_handover_pdf,
    "closing page": figures.read_closing,
    "report": figures.read_report,
    "report's PDF": figures.read_report_pdf,
}


def declare(ledger: Ledger, resident: Resident, what: str = "") -> None:
    what = what or ledger.town.rng.choice(["safe", "safe", "transport", "staying"])
    visitor = ledger.town.front.open()
    form = visitor.get(f"/t/{ledger.commune.slug}/evacuation/")
    assert send_news(visitor, form, **_answer(ledger, resident, what)).status_code == 200, "The form was refused."


def phone(ledger: Ledger, resident: Resident) -> None:
    answers = _answer(ledger, resident, ledger.town.rng.choice(list(ANSWERS)))
    page = submit(ledger.secretary, _url(ledger, "call"), caller="own", **answers)
    assert page.status_code == 200, checks.read_text(page)


def check_in(ledger: Ledger, resident: Resident) -> None:
    room = ledger.crisis.room
    shelter, _is_new = room.shelters.get_or_create(
        territory=ledger.commune, name="Gymnase", defaults={"opened_at": clock.now()}
    )
    who = _introduce(ledger, resident, gives_size=True)
    ledger.town.note(f"{resident.name} check in.")
    page = submit(ledger.secretary, _url(ledger, "shelter", shelter.pk), **who)
    assert page.status_code == 200, checks.read_text(page)
    resident.state = SAFE
    resident.is_sheltered = resident.is_checked_in_last = True


def go_to_hospital(ledger: Ledger, resident: Resident) -> None:
    if resident.state:
        resident.state = CASUALTY
        _record(ledger, resident)


def give(ledger: Ledger, street: str) -> None:
    """Good news from before an order to leave no longer counts, unless it is a shelter's register."""
    order = doors.give(ledger, (street, ""))
    for each in ledger.residents:
        if order.holds(each.house) and each.state == SAFE and not each.is_checked_in_last:
            each.state = TO_CONFIRM


def end(ledger: Ledger, order: Order) -> None:
    """The return changes nobody's state."""
    doors.end(ledger, order)


def answer_questions(ledger: Ledger) -> None:
    """Staff know their residents. They say which entries are the same people, and which of two sources is right."""
    mentions.catch_up()
    while rows := list_rows(ledger, "similar"):
        _answer_duplicate(ledger, rows[0])
    for row in list_rows(ledger, "all"):
        if "une autre source dit" in row.text_content():
            _record(ledger, _find_resident(ledger, row.text_content()))


def check_states(ledger: Ledger, readers: dict) -> None:
    """Once staff have answered Boucle's questions, the six states equal the ledger's, on every page and report."""
    true = ledger.count_states()
    for name, read in readers.items():
        shown = read(ledger.secretary, ledger.crisis)
        assert shown == true, f"The {name} says {shown}, and the ledger {true}."
    unknown = sum(bool(each.state) and not each.has_given_size for each in ledger.residents)
    said = figures.read_doubt(ledger.secretary, ledger.crisis)["sizes"]
    assert said == unknown, f"The overview has {said} households of unknown size, and the ledger {unknown}."


def check_group(ledger: Ledger) -> None:
    group = ledger.town.group
    secretary, crisis = ledger.town.secretaries[group], ledger.town.crises[group]
    table = figures.read_group_table(secretary, crisis)
    places = {
        "group's table": table[ledger.commune.name],
        "group's total": table["Toutes les communes"],
        "group's overview": figures.read_overview(secretary, crisis),
        "group's report": figures.read_report(secretary, crisis),
    }
    true = ledger.count_states()
    for name, shown in places.items():
        assert shown == true, f"The {name} says {shown}, and the ledger {true}."


def _url(ledger: Ledger, route: str, *args) -> str:
    return reverse(f"crisis:{route}", args=[ledger.crisis.pk, *args])


def _answer(ledger: Ledger, resident: Resident, what: str) -> dict:
    who = _introduce(ledger, resident, gives_size=ledger.town.rng.random() < SIZE_CHANCE)
    ledger.town.note(f"The news of {resident.name} is “{what}”, with the size “{who['size']}”.")
    may_stay = what == "staying" and not ledger.list_orders(resident)
    resident.state = SAFE if may_stay else ANSWERS[what]
    return who | {"what": what}


def _introduce(ledger: Ledger, resident: Resident, *, gives_size: bool) -> dict:
    resident.is_careful = True
    resident.has_given_size |= gives_size
    who = {"name": resident.name, "phone": resident.phone, "address": ledger.write_address(resident)}
    return who | {"size": resident.size if gives_size else ""}


def list_rows(ledger: Ledger, tab: str) -> list:
    return html.fromstring(ledger.secretary.get(f"{_url(ledger, 'people')}?show={tab}").text).xpath("//tbody/tr")


def open_case(ledger: Ledger, resident: Resident):
    [row] = [each for each in list_rows(ledger, "all") if resident.name in each.text_content()]
    return ledger.secretary.get(row.xpath("string(.//a/@href)"))


def _find_resident(ledger: Ledger, words: str) -> Resident:
    return next(each for each in ledger.residents if each.name in words)


def _answer_duplicate(ledger: Ledger, row) -> None:
    resident = _find_resident(ledger, row.text_content())
    url = row.xpath("string(.//a/@href)")
    page = html.fromstring(ledger.secretary.get(url).text)
    question = page.xpath("//li[contains(., 'Les mêmes personnes que')]")[0]
    same, different = question.xpath(".//form")
    form = same if resident.name in question.text_content() else different
    ledger.town.note(f"Staff answer “{form.text_content().strip()}” about {resident.name}.")
    submit(ledger.secretary, Form(form, url))


def _record(ledger: Ledger, resident: Resident) -> None:
    ledger.town.note(f"Staff write on the page of {resident.name}: {resident.state}.")
    submit(ledger.secretary, open_case(ledger, resident), status=CHOICES[resident.state])
    resident.is_checked_in_last = False
