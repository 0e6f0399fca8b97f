"""Views and PDFs of debrief formats: roles, agenda and questions."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from boucle.after.lessons import catalogue, rules
from boucle.after.lessons.queries import facts, lookups
from boucle.after.lessons.views import base
from boucle.foundation.core import clock, downloads, formatting, page_cache
from boucle.foundation.core.text import apply_french_spacing
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

TYPST_TEMPLATE = Path(__file__).parents[2] / "templates" / "lessons" / "paper" / "format.typ"
EMPTY_ROWS = 6


def build_typst_data(
    meeting_format: catalogue.MeetingFormat, place: Territory, event: Situation | None, facts: Sequence[Fact], url: str
) -> dict[str, Any]:
    content = {
        "title": str(meeting_format.title),
        "purpose": str(meeting_format.purpose),
        "place": place.name,
        "event": event.name if event else "",
        "is_exercise": event is not None and event.nature not in PUBLIC_NATURES,
        "marks": [format_duration(meeting_format.minutes), str(meeting_format.people), str(meeting_format.needs)],
        "roles": [[str(role.who), str(role.does)] for role in meeting_format.roles],
        "course": [
            [_format_elapsed(at), format_duration(step.minutes), str(step.what), str(step.who)]
            for at, step in meeting_format.agenda
        ],
        "steps": [_serialize_step(number, step) for number, step in enumerate(meeting_format.steps, 1) if step.lines],
        "facts": [[str(fact.what), _format_fact(fact)] for fact in facts],
        "meter": [str(label) for _name, label in catalogue.VALIDITY_QUESTIONS],
    }
    verbatim = {"address": url, "qr": documents_engine.render_qr_svg(url), "rows": EMPTY_ROWS}
    return {**_add_french_spaces(content), **verbatim, "words": _add_french_spaces(_get_static_labels())}


def _serialize_step(number: int, step: catalogue.Step) -> dict[str, Any]:
    return {
        "title": f"{number}. {step.what}",
        "marks": [format_duration(step.minutes), str(step.who)],
        "questions": [str(question) for question in step.questions],
        "lines": step.lines,
    }


def _format_elapsed(minutes: int) -> str:
    return _("%(hours)d h %(minutes)02d") % {"hours": minutes // 60, "minutes": minutes % 60}


def format_duration(minutes: int) -> str:
    return _format_elapsed(minutes) if minutes > 90 else _("%(n)s min") % {"n": minutes}


def _format_fact(fact: Fact) -> str:
    if fact.figure is None:
        return "–"
    number = formatting.format_number(fact.figure)
    return f"{number} {fact.unit}".strip()


def _add_french_spaces(value: Any) -> Any:
    if isinstance(value, str):
        return apply_french_spacing(value)
    if isinstance(value, dict):
        return {name: _add_french_spaces(each) for name, each in value.items()}
    return [_add_french_spaces(each) for each in value] if isinstance(value, list) else value


def _get_static_labels() -> dict[str, Any]:
    return {
        "language": (translation.get_language() or "fr")[:2],
        "printed": _("Generated on %(day)s") % {"day": formatting.format_date(clock.now())},
        "scan": _("This worksheet’s page, for entering the review afterwards:"),
        "exercise": _("Exercise"),
        "known": [
            _("Event"),
            _("Date and times"),
            pgettext("debrief", "Place"),
            _("Facilitation"),
            _("Note-taker"),
            _("Number of participants"),
        ],
        "roles": _("Who does what"),
        "course": _("Agenda"),
        "course_head": [pgettext("debrief", "From"), pgettext("duration", "Time"), _("What"), _("Who")],
        "facts": _("The event in figures"),
        "leaves": _("Session outcomes"),
        "leaves_head": [_("Lessons identified"), _("Recommendation"), _("Who"), _("Deadline")],
        "meter": _("Reliability: tick the criteria met."),
        "source": _("Based on the World Health Organization’s guidance for after action reviews (2019)."),
    }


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
    body = documents_exports.render_pdf(
        TYPST_TEMPLATE, build_typst_data(meeting_format, place, event, facts.get_event_facts(event), url)
    )
    response = HttpResponse(body, content_type="application/pdf")
    return page_cache.mark_public_if_anonymous(
        request, downloads.as_file(response, f"{slug}-{name}.pdf", inline=True), place
    )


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
