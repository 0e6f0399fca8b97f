"""What the crisis form was told, and what each answer means."""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from uuid import UUID

from django.db import models
from django.utils.translation import pgettext_lazy

from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.crisis.enums import MessageCategory
from boucle.during.crisis.models import Message
from boucle.during.crisis.people.actions.new_cases import CaseDraft
from boucle.foundation.core.columns import fit
from boucle.foundation.core.images import EncodedImage
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.danger import detector
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address
from boucle.foundation.territories.models import Territory


class What(models.TextChoices):
    """The answers to "What is happening?", in the words of staff."""

    DANGER = "danger", pgettext_lazy("call", "To rescue")
    TRANSPORT = "transport", pgettext_lazy("call", "To transport")
    MISSING = "missing", pgettext_lazy("call", "Missing person")
    UNHEARD = "unheard", pgettext_lazy("call", "To contact")
    STAYING = "staying", pgettext_lazy("call", "Staying at home")
    SAFE = "safe", pgettext_lazy("call", "Safe")
    NEED = "need", pgettext_lazy("call", "Another need")
    INFORMATION = "information", pgettext_lazy("call", "Damage or information")


# Where nobody has to leave, then under an order to leave.
STATUSES: dict[str, tuple[str, str]] = {
    What.DANGER: (CaseStatus.HELP, CaseStatus.HELP),
    What.TRANSPORT: (CaseStatus.TRANSPORT, CaseStatus.TRANSPORT),
    What.MISSING: (CaseStatus.MISSING, CaseStatus.MISSING),
    What.UNHEARD: (CaseStatus.TO_WARN, CaseStatus.TO_WARN),
    What.STAYING: (CaseStatus.WELL, CaseStatus.REFUSES),
    What.SAFE: (CaseStatus.WELL, CaseStatus.LEFT),
}


@dataclass(frozen=True, kw_only=True)
class Answers:
    key: UUID  # the same for a form that is sent twice
    place: Territory  # the commune, or its group if that is not known
    what: str = ""
    location: Address = NO_ADDRESS
    name: str = ""  # of the people concerned, never of whoever speaks for them
    size: int | None = None
    kind: CaseKind = CaseKind.HOUSEHOLD
    is_own: bool | None = None  # they speak for themselves, so the phone is theirs
    phone: str = ""
    email: str = ""
    note: str = ""
    details: str = ""  # what a form understood, and keeps for staff: the detector does not read it
    whereabouts: str = ""
    photo: EncodedImage | None = None
    errand: dict[str, Any] = field(default_factory=dict)  # the content of a request for mutual aid
    status: str = ""  # as a released form gave it

    @cached_property
    def is_alarming(self) -> bool:
        """Whether staff must be rung. Only the answer sets a status."""
        return self.what == What.DANGER or (bool(self.note) and detector.may_be_in_danger(self.note))

    @property
    def is_only_a_case(self) -> bool:
        """A danger is a message too, which staff pass to the emergency services and its author follows."""
        return self.what in STATUSES and self.what != What.DANGER

    @property
    def lists_people(self) -> bool:
        if self.what == What.DANGER:
            return bool(self.name or self.size or self.phone or self.location.words or self.location.pin)
        return self.is_only_a_case or (self.is_alarming and bool(self.name or self.size))

    @property
    def category(self) -> MessageCategory:
        return MessageCategory.DAMAGE if self.what == What.INFORMATION else MessageCategory.REQUEST

    @property
    def draft(self) -> CaseDraft:
        phone = self.phone if self.is_own else ""
        return CaseDraft(kind=self.kind, name=self.name, size=self.size, phone=phone).with_address(self.location)

    def choose_status(self, *, must_leave: bool) -> str:
        if self.what not in STATUSES:
            return ""
        at_home, ordered = STATUSES[self.what]
        return self.status or (ordered if must_leave else at_home)

    def build_report(self, source: StatusSource, *, must_leave: bool) -> Report:
        """The words of a message or of a request stay there, so that erasing it erases them."""
        status = self.choose_status(must_leave=must_leave)
        if not self.is_only_a_case:
            return Report(source=StatusSource.SIGNAL, status=status)
        speaker = site_gettext("Said by a third party.") if self.is_own is False else ""
        return Report(
            source=source,
            status=status,
            place=self.whereabouts,
            note=self.note,
            details=f"{self.details} {speaker}".strip(),
            callback="" if self.is_own else self.phone,
            may_wait=self.what == What.TRANSPORT and not (must_leave or self.status),
        )

    @site_language()
    def write_message(self) -> str:
        """Return the text of the message or request: their words, or else the answer that they chose."""
        label = str(What(self.what).label) if self.what else site_gettext("No details given")
        return fit(Message, "text", "\n".join(filter(None, [self.note or label, self.details])))
