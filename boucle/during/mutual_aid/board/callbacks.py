"""Build the list of phone calls and visits that staff must make, with the text to read out."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from boucle.during.mutual_aid.enums import Event
from boucle.during.mutual_aid.matching import disclosure, wording
from boucle.during.mutual_aid.models import Notification
from boucle.foundation.accounts.models import User
from boucle.foundation.core import phones
from boucle.foundation.lifecycle import actions as lifecycle_actions

EVENTS_WITH_DETAILS = (Event.AGREED, Event.CHANGED, Event.UPCOMING)
QUESTION_EVENTS = (Event.ASKED, Event.UNANSWERED, Event.CHECK)


@dataclass(frozen=True)
class Script:
    """The messages that staff must read out to one person about one request for help, oldest first."""

    notifications: list[Notification]
    messages: list[tuple[str, Notification]]  # the distinct texts, reworded to match the current state
    question: Notification | None  # the latest notification that awaits an answer
    last_tried: Notification  # the notification with the most unanswered calls
    match_details: disclosure.VisibleMatch | None  # what the volunteer's private page would show


def group_by_person(notifications: Iterable[Notification]) -> list[list[Notification]]:
    """Group notifications by recipient, keeping the order of the recipients. Each group is chronological."""
    groups: dict[object, list[Notification]] = defaultdict(list)
    for item in notifications:
        contact = item.contact
        recipient = (
            phones.normalize(contact.phone, item.need.contribution.territory.country) or contact.email or contact.pk
        )
        # Include the name, because several people may share a phone.
        groups[item.is_for_helper, recipient, contact.name.casefold()].append(item)
    return [sorted(group, key=lambda item: item.pk) for group in groups.values()]


def list_callbacks_and_log_access(groups: Iterable[list[Notification]], reader: User) -> list[list[Script]]:
    """Return one list of scripts per person, with one script for each of their requests.

    The calling page shows phone numbers, so `reader`'s access to these contacts is logged.
    """
    callbacks = []
    contacts = set()
    for group in groups:
        needs = dict.fromkeys(item.need_id for item in group)
        callbacks.append([_build_script([item for item in group if item.need_id == pk]) for pk in needs])
        contacts |= {item.contact for item in group}
    lifecycle_actions.log_contact_access(contacts=contacts, reader=reader)
    return callbacks


def _build_script(items: list[Notification]) -> Script:
    latest_first = items[::-1]
    match = next(
        (item.match for item in latest_first if item.is_for_helper and item.event in EVENTS_WITH_DETAILS), None
    )
    return Script(
        notifications=items,
        messages=list({wording.format_current_text(item): item for item in items}.items()),
        question=next((item for item in latest_first if item.event in QUESTION_EVENTS), None),
        last_tried=max(items, key=lambda item: item.unanswered),
        match_details=disclosure.build_visible_match(match, is_helper=True) if match else None,
    )
