"""The register, one of its entries, and its access log."""

from dataclasses import asdict
from datetime import timedelta
from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.exchange.board.views import enter_board, for_dispatcher
from boucle.during.exchange.enums import Access
from boucle.during.exchange.models import Campaign, RegisterAccess, RegisteredPerson
from boucle.during.exchange.models.calls import REGISTER_RETENTION
from boucle.during.exchange.register import actions, parsing
from boucle.during.exchange.register.forms import ImportForm, PersonForm
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import who
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 100
EXPIRY_WARNING = timedelta(days=90)


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def show_register(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The register of vulnerable people, and the import of a file."""
    place, form = enter_board(request, slug), ImportForm(attempts.typed(request), request.FILES or None)
    report: dict[str, Any] = {}
    if attempts.attempt(form, lambda: report.update(import_file(request, place, form.cleaned_data["list"]))):
        return render_import_report(request, place, report)
    people = RegisteredPerson.objects.filter(territory=place).select_related("contact")
    page = Paginator(people.order_by("confirmed_on", "contact__name", "pk"), PAGE_SIZE).get_page(
        request.GET.get("page")
    )
    contacts = [person.contact for person in page]
    actions.log_access(territory=place, user=who.member(request), action=Access.VIEW, contacts=contacts)
    context = {
        "place": place,
        "form": form,
        "page": page,
        "expiring": people.filter(confirmed_on__lt=clock.today() - REGISTER_RETENTION + EXPIRY_WARNING).count(),
        "can_decide": accounts.can(request.user, Right.DECIDE, territory_id=place.pk, theme_id=None),
    }
    return render(request, "exchange/register/register.html", context, status=attempts.status_of(form))


def import_file(request: HttpRequest, place: Territory, file: Any) -> dict[str, Any]:
    parsed = parsing.parse_register(file, file.name, place.country)
    rows = actions.import_people(territory=place, user=who.member(request), people=parsed.people)
    people = list(dict.fromkeys(row.person for row in rows))
    return {"rows": rows, "people": people, "skipped": parsed.skipped, "warnings": parsed.warnings}


def render_import_report(
    request: HttpRequest, place: Territory, report: dict[str, Any], campaign: Campaign | None = None
) -> HttpResponse:
    """Rendered in the response to the upload, so that the names are stored nowhere else."""
    return render(request, "exchange/register/imported.html", {"place": place, "campaign": campaign, **report})


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def edit_person(request: HttpRequest, slug: str, number: int = 0) -> HttpResponseBase:
    """Add, edit or remove an entry of the register."""
    place, user = enter_board(request, slug), who.member(request)
    entries = RegisteredPerson.objects.filter(territory=place).select_related("contact")
    person = get_object_or_404(entries, pk=number) if number else RegisteredPerson(territory=place)
    if number and "remove" in request.POST:
        accounts.check(user, Right.DECIDE, territory_id=place.pk, theme_id=None)
        attempts.act(request, _("Removed from the register."), lambda: actions.remove_person(person=person, user=user))
        return redirect("exchange:register", slug)
    initial = {**asdict(actions.to_listed(person)), "phones": ", ".join(person.phones)} if number else {}
    form = PersonForm(attempts.typed(request), country=place.country, initial=initial)
    if form.is_valid():
        listed = parsing.ListedPerson(**form.cleaned_data)
        if number:
            actions.save_person(person=person, listed=listed, user=user)
        else:
            actions.import_people(territory=place, user=user, people=[listed])
        messages.success(request, _("Saved in the register."))
        return redirect("exchange:register", slug)
    actions.log_access(territory=place, user=user, action=Access.VIEW, contacts=[person.contact] if number else [])
    can_decide = accounts.can(user, Right.DECIDE, territory_id=place.pk, theme_id=None)
    context = {"place": place, "form": form, "person": person if number else None, "can_decide": can_decide}
    return render(request, "exchange/register/person.html", context, status=attempts.status_of(form))


@require_safe
@for_dispatcher
def show_access_log(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Who read or changed the register."""
    place = enter_board(request, slug)
    accounts.check(request.user, Right.DECIDE, territory_id=place.pk, theme_id=None)
    lines = RegisterAccess.objects.filter(territory=place).select_related("user", "contact")
    page = Paginator(lines, PAGE_SIZE).get_page(request.GET.get("page"))
    return render(request, "exchange/register/access_log.html", {"place": place, "page": page})
