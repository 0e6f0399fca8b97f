"""Meeting preparation for the facilitator; date poll and calendar file for participants."""

from collections.abc import Callable

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import downloads, form_pages
from boucle.foundation.core.fields import DateTimeField
from boucle.foundation.core.params import get_post_int
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.together.workshops.enums import DateAnswer
from boucle.together.workshops.lab import news
from boucle.together.workshops.meeting import actions, attendance, dates
from boucle.together.workshops.models import ProposedDate, Workshop
from boucle.together.workshops.people import cookies, emails
from boucle.together.workshops.steps.access import get_facilitated_or_404, get_workshop_or_404


class DateForm(forms.Form):
    starts_at = DateTimeField(
        label=gettext_lazy("A date to propose"),
        error_messages={
            "required": gettext_lazy("Select a date and time."),
            "invalid": gettext_lazy("Enter a date and time, such as 28/11/2026 09:00."),
        },
    )


@member_view("GET", "POST")
def prepare_meeting(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Manage a workshop's proposed dates, venue and expected roles."""
    workshop, user = get_facilitated_or_404(request, reference)
    form = DateForm(request.POST if "starts_at" in request.POST else None)
    action = next((item for name, item in ACTIONS_BY_BUTTON.items() if name in request.POST), None)
    if action is not None:
        form_pages.run_with_message(request, "", lambda: _report(request, action(request, workshop, user)))
        return redirect(request.path)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.propose_date(workshop=workshop, user=user, starts_at=data["starts_at"]),
        next_url=request.path,
        template="workshops/meeting/prepare.html",
        get_context=lambda: {
            "workshop": workshop,
            "dates": dates.list_date_tallies(workshop),
            "roles": attendance.count_roles(workshop),
            "wanted": "\n".join(f"{number} {role}" for role, number in workshop.wanted),
            "needs": workshop.needs.all(),
            "unsent_emails": emails.list_unsent_emails(workshop),
            "address": build_shared_url(request, reverse("workshops:take_part", args=[workshop.code])),
        },
    )


def _report(request: HttpRequest, result: object) -> None:
    reach = result if isinstance(result, news.Reach) else news.Reach(0, [])
    messages.success(request, news.report_reach(request, reach))


def _get_date_or_404(request: HttpRequest, workshop: Workshop, name: str) -> ProposedDate:
    return get_object_or_404(workshop.dates, pk=get_post_int(request, name))


ACTIONS_BY_BUTTON: dict[str, Callable[[HttpRequest, Workshop, User], object]] = {
    "keep": lambda request, workshop, user: actions.choose_date(
        date=_get_date_or_404(request, workshop, "keep"), user=user, where=request.POST.get("where")
    ),
    "withdraw": lambda request, workshop, user: actions.withdraw_date(
        date=_get_date_or_404(request, workshop, "withdraw"), user=user
    ),
    "where": lambda request, workshop, user: actions.set_venue(
        workshop=workshop, user=user, where=request.POST["where"]
    ),
    "wanted": lambda request, workshop, user: actions.set_wanted_roles(
        workshop=workshop, user=user, roles=attendance.parse_roles(request.POST["wanted"])
    ),
}


@never_cache
@require_POST
def answer_dates(request: HttpRequest, code: str) -> HttpResponseBase:
    """Save a participant's availabilities. Unanswered dates are left unchanged."""
    workshop = get_workshop_or_404(request, code)
    participant = cookies.resume_from_cookie(request, workshop)
    if participant is not None:
        posted = {name.removeprefix("date_"): request.POST[name] for name in request.POST if name.startswith("date_")}
        choices = {str(item.value): item for item in DateAnswer}
        answers = {
            int(number): choices[text] for number, text in posted.items() if number.isdecimal() and text in choices
        }
        text = _("Thank you. You can change your answers until a date is chosen.")
        form_pages.run_with_message(
            request,
            text,
            lambda: actions.save_availabilities(workshop=workshop, participant=participant, answers=answers),
        )
    return redirect("workshops:take_part", workshop.code)


@never_cache
@require_safe
def download_calendar(request: HttpRequest, code: str) -> HttpResponse:
    """Download the meeting as an iCalendar file."""
    workshop = get_workshop_or_404(request, code)
    if workshop.held_at is None:
        raise Http404
    url = build_shared_url(request, reverse("workshops:take_part", args=[workshop.code]))
    response = HttpResponse(dates.render_ics(workshop, url), content_type="text/calendar; charset=utf-8")
    return downloads.as_file(response, "meeting.ics")
