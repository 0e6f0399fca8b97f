"""Recognise panellists in a corrected list, and apply its corrections when that is safe."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.together.consultations.models import Consultation, Panellist


class Identity(NamedTuple):
    name: tuple[str, ...]
    email: str
    group: str  # only distinguishes people without an email address


def build_identity(name: str, email: str, group: str) -> Identity:
    return Identity(tuple(sorted(text.tokenize(name))), email.lower(), "" if email else group.lower())


class Matcher:
    """Compares the rows of a list with the panel as it was before the import."""

    def __init__(self, consultation: Consultation, rows: Sequence[Identity], *, corrects: bool) -> None:
        self.corrects = corrects  # whether the user chose to replace the details of people already invited
        self.counts = Counter(rows)
        self.emails = {row.email for row in rows} - {""}
        self.panel: dict[tuple[str, ...], list[tuple[Identity, Panellist]]] = defaultdict(list)
        self.rows: dict[tuple[str, ...], set[Identity]] = defaultdict(set)
        for row in rows:
            self.rows[row.name].add(row)
        for each in consultation.panel.select_related("contact", "group"):
            if each.contact and each.contact.name:
                stored = build_identity(each.contact.name, each.contact.email, each.group.name if each.group else "")
                self.panel[stored.name].append((stored, each))

    def find_same(self, row: Identity) -> Panellist | None:
        return next((each for stored, each in self.panel[row.name] if stored == row), None)

    def list_unlisted_namesakes(self, row: Identity) -> list[Panellist]:
        """Return the panellists who have this row's name, but whose details match no imported row with that name."""
        return [each for stored, each in self.panel[row.name] if stored not in self.rows[row.name]]

    def is_correction(self, row: Identity) -> bool:
        """Return whether a row can safely be taken as new details for an existing panellist.

        - The name must belong to exactly one panellist, and to exactly one person in the imported list.
        - The panellist's stored email address must not appear in the list.
        - If the panellist has an email address, the row must have one too.
        """
        stored = [identity for identity, _panellist in self.panel[row.name]]
        if len(stored) != 1 or len(self.rows[row.name]) != 1:
            return False
        return stored[0].email not in self.emails and bool(row.email or not stored[0].email)


def find_obstacle(panellist: Panellist) -> str:
    """Return why an import may no longer change a panellist's group or email address, or "" if it may."""
    # The same answer for everybody, because a correction that succeeds would reveal who has not taken part.
    if panellist.consultation.is_anonymous and panellist.consultation.opened_at is not None:
        return _("This anonymous consultation has already opened.")
    if panellist.left_on:
        return _("This person has left the panel.")
    if panellist.came_on or panellist.key or panellist.has_said:
        return _("This person has already opened their link.")
    return ""
