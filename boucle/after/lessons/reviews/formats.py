"""Formats of a debrief as guided sheets to print: who does what, for how long, with which questions."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils import formats, timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from boucle.after.lessons import registry, rules
from boucle.after.lessons.queries import facts, finding
from boucle.after.lessons.views import frames
from boucle.foundation.core import clock, downloads, ready
from boucle.foundation.core.text import spaced
from boucle.foundation.documents import engine as documents
from boucle.foundation.documents import exports as paper
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import standing
from boucle.foundation.territories.models import Territory

TEMPLATE = Path(__file__).parents[1] / "templates" / "lessons" / "paper" / "format.typ"
EMPTY_ROWS = 6


def print_format(
    form: registry.Format, place: Territory, event: Situation | None, facts: Sequence[Fact], address: str
) -> bytes:
    """`facts`: figures of the event, laid on the table with the questions. `address`: of its page, whole."""
    return paper.pdf(TEMPLATE, gather_format(form, place, event, facts, address))


def gather_format(
    form: registry.Format, place: Territory, event: Situation | None, facts: Sequence[Fact], address: str
) -> dict[str, Any]:
    """All that Typst is given."""
    told = {
        "title": str(form.title),
        "purpose": str(form.purpose),
        "place": place.name,
        "event": event.name if event else "",
        "is_exercise": event is not None and event.nature not in PUBLIC_NATURES,
        "marks": [say_duration(form.minutes), str(form.people), str(form.needs)],
        "roles": [[str(role.who), str(role.does)] for role in form.roles],
        "course": [
            [say_elapsed(at), say_duration(step.minutes), str(step.what), str(step.who)] for at, step in form.course
        ],
        "steps": [list_questions(number, step) for number, step in enumerate(form.steps, 1) if step.lines],
        "facts": [[str(fact.what), say_fact(fact)] for fact in facts],
        "meter": [str(words) for _name, words in registry.VALIDITY],
    }
    apart = {"address": address, "qr": documents.qr_picture(address), "rows": EMPTY_ROWS}
    return {**space_french(told), **apart, "words": space_french(gather_words())}


def list_questions(number: int, step: registry.Step) -> dict[str, Any]:
    return {
        "title": f"{number}. {step.what}",
        "marks": [say_duration(step.minutes), str(step.who)],
        "questions": [str(question) for question in step.questions],
        "lines": step.lines,
    }


def say_elapsed(minutes: int) -> str:
    """`1 h 05` after the beginning."""
    return _("%(hours)d h %(minutes)02d") % {"hours": minutes // 60, "minutes": minutes % 60}


def say_duration(minutes: int) -> str:
    return say_elapsed(minutes) if minutes > 90 else _("%(n)s min") % {"n": minutes}


def say_fact(fact: Fact) -> str:
    if fact.figure is None:
        return "–"
    number = formats.number_format(fact.figure, 0 if fact.figure == int(fact.figure) else 1)
    return f"{number} {fact.unit}".strip()


def space_french(value: Any) -> Any:
    """The same with the spaces of French in its words."""
    if isinstance(value, str):
        return spaced(value)
    if isinstance(value, dict):
        return {name: space_french(each) for name, each in value.items()}
    return [space_french(each) for each in value] if isinstance(value, list) else value


def gather_words() -> dict[str, Any]:
    """What stands around the content."""
    return {
        "language": (translation.get_language() or "fr")[:2],
        "printed": _("Set on %(day)s") % {"day": formats.date_format(timezone.localtime(clock.now()), "DATE_FORMAT")},
        "scan": _("The page of this sheet, where its review is written afterwards:"),
        "exercise": _("Exercise"),
        "known": [
            _("Event"),
            _("Day and hours"),
            pgettext("debrief", "Place"),
            _("Who facilitates"),
            _("Who writes"),
            _("How many people"),
        ],
        "roles": _("Who does what"),
        "course": _("How it goes"),
        "course_head": [pgettext("debrief", "From"), pgettext("duration", "Time"), _("What"), _("Who")],
        "facts": _("The event in figures"),
        "leaves": _("What leaves this room"),
        "leaves_head": [_("What was learnt"), _("What is recommended"), _("Who"), _("By when")],
        "meter": _("How much can it be trusted? Tick what is true."),
        "source": _("After the guide for after action reviews of the World Health Organization (2019)."),
    }


@require_safe
def show_formats(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Which format for which event: time, people, what it needs."""
    place = standing.enter_territory(request, slug)
    context = {"place": place, "formats": registry.FORMATS}
    return ready.shared(request, frames.render_lessons_page(request, "formats", context), place)


@require_safe
def show_format(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """One format, step after step, with room to write; for whoever keeps the place, `?event=` lays the figures of an
    event beside it."""
    place, form = find_format(request, slug, name)
    may_keep = may_read_facts(request, place)
    events = list_own_events(request, place)
    event = find_event(request, events)
    context = {
        "place": place,
        "format": form,
        "events": events,
        "event": event,
        "facts": facts.read_event_facts(event),
        "pdf": reverse("lessons:format_pdf", args=[slug, name]) + write_event_query(event),
        "may_keep": may_keep,
    }
    return ready.shared(request, frames.render_lessons_page(request, "format", context), place)


@require_safe
def download_format(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """The same as a PDF, to fill by hand."""
    place, form = find_format(request, slug, name)
    event = find_event(request, list_own_events(request, place))
    address = settings.ORIGIN + reverse("lessons:format", args=[slug, name]) + write_event_query(event)
    body = print_format(form, place, event, facts.read_event_facts(event), address)
    answer = HttpResponse(body, content_type="application/pdf")
    return ready.shared(request, downloads.as_file(answer, f"{slug}-{name}.pdf", inline=True), place)


def find_format(request: HttpRequest, slug: str, name: str) -> tuple[Territory, registry.Format]:
    place = standing.enter_territory(request, slug)
    form = registry.named(name)
    if form is None:
        raise Http404
    return place, form


def may_read_facts(request: HttpRequest, place: Territory) -> bool:
    """What an event counts (silent communes, late roles, injects) is for whoever draws lessons of it here."""
    return request.user.is_authenticated and rules.can_keep(place.pk, request.user)


def list_own_events(request: HttpRequest, place: Territory) -> list[Situation]:
    """Those whose figures somebody may read: a commune without a home debriefs from the pages of its basin."""
    if not request.user.is_authenticated:
        return []
    events = finding.list_events(place)
    if may_read_facts(request, place):
        return events
    kept = {one for one in {event.territory_id for event in events} if rules.can_keep(one, request.user)}
    return [event for event in events if event.territory_id in kept]


def find_event(request: HttpRequest, events: list[Situation]) -> Situation | None:
    return next((situation for situation in events if situation.slug == request.GET.get("event")), None)


def write_event_query(event: Situation | None) -> str:
    return f"?{urlencode({'event': event.slug})}" if event else ""
