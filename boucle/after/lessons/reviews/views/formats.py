"""Views and PDFs of debrief formats: roles, agenda and questions."""

from collections.abc import Iterator, Sequence
from urllib.parse import urlencode

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from boucle.after.lessons import catalogue, rules
from boucle.after.lessons.queries import facts, lookups
from boucle.after.lessons.views import base
from boucle.foundation.core import formatting, page_cache
from boucle.foundation.documents.blocks import (
    Bullet,
    Bullets,
    Document,
    Lines,
    Paragraph,
    Part,
    Table,
)
from boucle.foundation.documents.responses import send_document
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

EMPTY_ROWS = 6
HANDWRITING_FACTOR = 1.3  # handwriting needs more lines than text on a screen


def build_worksheet(
    meeting_format: catalogue.MeetingFormat, place: Territory, event: Situation | None, facts: Sequence[Fact], url: str
) -> Document:
    return Document(
        str(meeting_format.title),
        [*_iter_preparation(meeting_format, facts), *_iter_questions(meeting_format)],
        place=place.name,
        logo=place.logo,
        state=event.name if event else "",
        lede=str(meeting_format.purpose),
        header=f"{meeting_format.title} · {place.name}",
        audience=_("Exercise") if event is not None and event.nature not in PUBLIC_NATURES else "",
        address=url,
        qr_label=_("This worksheet’s page, for entering the review afterwards:"),
    )


def _iter_preparation(meeting_format: catalogue.MeetingFormat, facts: Sequence[Fact]) -> Iterator[Part]:
    blanks = [
        (_("Event"), _("Date and times")),
        (pgettext("debrief", "Place"), _("Facilitation")),
        (_("Note-taker"), _("Number of participants")),
    ]
    marks = f"{format_duration(meeting_format.minutes)} · {meeting_format.people} · {meeting_format.needs}"
    yield Part(
        "", marks=marks, blocks=[Table("", ("", ""), blanks, widths=(1, 1), has_row_headers=False, row_height_mm=9)]
    )
    roles = [(str(role.who), str(role.does)) for role in meeting_format.roles]
    yield Part(_("Who does what"), blocks=[Table("", ("", ""), roles, widths=(1, 2))])
    head = (pgettext("debrief", "From"), pgettext("duration", "Time"), _("What"), _("Who"))
    agenda = [
        (_format_elapsed(at), format_duration(step.minutes), str(step.what), str(step.who))
        for at, step in meeting_format.agenda
    ]
    yield Part(_("Agenda"), blocks=[Table("", head, agenda, widths=(1, 1, 5, 3))])
    if rows := [(str(fact.what), _format_fact(fact)) for fact in facts]:
        yield Part(_("The event in figures"), blocks=[Table("", ("", ""), rows, (False, True), has_row_headers=False)])


def _iter_questions(meeting_format: catalogue.MeetingFormat) -> Iterator[Part]:
    steps = [(number, step) for number, step in enumerate(meeting_format.steps, 1) if step.lines]
    for index, (number, step) in enumerate(steps):
        yield Part(
            f"{number}. {step.what}",
            marks=f"{format_duration(step.minutes)} · {step.who}",
            blocks=[
                Bullets([Bullet(str(each)) for each in step.questions]),
                Lines(round(step.lines * HANDWRITING_FACTOR)),
            ],
            begins_page=not index,
            is_unbroken=True,
        )
    head = (_("Lessons identified"), _("Recommendation"), _("Who"), _("Deadline"))
    outcomes = Table("", head, [[""] * len(head)] * EMPTY_ROWS, widths=(5, 5, 3, 2), row_height_mm=15)
    yield Part(_("Session outcomes"), blocks=[outcomes], is_unbroken=True)
    criteria = [[str(label)] for _name, label in catalogue.VALIDITY_QUESTIONS]
    source = Paragraph(_("Based on the World Health Organization’s guidance for after action reviews (2019)."), "note")
    yield Part(
        _("Reliability: tick the criteria met."),
        blocks=[Table("", [""], criteria, is_ticked=True, has_row_headers=False), source],
    )


def _format_elapsed(minutes: int) -> str:
    return _("%(hours)d h %(minutes)02d") % {"hours": minutes // 60, "minutes": minutes % 60}


def format_duration(minutes: int) -> str:
    return _format_elapsed(minutes) if minutes > 90 else _("%(n)s min") % {"n": minutes}


def _format_fact(fact: Fact) -> str:
    if fact.figure is None:
        return "–"
    number = formatting.format_number(fact.figure)
    return f"{number} {fact.unit}".strip()


@require_safe
def format_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List the debrief formats with their duration, participants and needs."""
    place = layout.enter_territory(request, slug)
    context = {"place": place, "formats": catalogue.FORMATS}
    return page_cache.mark_public_if_anonymous(request, base.render_lessons_page(request, "formats", context), place)


@require_safe
def format_detail(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Show a debrief format step by step. For lesson managers, `?event=` adds an event's statistics."""
    place, meeting_format = _get_format_or_404(request, slug, name)
    can_manage = rules.can_manage(place.pk, request.user)
    events = _list_readable_events(request, place)
    event = _get_requested_event(request, events)
    context = {
        "place": place,
        "format": meeting_format,
        "events": events,
        "event": event,
        "facts": facts.get_event_facts(event),
        "pdf": reverse("lessons:format_pdf", args=[slug, name]) + _build_event_query_string(event),
        "can_manage": can_manage,
    }
    return page_cache.mark_public_if_anonymous(request, base.render_lessons_page(request, "format", context), place)


@require_safe
def download_format(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Download a debrief format as a PDF to fill in by hand."""
    place, meeting_format = _get_format_or_404(request, slug, name)
    event = _get_requested_event(request, _list_readable_events(request, place))
    url = settings.ORIGIN + reverse("lessons:format", args=[slug, name]) + _build_event_query_string(event)
    worksheet = build_worksheet(meeting_format, place, event, facts.get_event_facts(event), url)
    return page_cache.mark_public_if_anonymous(request, send_document(worksheet, f"{slug}-{name}"), place)


def _get_format_or_404(request: HttpRequest, slug: str, name: str) -> tuple[Territory, catalogue.MeetingFormat]:
    place = layout.enter_territory(request, slug)
    meeting_format = catalogue.find_format(name)
    if meeting_format is None:
        raise Http404
    return place, meeting_format


def _list_readable_events(request: HttpRequest, place: Territory) -> list[Situation]:
    """Return the events whose statistics the user may read.

    A manager of `place` gets every event. Other users get only the events of the territories that they manage.
    """
    if not request.user.is_authenticated:
        return []
    events = lookups.list_events(place)
    if rules.can_manage(place.pk, request.user):
        return events
    managed_ids = {pk for pk in {event.territory_id for event in events} if rules.can_manage(pk, request.user)}
    return [event for event in events if event.territory_id in managed_ids]


def _get_requested_event(request: HttpRequest, events: list[Situation]) -> Situation | None:
    return next((situation for situation in events if situation.slug == request.GET.get("event")), None)


def _build_event_query_string(event: Situation | None) -> str:
    return f"?{urlencode({'event': event.slug})}" if event else ""
