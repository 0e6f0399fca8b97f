"""A shelter's register of households, for members and for staff who use its secret check-in link."""

from collections.abc import Callable
from dataclasses import fields
from functools import partial
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db.models import Case, F, When
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.during.crisis import rules as crisis_rules
from boucle.during.crisis.forms import PickForm
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.instructions.engine import Instruction, decide
from boucle.during.crisis.models import Shelter, Stay
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters import exports, queries, rules, vulnerable
from boucle.during.crisis.shelters.actions import identity, register
from boucle.during.crisis.shelters.forms import MAX_NOTE_LENGTH, HouseholdForm, PaperForm, SearchForm
from boucle.during.crisis.shelters.registry import find_shelter
from boucle.during.crisis.views import RoomContext, render_room, room_view, staff_view
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import clock, downloads, form_pages, page_cache, text, xlsx_writer
from boucle.foundation.core.params import get_post_int, get_seen
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.documents.responses import send_document
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting

PAGE_SIZE = 30
TYPED_FIELDS = [each.name for each in fields(register.HouseholdDraft) if each.type is not bool]

Renderer = Callable[[dict[str, Any], int], HttpResponse]


@room_view("GET", "POST")
def shelter_register(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Check households in and out. Reading names is logged.

    `?paper` returns the blank register as PDF, and `?export` the filled one as a spreadsheet.
    """

    def render_page(context: dict[str, Any], status: int) -> HttpResponse:
        context["offers_url"] = reverse("crisis:offers", args=[ctx.room.pk])
        context["settings_url"] = reverse("crisis:shelter_settings", args=[ctx.room.pk, context["shelter"].pk])
        return render_room(request, ctx, "crisis/shelters/register.html", context, status=status)

    # Its twin may be in another crisis of the territory.
    nearby = Shelter.objects.filter(room__situation__territory=ctx.room.situation.territory_id).exclude(pk=pk)
    shelter = or_404(ctx.room.shelters.filter(pk=pk).first() or find_shelter(nearby, pk))
    return _serve_register(request, shelter, ctx.user, render_page)


@staff_view("GET", "POST")
def hosted_register(request: HttpRequest, slug: str, pk: int) -> HttpResponseBase:
    """Keep the register of a shelter that the town runs for another's crisis. Reading names is logged."""
    shelter, user = get_hosted_shelter(request, slug, pk)

    def render_page(context: dict[str, Any], status: int) -> HttpResponse:
        context |= {
            "slug": slug,
            "member": None,  # the host is offered no more than a holder of the link
            "is_exercise": is_exercise(shelter.room),
            "offers_url": reverse("crisis:hosted_shelter_offers", args=[slug, pk]),
            "settings_url": reverse("crisis:hosted_shelter_settings", args=[slug, pk]),
        }
        return render(request, "crisis/shelters/hosted_register.html", context, status=status)

    return _serve_register(request, shelter, user, render_page)


def get_hosted_shelter(request: HttpRequest, slug: str, pk: int) -> tuple[Shelter, User]:
    """Return a shelter that the territory hosts, and the member of its staff. Raise Http404 or PermissionDenied."""
    host = get_object_or_404(Territory, slug=slug)
    user = request.user
    current_user.check_room_right(request, host.pk)
    assert isinstance(user, User)
    shelter = or_404(find_shelter(queries.select_hosted(host), pk))
    if not rules.can_host(shelter, user, Right.SEE):
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, host, None)
    return shelter, user


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def shelter_link(request: HttpRequest, pk: int, key: str) -> HttpResponseBase:
    """Check households in and out without an account.

    The link stops working when it is revoked, or a day after the shelter closes.
    """
    shelter = find_linked_shelter(pk, key)
    offers_url = reverse("crisis:shelter_offers", args=[pk, key])
    if shelter is None:
        unsaved = [request.POST.get(name) for name in (*TYPED_FIELDS, "lines")]
        context = {"unsaved": [value for value in unsaved if value], "offers_url": offers_url}
        return page_cache.mark_private(render(request, "crisis/shelters/link_closed.html", context, status=404))
    layout.set_page_context(request, shelter.room.situation.territory, shelter.room.situation)

    def render_page(context: dict[str, Any], status: int) -> HttpResponse:
        context["offers_url"] = offers_url
        return page_cache.mark_private(render(request, "crisis/shelters/link.html", context, status=status))

    return _serve_register(request, shelter, None, render_page)


def find_linked_shelter(pk: int, key: str) -> Shelter | None:
    shelter = find_shelter(Shelter.objects.select_related("room__situation__territory"), pk)
    is_valid = shelter and register.has_valid_link(shelter) and constant_time_compare(shelter.link_key, key)
    return shelter if is_valid else None


def _serve_register(
    request: HttpRequest, shelter: Shelter, user: User | None, render_page: Renderer
) -> HttpResponseBase:
    if "paper" in request.GET:
        return send_document(exports.build_register(shelter), "register")
    if "export" in request.GET:
        return _export_register(request, shelter, user)
    post = request.POST
    country = shelter.territory.country
    stays = shelter.households.filter(is_superseded=False).exclude(name="")
    household = stays.filter(pk=get_post_int(request, "household")).first()
    if post.get("do") not in (None, "edit"):
        _run_command(request, shelter, household, user)
        return redirect(request.path)
    territory = shelter.room.situation.territory
    initial = household and {**vars(household), "location": household.location}
    form = HouseholdForm(post if "name" in post else None, territory=territory, country=country, initial=initial)
    paper = PaperForm(post if "lines" in post else None, territory=territory, country=country, auto_id="paper_%s")

    def save(_data: dict[str, Any]) -> None:
        if paper.is_checked:
            _save_paper(request, shelter, user, paper)
        else:
            _save_household(request, shelter, household, user, form)

    def show() -> HttpResponse:
        unsaved = [*([_build_unvalidated_draft(post)] if form.is_bound else []), *paper.list_unsaved_drafts()]
        if unsaved and register.report_unsaved_danger(shelter=shelter, drafts=unsaved):
            _flash_danger(request)
        context = {"shelter": shelter, "form": form, "paper": paper, "edited": household}
        if paper.is_bound:
            status = form_pages.get_form_status(paper) if paper.errors else 200
            return render_page(context | _build_preview(paper), status)
        return render_page(context | _build_listing(request, shelter, user), form_pages.get_form_status(form))

    posted = paper if paper.is_checked else form
    return form_pages.form_page(request, posted, save=save, next_url=request.path, render_form=show)


def _export_register(request: HttpRequest, shelter: Shelter, user: User | None) -> HttpResponse:
    """The file has health notes and leaves the site, so it is not for a holder of the link, nor a mere reader."""
    if user is None or not (
        crisis_rules.can_operate(shelter.room, user) or rules.can_host(shelter, user, Right.OPERATE)
    ):
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.OPERATE])
    stays = list(shelter.households.filter(is_superseded=False).exclude(name="").order_by("name_key", "pk"))
    register.log_access(households=stays, user=user)
    queries.add_all_pets(stays)
    response = HttpResponse(exports.build_workbook(shelter, stays), content_type=xlsx_writer.CONTENT_TYPE)
    return page_cache.mark_private(downloads.as_file(response, f"register-{shelter.pk}-{clock.today()}.xlsx"))


def _build_unvalidated_draft(post: QueryDict) -> register.HouseholdDraft:
    """Build a draft from the raw input of an invalid form, so that its note can still be checked for danger."""
    raw = {name: text.clean(post.get(name, ""))[:MAX_NOTE_LENGTH] for name in ("name", "phone", "address", "needs")}
    return register.HouseholdDraft(raw["name"], 0, raw["phone"], raw["address"], raw["needs"], "is_urgent" in post)


def _build_preview(paper: PaperForm) -> dict[str, Any]:
    drafts = paper.cleaned_data["lines"] if paper.is_valid() else []
    return {"understood": drafts, "total": sum(draft.size for draft in drafts)}


def _build_listing(request: HttpRequest, shelter: Shelter, user: User | None) -> dict[str, Any]:
    stays = shelter.households.filter(is_superseded=False).exclude(name="")
    search = SearchForm(request.POST if "query" in request.POST else None)
    if search.is_valid():
        listed = queries.search_households([shelter], search.cleaned_data["query"])
    else:
        needs_first = Case(When(queries.HAS_UNMET_NEEDS, then=0), default=1)
        listed = stays.order_by(needs_first, F("left_at").desc(nulls_first=True), "-id")
    page = Paginator(listed.select_related("case"), PAGE_SIZE).get_page(request.POST.get("page"))
    queries.add_all_pets(list(page))
    doubts = list(stays.filter(case__similar_to__isnull=False).select_related("case")[:PAGE_SIZE])
    sought = list(queries.select_still_sought(shelter).select_related("case")[:PAGE_SIZE])
    register.log_access(households=list({*page, *doubts, *sought}), user=user, is_search=search.is_bound)
    registered = vulnerable.match_stays(_list_registered_people(shelter, user), page, shelter.territory.country)
    register_actions.log_view(people=registered, user=user)
    needs_another = shelter.closed_at or queries.load_orders(shelter).is_evacuated or shelter.is_full
    return {
        "registered": registered,
        "search": search,
        "page": page,
        "doubts": [*sought, *doubts],
        "must_confirm": queries.must_confirm_register(shelter),
        "member": user,
        "is_closed_in_zone": bool(shelter.closed_at) and _must_be_left(shelter),
        "alternatives": queries.list_alternatives(shelter) if needs_another else [],
    }


def _must_be_left(shelter: Shelter) -> bool:
    """A closed shelter is on no order's list, although people may still come to it."""
    orders = instructions_queries.load_orders(shelter.room.situation)
    return decide(shelter.location, orders).instruction == Instruction.LEAVE


def _list_registered_people(shelter: Shelter, user: User | None) -> list[RegisteredPerson]:
    """Return the vulnerable people of the shelter's territory, for coordinators in a real crisis only."""
    territory = shelter.room.situation.territory
    if user is None or is_exercise(shelter.room) or not accounts_rules.can_coordinate(user, territory.pk):
        return []
    people = RegisteredPerson.objects.filter(match_granting([territory.pk], GroupAccess.NAMES))
    return list(people.select_related("contact", "territory"))


def _save_household(
    request: HttpRequest, shelter: Shelter, edited: Stay | None, user: User | None, form: HouseholdForm
) -> None:
    draft = form.build_draft()
    if edited is None:
        form_key = form.cleaned_data["form_key"]
        register.check_in(shelter=shelter, user=user, drafts=[draft], form_key=form_key, pick=form.build_pick())
        _flash_check_in(request, [draft])
        return
    register.update_household(household=edited, user=user, draft=draft)
    messages.success(request, _("Register corrected."))
    if draft.may_be_in_danger:
        _flash_danger(request)


def _save_paper(request: HttpRequest, shelter: Shelter, user: User | None, form: PaperForm) -> None:
    data = form.cleaned_data
    register.check_in(
        shelter=shelter, user=user, drafts=data["lines"], form_key=data["form_key"], has_left=data["has_left"]
    )
    _flash_check_in(request, data["lines"])


def _flash_check_in(request: HttpRequest, drafts: list[register.HouseholdDraft]) -> None:
    messages.success(request, _("People checked in: %(count)d.") % {"count": sum(draft.size for draft in drafts)})
    if any(draft.may_be_in_danger for draft in drafts):
        _flash_danger(request)


def _flash_danger(request: HttpRequest) -> None:
    messages.warning(request, _("The note went to the crisis team as urgent. If a life is in danger, call 112 now."))


def _run_command(request: HttpRequest, shelter: Shelter, household: Stay | None, user: User | None) -> None:
    if request.POST["do"] == "confirm":
        confirm = partial(register.confirm_register, shelter=shelter, user=user)
        form_pages.run_with_message(request, _("Register updated."), confirm)
        return
    target: dict[str, Any] = {"household": household, "user": user}
    shown = PickForm(request.POST)
    shown.full_clean()
    answer_rescue = partial(identity.answer_rescue, **target, last_read=get_seen(request, "last_message") or 0)
    commands: dict[str, Callable[[], object]] = {
        "leave": lambda: register.set_presence(**target, is_present=False),
        "return": lambda: register.set_presence(**target, is_present=True),
        "met": lambda: register.mark_needs_met(**target),
        "same": lambda: identity.answer_question(**target, pick=shown.build_pick(), is_same=True),
        "different": lambda: identity.answer_question(**target, pick=shown.build_pick(), is_same=False),
        "arrived": lambda: answer_rescue(pick=shown.build_pick(), has_arrived=True),
        "sought": lambda: answer_rescue(pick=shown.build_pick(), has_arrived=False),
        "unlink": lambda: identity.undo_link(**target),
    }
    if household is None or request.POST["do"] not in commands:
        messages.error(request, _("This household is no longer in this register."))
    else:
        form_pages.run_with_message(request, _("Register updated."), commands[request.POST["do"]])
