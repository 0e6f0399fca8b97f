"""Decide what a requester and a volunteer may see of each other. Pages and phone scripts must use this module."""

from dataclasses import dataclass, field

from boucle.during.mutual_aid.enums import Event, MatchStatus
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.models import Match, Need, Note, Notification, Offer
from boucle.during.mutual_aid.policy.queries import get_safe_trust
from boucle.foundation.lifecycle.enums import State


@dataclass(frozen=True)
class VisibleMatch:
    """The details of a match that one side may see. `is_helper` is true if that side is the volunteer.

    `name` is set once both sides have agreed. The other details are set only while the match is active.
    """

    match: Match
    is_helper: bool
    name: str = ""  # the other side's name
    street: str = ""  # the requester's address
    text: str = ""  # the request's text
    notes: list[tuple[Note, Notification | None]] = field(default_factory=list)
    is_withheld: bool = False  # see `is_text_withheld`

    @property
    def ended_after_agreement(self) -> bool:
        """Return whether the match ended after both sides agreed. Such a match can still be reported."""
        return self.match.ended_at is not None and self.match.agreed_at is not None

    @property
    def has_warning(self) -> bool:
        """Return whether the requester was or should be warned about this volunteer, even if the match has ended."""
        warnings = self.match.notifications.filter(event=Event.PAUSED, is_for_helper=False, is_obsolete=False)
        return not self.is_helper and (self.match.is_helper_unsafe or warnings.exists())

    @property
    def has_answered(self) -> bool:
        return (self.match.helper_agrees if self.is_helper else self.match.needy_agrees) is not None


def list_matches_for_requester(need: Need) -> list[VisibleMatch]:
    return [build_visible_match(match, is_helper=False) for match in need.matches.select_related("offer__contribution")]


def list_matches_for_volunteer(offer: Offer) -> list[VisibleMatch]:
    matches = offer.matches.select_related("need__contribution__territory", "need__contribution__theme")
    return [build_visible_match(match, is_helper=True) for match in matches]


def build_visible_match(match: Match, *, is_helper: bool) -> VisibleMatch:
    if match.agreed_at is None:
        return VisibleMatch(match, is_helper)
    request = match.need.contribution
    contact = identity.find_author_contact(request if is_helper else match.offer.contribution)
    name, street = (contact.name, contact.full_address) if contact else ("", "")
    has_left = match.offer.contribution.state == State.WITHDRAWN  # the worker ends the match later
    if match.status != MatchStatus.AGREED or match.is_paused or has_left or not match.need.is_open:
        return VisibleMatch(match, is_helper, name)  # the report form names the other side
    sent = {each.mark: each for each in match.notifications.filter(event=Event.NOTE).select_related("email", "sms")}
    notes = [(note, sent.get(str(note.pk))) for note in match.notes.filter(is_withheld=False)]
    is_withheld = is_text_withheld(match)
    if is_helper and not is_withheld:
        return VisibleMatch(match, is_helper, name, street, request.text, notes)
    return VisibleMatch(match, is_helper, name, notes=notes, is_withheld=is_withheld)


def is_text_withheld(match: Match) -> bool:
    """Return whether the request's text must be hidden from the volunteer.

    A request that was edited after a dispatcher reviewed it may have become more sensitive. Until the next review, only
    a volunteer who is verified enough for any request may read it.
    """
    return match.need.sensitivities_reviewed_at is not None and match.offer.trust < get_safe_trust(match.need)
