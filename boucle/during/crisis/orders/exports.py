"""Render an order as a PDF to sign."""

import re
from pathlib import Path

from django.utils import translation
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import OrderKind
from boucle.during.crisis.models import MunicipalOrder
from boucle.during.crisis.orders import wording
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core import formatting
from boucle.foundation.documents import exports

TEMPLATE = Path(__file__).parents[1] / "templates" / "crisis" / "orders" / "order.typ"
LEAD = re.compile(r"(?:Article \w+\.|Arrête\s:)?")


def split_paragraphs(order: MunicipalOrder) -> list[tuple[str, str]]:
    """Return each paragraph as its opening words in bold, if any, and the rest."""
    text = re.sub(r" (?=[:;])", "\u00a0", order.text)
    matches = (LEAD.match(line) for line in text.splitlines() if line.strip())
    return [(each[0], each.string[each.end() :]) for each in matches if each]


def render_order_pdf(order: MunicipalOrder) -> bytes:
    with translation.override(wording.LANGUAGE):
        content = {
            "commune": order.commune,
            "reference": order.reference,
            "title": order.title,
            "paragraphs": split_paragraphs(order),
            "date": formatting.format_datetime(order.issued_at),
            "signatory": order.signatory,
            "is_notified": order.kind == OrderKind.REQUISITION,
            "trial": _("THIS IS AN EXERCISE. None of it is real.") if is_exercise(order.room) else "",
        }
    return exports.render_pdf(TEMPLATE, content)
