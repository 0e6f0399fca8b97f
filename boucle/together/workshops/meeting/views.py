"""When people meet and who should be there: the page of whoever prepares, and what participants answer."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.core import downloads
from boucle.foundation.lifecycle.views import attempts
from boucle.together.workshops.enums import Suits
from boucle.together.workshops.forms import read_typed_number
from boucle.together.workshops.meeting import attendance, dates
from boucle.together.workshops.models import ProposedDate, Workshop
from boucle.together.workshops.people import device, letters
from boucle.together.workshops.people.views import find_workshop_or_404
from boucle.together.workshops.steps.views import find_facilitated, for_facilitator


class DateForm(forms.Form):
    starts_at = forms.DateTimeField(
        label=gettext_lazy("A date to propose"),
        widget=forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M"),
        error_messages={
            "required": gettext_lazy("Choose a day and an hour."),
            "invalid": gettext_lazy("Write a day and an hour, such as 28/11/2026 09:00."),
        },
    )


@require_http_methods(["GET", "HEAD", "POST"])
@for_facilitator
def prepare_meeting(request: HttpRequest, reference: str) -> HttpResponseBase:
    workshop, user = find_facilitated(request, reference)
    form = DateForm(request.POST if "starts_at" in request.POST else None)
    press = next((each for name, each in PRESSES.items() if name in request.POST), None)
    if press is not None:
        attempts.act(request, _("It is saved."), lambda: press(request, workshop, user))
        return redirect(request.path)
    if attempts.attempt(
        form, lambda: dates.propose_date(workshop=workshop, user=user, starts_at=form.cleaned_data["starts_at"])
    ):
        return redirect(request.path)
    context: dict[str, Any] = {
        "workshop": workshop,
        "form": form,
        "dates": dates.list_answers(workshop),
        "roles": attendance.count_roles(workshop),
        "wanted": "\n".join(f"{number} {role}" for role, number in workshop.wanted),
        "needs": workshop.needs.all(),
        "unsent_emails": letters.list_unsent_emails(workshop),
        "address": request.build_absolute_uri(reverse("workshops:take_part", args=[workshop.code])),
    }
    return render(request, "workshops/meeting/prepare.html", context, status=attempts.status_of(form))


def find_date_or_404(request: HttpRequest, workshop: Workshop, name: str) -> ProposedDate:
    date = workshop.dates.filter(pk=read_typed_number(request, name)).first()
    if date is None:
        raise Http404
    date.workshop = workshop
    return date


PRESSES: dict[str, Callable[[HttpRequest, Workshop, User], object]] = {
    "keep": lambda request, workshop, user: dates.keep_date(
        date=find_date_or_404(request, workshop, "keep"), user=user
    ),
    "withdraw": lambda request, workshop, user: dates.withdraw_date(
        date=find_date_or_404(request, workshop, "withdraw"), user=user
    ),
    "where": lambda request, workshop, user: attendance.say_where(
        workshop=workshop, user=user, where=request.POST["where"]
    ),
    "wanted": lambda request, workshop, user: attendance.want_roles(
        workshop=workshop, user=user, roles=attendance.read_roles(request.POST["wanted"])
    ),
}


@never_cache
@require_POST
def answer_dates(request: HttpRequest, code: str) -> HttpResponseBase:
    """Of a participant; a date without an answer is left as it is."""
    workshop = find_workshop_or_404(request, code)
    participant = device.find_own(request, workshop)
    if participant is not None:
        typed = {name.removeprefix("date_"): request.POST[name] for name in request.POST if name.startswith("date_")}
        known = {str(each.value): each for each in Suits}
        answers = {int(number): known[said] for number, said in typed.items() if number.isdecimal() and said in known}
        said = _("Thank you. You can change your answers until a date is chosen.")
        attempts.act(
            request, said, lambda: dates.answer_dates(workshop=workshop, participant=participant, answers=answers)
        )
    return redirect("workshops:take_part", workshop.code)


@never_cache
@require_safe
def give_calendar(request: HttpRequest, code: str) -> HttpResponse:
    """For a calendar program, on a phone or a desk."""
    workshop = find_workshop_or_404(request, code)
    if workshop.held_at is None:
        raise Http404
    address = request.build_absolute_uri(reverse("workshops:take_part", args=[workshop.code]))
    response = HttpResponse(dates.write_meeting(workshop, address), content_type="text/calendar; charset=utf-8")
    return downloads.as_file(response, "meeting.ics")
