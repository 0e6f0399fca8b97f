"""Results of the date poll, and the calendar file of the chosen date."""

from dataclasses import dataclass
from datetime import timedelta

from icalendar import Calendar, Event

from boucle.foundation.core import clock
from boucle.together.workshops.enums import DateAnswer
from boucle.together.workshops.models import Participant, ProposedDate, Workshop
from boucle.together.workshops.steps import board, programme

MIN_EVENT_MINUTES = 60


@dataclass(frozen=True)
class DateTally:
    date: ProposedDate
    yes: int
    if_needed: int
    no: int
    own: int | None  # the DateAnswer of the participant who views the poll
    is_best: bool


def list_date_tallies(workshop: Workshop, participant: Participant | None = None) -> list[DateTally]:
    dates = list(workshop.dates.prefetch_related("answers"))
    counts = {
        date.pk: [sum(answer.suits == value for answer in date.answers.all()) for value in DateAnswer] for date in dates
    }
    best = max((_get_date_sort_key(value) for value in counts.values()), default=(0, 0))
    tallies = []
    for date in dates:
        no, if_needed, yes = counts[date.pk]
        own = next(
            (answer.suits for answer in date.answers.all() if participant and answer.participant_id == participant.pk),
            None,
        )
        tallies.append(
            DateTally(date, yes, if_needed, no, own, any(best) and _get_date_sort_key(counts[date.pk]) == best)
        )
    return tallies


def _get_date_sort_key(counts: list[int]) -> tuple[int, int]:
    _no, if_needed, yes = counts
    return yes + if_needed, yes


def render_ics(workshop: Workshop, url: str) -> bytes:
    """Return the meeting as an iCalendar file. Its UID is stable, so importing a new date replaces the old one."""
    assert workshop.held_at is not None, "the caller checks that the workshop has a date"
    ends = [slot.ends_at for slot in programme.list_slots(board.load_board(workshop)) if slot.ends_at]
    event = Event()
    event.add("uid", f"workshop-{workshop.contribution.uid}")
    event.add("dtstamp", clock.now())
    event.add("dtstart", workshop.held_at)
    event.add("dtend", max([*ends, workshop.held_at + timedelta(minutes=MIN_EVENT_MINUTES)]))
    event.add("summary", workshop.contribution.title)
    if workshop.where:
        event.add("location", workshop.where)
    event.add("url", url)
    calendar = Calendar()
    calendar.add("prodid", "-//Boucle//workshops//")
    calendar.add("version", "2.0")
    calendar.add("method", "PUBLISH")
    calendar.add_component(event)
    return bytes(calendar.to_ical())
