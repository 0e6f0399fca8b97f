"""Render an order as a PDF to sign."""

import re
from pathlib import Path

from django.utils.translation import gettext as _

from boucle.during.crisis.enums import DecreeKind
from boucle.during.crisis.models import Decree
from boucle.during.crisis.orders.decrees import wording
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import get_language_code, site_language
from boucle.foundation.documents import exports

TEMPLATE = Path(__file__).parents[2] / "templates" / "crisis" / "decrees" / "decree.typ"
LEAD = re.compile(r"(?:Article \w+\.|Arrête\s:|Orders:)?")


def split_paragraphs(decree: Decree) -> list[tuple[str, str]]:
    """Return each paragraph as its opening words in bold, if any, and the rest."""
    text = re.sub(r" (?=[:;])", "\u00a0", decree.text)
    matches = (LEAD.match(line) for line in text.splitlines() if line.strip())
    return [(each[0], each.string[each.end() :]) for each in matches if each]


def render_decree_pdf(decree: Decree) -> bytes:
    with site_language():
        content = {
            "commune": decree.commune,
            "language": get_language_code(),
            "words": wording.get_words(),
            "name": wording.format_name(decree),
            "title": decree.title,
            "paragraphs": split_paragraphs(decree),
            "date": formatting.format_datetime(decree.issued_at),
            "signatory": decree.signatory,
            "is_notified": decree.kind == DecreeKind.REQUISITION,
            "trial": _("THIS IS AN EXERCISE. None of it is real.") if is_exercise(decree.room) else "",
        }
    return exports.render_pdf(TEMPLATE, content)
