"""Find the consent columns of an imported list, and decide whether an answer is a clear yes."""

import re
from collections.abc import Sequence

from boucle.during.mutual_aid.register import columns, parser
from boucle.foundation.core import text
from boucle.foundation.files.cells import dates, scalars

# Such a column is about consent only if one of its cells is a yes or a no. This excludes “Inscrit le” and “Type
# d'alerte”.
POSSIBLE_CONSENT = re.compile(
    r"\b(alert|inscri|abonn|adhe|sms|textos?|averti|prevenu|informe|contacte|particip|interess|diffusion|liste|ok\b"
    r"|reponse|choix)"
)
OPT_OUT_COLUMN = re.compile(
    r"\b(desinscri\w+|desabonn\w+|refus\w*|stop|opt out|opposition|ne (souhaite|veu|desire)\w* (pas|plus)"
    r"|ne (pas|plus) (contacter|alerter|inscrire))\b"
)
OTHER_SUBJECT = re.compile(r"^(?!.*\balert).*\b(bulletin|journal|magazine|papier|newsletter|photos?|image)\b")
AFFIRMATIONS = frozenset("oui yes ja ok accepte accord souhaite autorise consens signe inscrit inscrite".split())
# A clear yes may contain these words. Any other word may restrict or refuse the consent.
NEUTRAL_WORDS = frozenset(
    "je j d l le la les des de a m etre suis veux bien sur merci volontiers svp recevoir alerte alertes inscrire"
    " commune mairie par sms please".split()
)
DATE = re.compile(r"\d{1,4}[/.-]\d{1,2}[/.-]\d{1,4}([ T][\d:]+)?")


def find_columns(people: Sequence[parser.ListedPerson]) -> list[str]:
    answers: dict[str, list[str]] = {}
    for person in people:
        for column, cell in person.cells.items():
            answers.setdefault(column, []).extend(filter(None, [cell]))
    return [column for column, cells in answers.items() if cells and _asks_for_consent(column, cells)]


def is_yes(cell: str) -> bool:
    """Return whether a cell is a tick, the date of an agreement, or a yes without reservation."""
    if text.fold(cell) in scalars.YES or _is_date(cell):
        return True
    words = set(text.tokenize(DATE.sub("", cell)))
    return "?" not in cell and bool(words & AFFIRMATIONS) and words <= AFFIRMATIONS | NEUTRAL_WORDS


def _is_date(cell: str) -> bool:
    """A date that needed a guess, such as a bare number or “à définir”, is no proof of consent."""
    parsed = dates.parse_date(cell)
    return bool(DATE.fullmatch(cell) or (parsed.value and not parsed.note))


def _asks_for_consent(column: str, cells: list[str]) -> bool:
    header = " ".join(text.tokenize(column))
    if OPT_OUT_COLUMN.search(header) or OTHER_SUBJECT.search(header):
        return False
    has_details = any("@" in cell or parser.PHONE.search(cell) for cell in cells)
    if has_details or columns.classify_header(column) not in ("other", "phone"):
        return False
    channels = (columns.EMAIL_COLUMN, columns.SMS_COLUMN, columns.CALL_COLUMN)
    is_own_channel = any(each.search(header) for each in channels) and not columns.THIRD_PARTY.search(header)
    if is_own_channel and scalars.is_yes_no_column(cells):
        return True
    first_words = (next(iter(text.tokenize(cell)), cell) for cell in cells if not _is_date(cell))
    has_answer = any(scalars.parse_boolean(word) is not None for word in first_words)
    return bool(columns.CONSENT.search(header) or (has_answer and POSSIBLE_CONSENT.search(header)))
