"""Find, export and erase a person. Every step is a POST, so that no URL or session holds their details."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.before.town.views import get_town
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, downloads, form_pages
from boucle.foundation.personal_data import exports, queries, registry
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.enums import Operation
from boucle.foundation.personal_data.models import Access, PendingErasure
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import profiles
from boucle.site.data_rights.forms import PersonForm, SelectionForm
from boucle.site.views import legal

PAGE_SIZE = 10


@member_view("GET", "POST")
def person_data(request: MemberRequest, slug: str) -> HttpResponse:
    """Find a person in the territory's records, then export or erase the chosen ones."""
    territory = get_town(request, slug)
    form = PersonForm(form_pages.get_post_data(request), territory=territory)
    context: dict[str, Any] = {"form": form, "place": territory}
    if not form.is_valid():
        context |= _build_history(request, territory)
        return render(request, "site/data_rights/person.html", context, status=form_pages.get_form_status(form))
    found = queries.find_person(territory, **form.cleaned_data["who"])
    selection = SelectionForm(request.POST)
    command, keys = (selection.cleaned_data["do"], selection.cleaned_data["keys"]) if selection.is_valid() else ("", [])
    chosen = [each for each in found.results if each.key in keys and (command == "export" or not each.kept)]
    if chosen and command == "erase":
        return _erase(request, territory, found, keys)
    if chosen and command == "export":
        erasure.log_access(territory=territory, user=request.user, operation=Operation.EXPORT, count=len(chosen))
        response = HttpResponse(exports.build_json(chosen), content_type="application/json")
        return downloads.as_file(response, f"personal-data-{clock.today()}.json")
    erasure.log_access(territory=territory, user=request.user, operation=Operation.SEARCH, count=len(found.results))
    people = [person for person in found.people if any(each.key in keys for each in person)]
    concerned = [*chosen, *(each for person in people for each in person)] if chosen else found.results
    context |= {"found": found, "chosen": chosen, "people": len(people), "is_choice_missing": bool(command)}
    context["has_emergency"] = any(each.hold is registry.EMERGENCY for each in concerned)
    return render(request, "site/data_rights/erase.html" if chosen else "site/data_rights/person.html", context)


@member_view("GET")
def processing_record(request: MemberRequest, slug: str) -> HttpResponse:
    """Show the record of processing activities (GDPR article 30), ready to print."""
    place = get_town(request, slug)
    context = {
        "place": place,
        "today": clock.today(),
        **legal.build_privacy_context(),
        **profiles.get_legal_notice(place),
    }
    return render(request, "site/data_rights/record.html", context)


def _build_history(request: MemberRequest, territory: Territory) -> dict[str, Any]:
    is_here = territories_queries.match_granting([territory.pk], GroupAccess.ACT)
    pending = [
        (each, sorted(set(map(str, queries.find_holds([*each.keys, *each.watched]).values()))))
        for each in PendingErasure.objects.filter(is_here)
    ]
    log = Paginator(Access.objects.filter(is_here).select_related("user"), PAGE_SIZE)
    return {"pending": pending, "log": log.get_page(request.GET.get("page"))}


def _erase(request: MemberRequest, territory: Territory, found: queries.Findings, keys: list[str]) -> HttpResponse:
    outcome = erasure.erase_person(territory=territory, user=request.user, found=found, keys=keys)
    if outcome.erased:
        messages.success(request, _("Items erased: %(count)d.") % {"count": outcome.erased})
    if outcome.delayed:
        text = _("Items not erased yet: %(count)d. They will be erased automatically.")
        messages.warning(request, text % {"count": outcome.delayed})
    if left := len(found.results) - outcome.erased - outcome.delayed:
        messages.info(request, _("Items kept: %(count)d.") % {"count": left})
    return redirect("site:person_data", territory.slug)
