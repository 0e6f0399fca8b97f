"""A list of fiches as a printable leaflet, with addresses and phone numbers."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.commons.search.lists import pagination, parser
from boucle.during.initiatives import hours
from boucle.during.initiatives.models import Initiative
from boucle.during.initiatives.queries import fields, listing
from boucle.foundation.core import clock, downloads, formatting, page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.views import layout

TYPST_TEMPLATE = Path(__file__).parents[1] / "templates" / "initiatives" / "leaflet.typ"
MAX_FICHES = 120
DAYS_IN_WEEK = 7
SUMMARY_LENGTH = 220
Chapters = Sequence[tuple[str, Sequence[Contribution]]]


@require_safe
def download_leaflet(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the first 120 fiches of a list as a PDF leaflet, by theme. It takes the list's parameters."""
    territory = layout.get_group_or_404(slug)
    search_filter, _warnings = parser.parse_filter(request.GET, territory, "initiative")
    rows = pagination.list_first_rows(search_filter, MAX_FICHES + 1)
    by_theme: dict[str, list[Contribution]] = {}
    for row in rows[:MAX_FICHES]:
        by_theme.setdefault(row.theme.name if row.theme else "", []).append(row.contribution)
    notes = [_("Only the first %(count)d listings are listed.") % {"count": MAX_FICHES}] if rows[MAX_FICHES:] else []
    if search_filter.situation and layout.is_exercise_or_test(search_filter.situation.nature):
        notes.append(_("This is an exercise: all these listings are fictional."))
    path = reverse("initiatives:list", args=[slug]) + search_filter.to_query(apres="").rstrip("?")
    response = build_leaflet_response(listing.format_heading(search_filter), sorted(by_theme.items()), path, notes)
    return page_cache.mark_public(response, territory)


def build_leaflet_response(title: str, chapters: Chapters, path: str, notes: Sequence[str] = ()) -> HttpResponse:
    """Render the leaflet as a PDF. Each chapter is (title, contributions).

    The footer refers readers to the page at `path` for up-to-date information.
    """
    footer = _("As of %(day)s. Up to date at %(url)s · In danger? Call 112.")
    content = {
        "title": title,
        "language": get_language_code(),
        "notes": notes,
        "footer": footer % {"day": formatting.format_date(clock.today()), "url": settings.ORIGIN.rstrip("/") + path},
        "chapters": [{"title": name, "entries": [_serialize_entry(each) for each in rows]} for name, rows in chapters],
    }
    response = HttpResponse(documents_exports.render_pdf(TYPST_TEMPLATE, content), content_type="application/pdf")
    return downloads.as_file(response, "leaflet.pdf", inline=True)


def _serialize_entry(contribution: Contribution) -> dict[str, Any]:
    initiative = fields.get_initiative(contribution)
    town = "" if contribution.territory.name in contribution.address else contribution.territory.name
    lines = (
        [
            ", ".join(filter(None, [contribution.address, town])),
            _format_days(initiative),
            _format_hours(initiative),
            initiative.public_url,
        ]
        if initiative
        else []
    )
    return {
        "title": contribution.title,
        "summary": documents_engine.summarize(contribution.text, SUMMARY_LENGTH),
        "lines": [line for line in lines if line],
        "phone": initiative.public_phone if initiative else "",
    }


def _format_days(initiative: Initiative) -> str:
    days = {_("First day: %(day)s"): initiative.starts_on, _("Last day: %(day)s"): initiative.ends_on}
    return " · ".join(label % {"day": formatting.format_date(day)} for label, day in days.items() if day)


def _format_hours(initiative: Initiative) -> str:
    """Format this week's hours, grouping the days that have the same hours."""
    days_by_hours: dict[str, list[str]] = {}
    country = initiative.contribution.territory.country
    week = hours.build_week_table(initiative.hours, clock.today(), country) if initiative.hours else []
    for number, row in enumerate(week):
        days_by_hours.setdefault(row.words, []).append(row.name[:3] if number < DAYS_IN_WEEK else row.name)
    if len(days_by_hours) == 1:
        return next(iter(days_by_hours))
    return " · ".join(f"{', '.join(days)} {text}" for text, days in days_by_hours.items() if text != _("Closed"))
