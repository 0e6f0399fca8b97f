"""Read the six states as staff do, on each page and document. Zeros are left out."""

import io
import re

from django.urls import reverse
from lxml import html
from pypdf import PdfReader

from tests.html_forms import submit
from tests.town.ledger import STATES

FIGURE = r"\d+"
DOUBTS = {
    "dangers": "Dangers possibles",
    "sizes": "Foyers de taille inconnue",
    "twice": "Personnes peut-être comptées deux fois",
    "safe": "Dites en sécurité",
    "outside": "Encore chez elles",
    "addresses": "Adresses à vérifier",
}


def read_overview(secretary, crisis) -> dict[str, str]:
    return _read_tiles(secretary.get(reverse("crisis:board", args=[crisis.pk])))


def read_doubt(secretary, crisis) -> dict[str, int]:
    """Read the line beside the overview's figures, by the first words of each of its parts."""
    words = " ".join(_list_texts(secretary.get(reverse("crisis:board", args=[crisis.pk])), "//*[@id='doubt']"))
    found = {name: re.search(rf"{label}\D*(\d+)", words) for name, label in DOUBTS.items()}
    return {name: int(each[1]) if each else 0 for name, each in found.items()}


def read_handover(secretary, crisis) -> dict[str, str]:
    return _read_tiles(secretary.get(reverse("crisis:handover", args=[crisis.pk])))


def read_closing(secretary, crisis) -> dict[str, str]:
    return _read_tiles(secretary.get(reverse("moderation:situation_close", args=[crisis.territory.slug, crisis.slug])))


def read_list(secretary, crisis) -> dict[str, str]:
    page = secretary.get(reverse("crisis:people", args=[crisis.pk]))
    return _read_labelled(_list_texts(page, "//main//nav//a"))


def read_handover_pdf(secretary, crisis) -> dict[str, str]:
    words = _read_pdf(secretary.get(reverse("crisis:handover", args=[crisis.pk]) + "?pdf"))
    return _pair(re.search(" ".join(f"({FIGURE}) {state}" for state in STATES), words).groups())


def read_report(secretary, crisis) -> dict[str, str]:
    page = secretary.get(_begin_report(secretary, crisis))
    return _parse_report(" ".join(_list_texts(page, "//*[@id='people']//dt | //*[@id='people']//dd")))


def read_report_pdf(secretary, crisis) -> dict[str, str]:
    url = _begin_report(secretary, crisis)
    secretary.get(url)  # which counts again
    return _parse_report(_read_pdf(secretary.get(f"{url}report.pdf")))


def read_group_table(secretary, crisis) -> dict[str, dict[str, str]]:
    """Return the figures of each row, by its title."""
    page = html.fromstring(secretary.get(reverse("crisis:group_board", args=[crisis.pk])).text)
    return {
        row.xpath("th")[0].text.strip(): _read_labelled(f"{td.get('data-label')} {_get_text(td)}" for td in row[1:])
        for row in page.xpath("//tbody/tr")
    }


def count(figures: dict[str, str], *states: str) -> int:
    return sum(int(figures.get(state, "0")) for state in states or STATES)


def _begin_report(secretary, crisis) -> str:
    page, button = (reverse(f"crisis:{name}", args=[crisis.pk]) for name in ("board", "begin_report"))
    return submit(secretary, page, button).path.removesuffix("write/")


def _parse_report(words: str) -> dict[str, str]:
    found = re.search(" ".join(rf"{state}\D* (\d+)" for state in STATES), words)
    return _pair(found.groups()) if found else {}


def _read_tiles(page) -> dict[str, str]:
    return _read_labelled(_list_texts(page, "//*[@role='group'][@aria-label='Chiffres']/*"))


def _read_labelled(texts) -> dict[str, str]:
    found = (re.match(rf"({'|'.join(STATES)}) ({FIGURE})", text) for text in texts)
    return {each[1]: each[2] for each in found if each and each[2] != "0"}


def _pair(figures) -> dict[str, str]:
    return {state: figure for state, figure in zip(STATES, figures, strict=True) if figure != "0"}


def _list_texts(page, path: str) -> list[str]:
    return [_get_text(each) for each in html.fromstring(page.text).xpath(path)]


def _get_text(node) -> str:
    return " ".join(node.text_content().split())


def _read_pdf(response) -> str:
    return " ".join(PdfReader(io.BytesIO(response.content)).pages[0].extract_text().split())
