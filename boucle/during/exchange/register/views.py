"""Views of the register of vulnerable people: list, import, entry form and access log."""

from dataclasses import asdict
from datetime import timedelta
from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.commons.imports.sheets import get_uploads
from boucle.during.exchange.board.access import get_board_territory
from boucle.during.exchange.enums import Access
from boucle.during.exchange.models import Campaign, RegisterAccess, RegisteredPerson
from boucle.during.exchange.models.calls import REGISTER_RETENTION
from boucle.during.exchange.register import actions, parser, preview, refusals
from boucle.during.exchange.register.forms import ImportForm, PersonForm
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 100
EXPIRY_WARNING = timedelta(days=90)


@member_view("GET", "POST")
def register_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the register of vulnerable people, and import a file into it."""
    territory, form = (
        get_board_territory(request, slug),
        ImportForm(form_actions.get_post_data(request), get_uploads(request, "list") or None),
    )
    pages: list[HttpResponse] = []
    if form_actions.run_form_action(
        form, lambda: pages.append(_preview_or_import_file(request, territory, form.cleaned_data["list"]))
    ):
        return pages[0]
    people = RegisteredPerson.objects.filter(territory=territory).select_related("contact")
    page = Paginator(people.order_by("confirmed_on", "contact__name", "pk"), PAGE_SIZE).get_page(
        request.GET.get("page")
    )
    contacts = [person.contact for person in page]
    actions.log_access(territory=territory, user=request.user, action=Access.VIEW, contacts=contacts)
    context = {
        "place": territory,
        "form": form,
        "page": page,
        "expiring": people.filter(confirmed_on__lt=clock.today() - REGISTER_RETENTION + EXPIRY_WARNING).count(),
        "can_decide": accounts_rules.can(request.user, Right.DECIDE, territory_id=territory.pk, theme_id=None),
    }
    return render(request, "exchange/register/register.html", context, status=form_actions.get_form_status(form))


def _preview_or_import_file(request: HttpRequest, territory: Territory, file: Any) -> HttpResponse:
    if "preview" in request.POST:
        parsed = _parse_file(request, territory, file)
        known = actions.preview_import(territory=territory, user=current_user.get_member(request), people=parsed.people)
        return preview.render_preview(request, territory, file, parsed, known=known)
    return render_import_report(request, territory, import_file(request, territory, file))


def _parse_file(request: HttpRequest, territory: Territory, file: Any) -> parser.ParsedRegister:
    parsed = parser.parse_register(file, file.name, territory.country, preview.get_chosen_roles(request))
    return refusals.drop_refusals(parsed)


def import_file(request: HttpRequest, territory: Territory, file: Any) -> dict[str, Any]:
    """Import an uploaded file into the register, and return the template context of the import report."""
    parsed = _parse_file(request, territory, file)
    rows = actions.import_people(territory=territory, user=current_user.get_member(request), people=parsed.people)
    people = list(dict.fromkeys(row.person for row in rows))
    warnings = parsed.warnings + parsed.call_warnings
    return {"rows": rows, "people": people, "skipped": parsed.skipped, "warnings": warnings, "columns": parsed.columns}


def render_import_report(
    request: HttpRequest, territory: Territory, report: dict[str, Any], campaign: Campaign | None = None
) -> HttpResponse:
    """Render the import report directly in the upload's response, so that the names are not stored elsewhere."""
    return render(request, "exchange/register/imported.html", {"place": territory, "campaign": campaign, **report})


@member_view("GET", "POST")
def edit_person(request: MemberRequest, slug: str, number: int = 0) -> HttpResponseBase:
    """Add, edit or remove an entry of the register."""
    territory, user = get_board_territory(request, slug), request.user
    entries = RegisteredPerson.objects.filter(territory=territory).select_related("contact")
    person = get_object_or_404(entries, pk=number) if number else RegisteredPerson(territory=territory)
    if number and "remove" in request.POST:
        accounts_rules.check_right(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
        form_actions.run_with_message(
            request, _("Removed from the register."), lambda: actions.remove_person(person=person, user=user)
        )
        return redirect("exchange:register", slug)
    initial = {**asdict(actions.to_listed_person(person)), "phones": ", ".join(person.phones)} if number else {}
    form = PersonForm(form_actions.get_post_data(request), country=territory.country, initial=initial)
    if form.is_valid():
        listed = parser.ListedPerson(**form.cleaned_data)
        if number:
            actions.save_person(person=person, listed=listed, user=user)
        else:
            actions.import_people(territory=territory, user=user, people=[listed])
        messages.success(request, _("Saved in the register."))
        return redirect("exchange:register", slug)
    actions.log_access(territory=territory, user=user, action=Access.VIEW, contacts=[person.contact] if number else [])
    can_decide = accounts_rules.can(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
    context = {"place": territory, "form": form, "person": person if number else None, "can_decide": can_decide}
    return render(request, "exchange/register/person.html", context, status=form_actions.get_form_status(form))


@member_view("GET")
def access_log(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List who read or changed the register."""
    territory = get_board_territory(request, slug)
    accounts_rules.check_right(request.user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
    entries = RegisterAccess.objects.filter(territory=territory).select_related("user", "contact")
    page = Paginator(entries, PAGE_SIZE).get_page(request.GET.get("page"))
    return render(request, "exchange/register/access_log.html", {"place": territory, "page": page})
