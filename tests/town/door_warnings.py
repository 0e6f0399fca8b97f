"""What a team must know before it knocks: a household for each way in which staff learn it, and how pages say it."""

import re
from dataclasses import dataclass

from django.urls import reverse
from lxml import html

from boucle.during.crisis.people.actions import mentions
from tests.html_forms import submit
from tests.town import doors, states
from tests.town.ledger import Ledger, Resident
from tests.town.town_helpers import send_news

WORDS = {
    "rescue": "À secourir",
    "transport": "À transporter",
    "may_be_in_danger": "Danger possible",
    "may_need_help": "besoin d’aide pour partir",
    "may_not_hear": "ne pas entendre",
}
SEEN_BY_STAFF = {"rescue", "transport", "may_be_in_danger"}  # in the same words, on the list of people
DOUBT = "Mon mari a du mal à respirer"
PRIVATE = re.compile("respirer|fauteuil|sourde")


@dataclass(frozen=True)
class Story:
    name: str
    warnings: set[str]
    remarks: str = ""  # in the register
    status: str = ""  # that staff record
    note: str = ""  # that staff write with it
    own_words: str = ""  # with which the household says that it is safe

    @property
    def comes_first(self) -> bool:
        """The register's remarks make an order presume a lift, which nobody has reported."""
        return bool(self.status or self.own_words)


STORIES = [
    Story("safe, in worrying words", {"may_be_in_danger"}, own_words=DOUBT),
    Story("warned, with a worrying note", {"may_be_in_danger"}, status="warned", note=DOUBT),
    Story("to transport, then worrying", {"transport", "may_be_in_danger"}, status="transport", own_words=DOUBT),
    Story("to rescue", {"rescue"}, status="help"),
    Story("deaf", {"may_not_hear"}, remarks="sourde"),
    Story("in a wheelchair", {"may_need_help", "transport"}, remarks="fauteuil roulant"),
    Story("missing", {"rescue"}, status="missing"),
    Story("calm", set()),
]


def play(ledger: Ledger, shift: int) -> list[tuple[Resident, Story]]:
    """Each street has a house with one household, and a house with two of which the second is calm."""
    firsts = [resident for at, resident in enumerate(ledger.residents[:12]) if at % 3 < 2]
    homes = list(zip(firsts[shift:] + firsts[:shift], STORIES, strict=True))
    remarks = {resident.name: story.remarks for resident, story in homes}
    for resident in ledger.residents:
        resident.is_careful = True
        _register(ledger, resident, remarks.get(resident.name, ""))
    doors.give(ledger, *((street, "") for street in ledger.streets))
    for resident, story in homes:
        _tell(ledger, resident, story)
    mentions.catch_up()
    return homes


def list_street_urls(page) -> list[str]:
    return html.fromstring(page.text).xpath("//main//a[contains(@href, '?street=')]/@href")


def find_row(pages, resident: Resident):
    """Return the smallest row that names a household: a door, or a flat."""
    path = f"//main//*[self::li or self::tr or self::small[ancestor::tr]][contains(., '{resident.name}')]"
    rows = [row for page in pages for row in html.fromstring(page.text).xpath(path)]
    assert rows, f"{resident.name} is not listed."
    return min(rows, key=lambda row: len(row.text_content()))


def find_door_url(row) -> str:
    return row.xpath("string(.//form/@action)")


def read(node) -> set[str]:
    text = " ".join(" ".join(node.xpath(".//text()[not(ancestor::form or ancestor::details)]")).split())
    return {name for name, words in WORDS.items() if words in text}


def _register(ledger: Ledger, resident: Resident, remarks: str) -> None:
    url = reverse("mutual_aid:add_registered_person", args=[ledger.commune.slug])
    submit(ledger.secretary, url, unoffered={"spot": "-"}, remarks=remarks, **_introduce(ledger, resident, "phones"))


def _tell(ledger: Ledger, resident: Resident, story: Story) -> None:
    if story.status:
        submit(ledger.secretary, states.open_case(ledger, resident), status=story.status, note=story.note)
    if story.own_words:
        visitor = ledger.town.front.open()
        form = visitor.get(f"/t/{ledger.commune.slug}/evacuation/")
        send_news(visitor, form, what="safe", text=story.own_words, **_introduce(ledger, resident, "phone"))


def _introduce(ledger: Ledger, resident: Resident, phone_field: str) -> dict[str, str]:
    return {"name": resident.name, phone_field: resident.phone, "address": ledger.write_address(resident)}
