"""The pages of the yearly check: the staff's list, one person's details, and a holder's private link."""

from collections import defaultdict

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.before.town import views
from boucle.before.town.checks import actions, queries
from boucle.before.town.checks.forms import HolderForm
from boucle.before.town.findings import queries as findings_queries
from boucle.before.town.models import Held, Holder
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records import types
from boucle.before.town.records.actions.locking import StaleEntryError
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages, page_cache
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.fields import ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

MAX_SHOWN = 40  # of each list; the next ones appear as these are confirmed


class ConfirmationForm(ButtonForm):
    record = ListField()  # the ticked rows
    shown = ListField()


@member_view("GET", "POST")
def yearly_check(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show what is left to confirm. A POST sends their link to the holders who have not answered."""
    town = views.get_town(request, slug)
    if request.method == "POST":
        asked, left = actions.ask_holders(town=town, user=request.user)
        message = _("Links queued: %(asked)d. People to phone: %(left)d.")
        messages.success(request, message % {"asked": asked, "left": left})
        return redirect("town:check", slug)
    holders = list(
        queries.select_pending_holders(town).select_related("contact").order_by("-has_left", "pk")[:MAX_SHOWN]
    )
    lifecycle_actions.log_contact_access(contacts=[each.contact for each in holders], reader=request.user)
    roles: defaultdict[int | None, list[Held]] = defaultdict(list)
    for role in records_queries.list_roles([each.contact_id for each in holders]):
        roles[role.contact_id].append(role)
    counts = queries.count_pending(town)
    context = {
        "place": town,
        "started_on": queries.find_start(town),
        "plans": [each for each in town.plans.all() if each.is_rereading_due],
        "holder_count": counts[queries.PEOPLE],
        "is_pending": any(counts.values()),
        "suggestions": findings_queries.list_pending(town),
        "holders": [(each, roles[each.contact_id]) for each in holders],
        "lists": [
            (content, views.TITLES[content], counts[content], _list_rows(town, content))
            for content in queries.WALKED
            if counts[content]
        ],
    }
    return render(request, "town/check.html", context)


def _list_rows(town: Territory, content: str) -> list[views.Row]:
    records = queries.select_pending_records(town, content).select_related("contact")[:MAX_SHOWN]
    return [views.build_row(each, types.BY_CONTENT[content]) for each in records]


@member_view("POST")
def confirm_records(request: MemberRequest, slug: str, content: str) -> HttpResponseBase:
    """Confirm the ticked places, equipment or service numbers."""
    entry_set = views.get_entries(request, slug, content)
    field = "shown" if "all" in request.POST else "record"
    by_list: dict[str, list[str]] = {name: request.POST.getlist(f"{name}-{field}") for name in queries.WALKED}
    by_list.setdefault(content, []).extend(ConfirmationForm.parse(request)[field])
    for name, chosen in by_list.items():
        ids = [each for each in chosen if each.isascii() and each.isdigit() and len(each) < 12]
        if ids:
            actions.confirm_records(town=entry_set.town, user=request.user, content=name, ids=ids)
    return redirect("town:check", slug)


@member_view("GET", "POST")
def edit_holder(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Confirm or correct one person's details, in all their roles."""
    town = views.get_town(request, slug)
    holder = or_404(records_queries.select_current_holders(town).filter(pk=number).first())
    lifecycle_actions.log_contact_access(contacts=[holder.contact], reader=request.user)
    if "confirm" in request.POST:
        actions.confirm_holder(holder=holder, user=request.user)
        return redirect("town:check", slug)
    form = HolderForm(form_pages.get_post_data(request), holder=holder, editor=request.user)
    roles = records_queries.list_roles([holder.contact_id])
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save(form, holder, request.user),
        success=_("Your changes are saved."),
        next_url=reverse("town:check", args=[slug]),
        template="town/holder.html",
        place=town,
        holder=holder,
        roles=[views.build_row(each, types.BY_MODEL[type(each)]) for each in roles],
    )


def _save(form: HolderForm, holder: Holder, user: User | None) -> None:
    details = form.get_details()
    seen = form.cleaned_data["seen"]
    try:
        if user and form.is_correction is False:
            actions.replace_holder(holder=holder, user=user, details=details, seen=seen, ended_scopes=form.ended_scopes)
        else:
            actions.confirm_holder(holder=holder, user=user, details=details, seen=seen)
    except StaleEntryError as error:
        raise NotAllowedError(form.mark_conflict()) from error


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def check_own_details(request: HttpRequest, token: str) -> HttpResponse:
    """Let a holder confirm or correct their own details, or say that they have left, without an account."""
    if (holder := queries.find_holder(token)) is None:
        return page_cache.mark_private(render(request, "town/own_check.html", status=404))
    layout.set_page_territory(request, holder.town)
    if "left" in request.POST:
        actions.report_departure(holder=holder)
        return redirect(f"{request.path}?done")
    form = HolderForm(form_pages.get_post_data(request), holder=holder)
    response = form_pages.form_page(
        request,
        form,
        save=lambda _data: _save(form, holder, None),
        next_url=f"{request.path}?done",
        template="town/own_check.html",
        holder=holder,
        roles=records_queries.list_roles([holder.contact_id]),
        is_done="done" in request.GET and (holder.has_left or holder.checked_on == clock.today()),
    )
    return page_cache.mark_private(response)
