"""Build the text of the notifications about a match, from the current state of the match and its need."""

from datetime import datetime

from django.utils import formats, timezone
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.enums import Event, Stage
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.models import Match, Need, Notification
from boucle.foundation.core.languages import use_language

# The relations that `format_current_text` follows. Pass them to `select_related`.
RELATED = ("match__offer__contribution", "match__need__contribution__territory", "match__need__contribution__theme")


def format_notification(match: Match, event: Event, *, to_helper: bool, is_resumed: bool = False) -> str:
    with use_language((match.offer if to_helper else match.need).contribution.language):
        text = (_format_for_helper if to_helper else _format_for_requester)(match, event)
        return f"{_format_resumption()} {text}" if is_resumed else text


def format_current_text(notification: Notification) -> str:
    """Return an undelivered notification's text, updated for the match's current state.

    A message written by the other side is returned unchanged.
    """
    match = notification.match
    to_helper = notification.is_for_helper
    if match is None or notification.event == Event.NOTE:
        return notification.text
    with use_language((match.offer if to_helper else match.need).contribution.language):
        is_resumed = notification.text.startswith(_format_resumption())
    return format_notification(match, Event(notification.event), to_helper=to_helper, is_resumed=is_resumed)


def _format_resumption() -> str:
    return _("A dispatcher has checked: the match is no longer on hold, and any warning about it is lifted.")


def _format_datetime(value: datetime) -> str:
    return formats.date_format(timezone.localtime(value), "l j F, H:i")


def _format_deadline(need: Need) -> str:
    due_at = need.announced_due_at
    if due_at is None:
        return _("as soon as possible")
    due = _format_datetime(due_at)
    default = _("approximate date")
    due = f"{due} ({default})" if need.has_default_deadline else due
    return f"{due}, {_('every week')}" if need.is_weekly else due


def _format_subject(need: Need) -> str:
    row = need.contribution
    return f"{row.theme.name}, {row.territory.name}" if row.theme else row.territory.name


def _format_for_helper(match: Match, event: Event) -> str:
    """Format a notification for the volunteer. It quotes the dispatcher's summary, never the requester's own text."""
    is_dated = match.need.announced_due_at is not None
    expected = _("Your help is expected by %(due)s.") if is_dated else _("Your help is expected as soon as possible.")
    ended = _("This match has ended: you have nothing more to do.")
    paused = _("This match is on hold. Do not visit or contact the person.")
    template = {
        Event.ASKED: _("A neighbour needs help: %(subject)s. Deadline: %(due)s. Can you help? You may decline."),
        Event.UNANSWERED: _("Can you help with this request: %(subject)s? Please answer by %(answer_by)s."),
        Event.AGREED: f"{_('You have both agreed.')} {expected}",
        Event.UPCOMING: f"{expected} {_('If you can no longer come, please let us know.')}",
        Event.CHANGED: _("The request was changed. Deadline: %(due)s."),
        Event.CHECK: _("Were you able to help your neighbour?"),
        Event.PAUSED: f"{ended} {_('Do not visit or contact the person.')}" if match.ended_at else paused,
        Event.ENDED: ended,
    }[event]
    if event == Event.ASKED and match.awaits_new_consent:
        warning = _("The date has passed, or the time or address has changed. Do not go unless you accept again.")
        template = f"{warning} {template}"
    if event in (Event.CHECK, Event.PAUSED, Event.ENDED):  # a volunteer may have several matches at once
        template = f"{template} {_('Request: %(subject)s, proposed to you on %(proposed)s.')}"
    subject = _format_subject(match.need)
    return template % {
        "subject": f"{subject} ({match.summary})" if match.summary else subject,
        "due": _format_deadline(match.need),
        "answer_by": _format_datetime(match.answer_by),
        "proposed": _format_datetime(match.proposed_at),
    }


def _format_for_requester(match: Match, event: Event) -> str:
    values = {
        "name": _format_helper_name(match),
        "trust": match.offer.get_trust_display(),
        "due": _format_deadline(match.need),
        "subject": _format_subject(match.need),
    }
    return " ".join(capfirst(sentence % values) for sentence in _list_requester_sentences(match, event) if sentence)


def _list_requester_sentences(match: Match, event: Event) -> list[str]:
    if event in (Event.PAUSED, Event.ENDED):
        return [*_list_warnings(match, event), _("Request: %(subject)s.")]
    question = _("We have asked a volunteer to help you. Verification: %(trust)s. Do you accept their help?")
    agreed = _("%(name)s has agreed to help you by %(due)s.")
    sentence = {
        Event.ASKED: question,
        Event.UNANSWERED: question,
        Event.AGREED: agreed
        if match.need.announced_due_at
        else _("%(name)s has agreed to help you as soon as possible."),
        Event.CHANGED: _("The date has passed, or the time or address has changed. The volunteer must accept again."),
        Event.CHECK: _("Did you get the help that you asked for? If not, we will look for somebody else."),
    }[event]
    return [sentence]


def _list_warnings(match: Match, event: Event) -> list[str]:
    """List the sentences that tell a requester not to expect a volunteer."""
    warning = [_("Do not let %(name)s in."), _("If you gave them a door code, change it.")]
    if event == Event.ENDED:
        return [
            _("%(name)s will not come."),
            *(warning if match.is_helper_unsafe else []),
            _format_replacement_status(match.need),
        ]
    if match.ended_at is None:
        return [_("This match is on hold: do not expect %(name)s."), *warning]
    if match.is_helper_unsafe:
        return [_("%(name)s was given your address, and is now suspended from volunteering."), *warning]
    return [_("%(name)s will not come."), *warning]


def _format_replacement_status(need: Need) -> str:
    """Return how far the search for a replacement has got, or "" if the request is closed."""
    if not need.is_open:
        return ""
    if need.stage == Stage.GOING:
        return _("Another volunteer has been found since.")
    if need.stage == Stage.PROPOSED:
        return _("Your request stays open, and we have asked another volunteer.")
    return _("Your request stays open, and we are looking for somebody else.")


def _format_helper_name(match: Match) -> str:
    """Return the volunteer's first name, with the date of the match if the name alone is ambiguous.

    Until both sides have agreed, the name is private and the result is "the volunteer".
    """
    if match.agreed_at is None:
        return _("the volunteer")
    name = _get_helper_name(match)
    since = _format_datetime(match.agreed_at)
    if not name:
        return _("the volunteer who accepted on %(date)s") % {"date": since}
    others = match.need.matches.exclude(offer=match.offer_id).exclude(agreed_at=None)
    if any(_get_helper_name(other).casefold() == name.casefold() for other in others):
        return _("%(name)s (who accepted on %(date)s)") % {"name": name, "date": since}
    return name


def _get_helper_name(match: Match) -> str:
    contact = identity.find_author_contact(match.offer.contribution)
    return contact.name if contact else ""
