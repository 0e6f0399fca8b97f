"""Dispatcher views: the board, callbacks, needs taken by phone, and a need's detail page."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.mutual_aid import registry
from boucle.during.mutual_aid.board import commands, forms, queries
from boucle.during.mutual_aid.board.access import build_board_context, get_board_territory
from boucle.during.mutual_aid.board.callbacks import group_by_person, list_callbacks_and_log_access
from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, NOT_SENSITIVE, Sensitivity, Stage, TrustLevel
from boucle.during.mutual_aid.matching import candidates as matching_candidates
from boucle.during.mutual_aid.matching import disclosure
from boucle.during.mutual_aid.matching.actions.notes import WithheldNoteError
from boucle.during.mutual_aid.matching.actions.workflow import ProposalFormError
from boucle.during.mutual_aid.models import Match, Need
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.needs.forms import PhoneRequestForm, SensitivitiesForm
from boucle.during.mutual_aid.needs.views import PAGES
from boucle.during.mutual_aid.policy.queries import (
    find_help_phone,
    get_required_trust,
    get_safe_trust,
    list_sensitivities,
)
from boucle.during.mutual_aid.queries.needs import annotate_warnings, get_unattended_since
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, phones
from boucle.foundation.core.shortcuts import build_shared_url, or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

QUEUE_SIZE = 8  # needs listed beside the open one


@member_view("GET")
def dispatch_board(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show the dispatcher's board: open needs, callbacks, closed needs and shortages."""
    territory = get_board_territory(request, slug)
    user = request.user
    view = _get_view(request, "open", "closed", "shortages")
    context = {**build_board_context(territory, user, view), "has_no_phone": not find_help_phone(territory)}
    if view == "shortages":
        context["shortages"] = queries.list_shortages(territory, user)
        context["offer_url"] = build_shared_url(request, reverse("mutual_aid:offer_help", args=[territory.slug]))
    else:
        select = queries.select_closed_needs if view == "closed" else queries.select_board_needs
        context["page"] = Paginator(select(territory, user), queries.PAGE_SIZE).get_page(request.GET.get("page"))
    return render(request, "mutual_aid/board/board.html", context)


@member_view("GET")
def callback_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the calls that staff must make to requesters and volunteers."""
    territory = get_board_territory(request, slug)
    user = request.user
    people = group_by_person(queries.select_callbacks(territory, user))
    page = Paginator(people, queries.PAGE_SIZE).get_page(request.GET.get("page"))
    context = {
        **build_board_context(territory, user, "callbacks"),
        "page": page,
        "callbacks": list_callbacks_and_log_access(page, user),
    }
    return render(request, "mutual_aid/board/callbacks.html", context)


@member_view("GET", "POST")
def create_need_for_caller(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Record a need on somebody's behalf, from a phone call or a paper slip."""
    territory = get_board_territory(request, slug)
    if response := registry.find_response(registry.STAFF_FORMS, request, territory):
        return response
    form = PhoneRequestForm(form_pages.get_post_data(request), territory=territory)

    def save(data: dict[str, Any]) -> Contribution:
        result = needs_actions.submit_need(
            territory=form.place,
            content=form.content(),
            contact=form.contact(),
            user=request.user,
            is_by_agent=True,
            follow=PAGES.build_private_path,
            alarm=form.alarm,
            is_declared=form.declares_danger,
        )
        if result.is_new:
            messages.success(request, _("The request is recorded."))
        else:
            messages.info(request, _("This person had asked for the same thing already: here it is."))
        if data["phone"] and not phones.is_acceptable(data["phone"], territory.country):
            messages.warning(request, _("The phone number seems incomplete: check it with the caller."))
        return result.contribution

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=lambda row: reverse("mutual_aid:dispatch", args=[row.reference]),
        template="mutual_aid/board/new_need.html",
        title=_("Enter a request"),
        lede=_("From a call or a paper slip. Use the person’s own words."),
        submit_label=_("Save the request"),
        cancel_url=reverse("mutual_aid:board", args=[slug]),
    )


def _get_need(request: HttpRequest, reference: str) -> Need:
    """Return the need, and set the page context. Raise Http404 or PermissionDenied."""
    need = Need.objects.select_related("contribution__territory", "contribution__theme").filter(
        contribution__reference=reference
    )
    found = or_404(annotate_warnings(need).first())
    row = found.contribution
    current_user.check_room_right(request, row.territory_id, row.theme_id)
    layout.set_page_territory(request, row.territory)
    return found


@member_view("GET")
def need_detail(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show a need with its matches, callbacks and candidate volunteers."""
    erased = Contribution.objects.filter(kind="need", reference=reference).exclude(erased_at=None).first()
    if erased:  # emails sent to staff before the erasure still link to this page
        current_user.check_room_right(request, erased.territory_id, erased.theme_id)
        messages.info(request, _("This request was deleted at its author’s request."))
        return redirect("mutual_aid:board", erased.territory.slug)
    return render(request, "mutual_aid/board/need.html", _build_need_context(request, _get_need(request, reference)))


def _build_need_context(request: MemberRequest, need: Need) -> dict[str, object]:
    """Contact details are included, and logged, on request, in an emergency, or if a match is reported."""
    user = request.user
    sensitivities = list_sensitivities(need)
    reference = need.contribution.reference
    ticked = [each.value for each in sensitivities] or ([] if need.are_sensitivities_unknown else [NOT_SENSITIVE])
    matches = list(need.matches.select_related("offer__contribution__territory").prefetch_related("notes"))
    _set_helper_names(matches, user)
    active_match = next((match for match in matches if match.status in ACTIVE_STATUSES), None)
    reported = [match for match in matches if match.is_reported]
    notifications = list(need.notifications.select_related("email", "sms", "contact", "called_by", "match"))
    undelivered = [each for each in notifications if each.is_callback]
    context: dict[str, object] = {
        **_build_queue_context(request, user),
        "need": need,
        "row": need.contribution,
        "active_match": active_match,
        "reported": reported,
        "notes": sorted((note for match in matches for note in match.notes.all()), key=lambda note: note.pk),
        "has_unread_notes": any(note.review_by for match in matches for note in match.notes.all()),
        "past_matches": [match for match in matches if match.ended_at],
        "callers": [match for match in matches if match == active_match or match.agreed_at],
        "notifications": notifications,
        "callbacks": list_callbacks_and_log_access(group_by_person(undelivered), user),
        "sensitivities": sensitivities,
        "sensitivities_form": SensitivitiesForm(initial={"cares": ticked}),
        "required_trust": get_required_trust(need),
        "is_text_withheld": active_match is not None and disclosure.is_text_withheld(active_match),
        "sees_board": accounts_rules.can(user, Right.SEE, territory_id=need.contribution.territory_id, theme_id=None),
        "may_claim": need.owner != user or get_unattended_since(need) is not None,
        "command_url": f"{reverse('mutual_aid:need_command', args=[reference])}?seen={len(need.danger_text)}",
    }
    if "who" in request.GET or need.is_urgent or reported:
        helpers = [match.offer_id for match in matches if match.is_reported or match == active_match]
        context |= _build_contact_context(need, helpers, user)
    if need.stage == Stage.WAITING and need.is_open:
        context |= _build_candidate_context(need, sensitivities)
    return context


def _build_contact_context(need: Need, offer_ids: list[int], user: User) -> dict[str, object]:
    helpers = list(Contact.objects.filter(contribution__in=offer_ids))
    lifecycle_actions.log_contact_access(contacts=helpers, reader=user)
    contacts = lifecycle_actions.access_contacts(contribution=need.contribution, reader=user)
    return {"shows_contacts": True, "contacts": contacts, "helpers": helpers}


def _build_queue_context(request: HttpRequest, user: User) -> dict[str, object]:
    """Return the tab to show, and the needs to list beside this one: those of its own board."""
    view = _get_view(request, "follow", "call", "edit", "close", "history")
    queue = queries.select_board_needs(layout.get_request_territory(request), user)[:QUEUE_SIZE]
    return {"queue": queue, "view": view, "current": {view: True}}


def _get_view(request: HttpRequest, default: str, *others: str) -> str:
    return view if (view := request.GET.get("view", "")) in others else default


def _build_candidate_context(need: Need, sensitivities: list[Sensitivity]) -> dict[str, object]:
    candidates = matching_candidates.list_candidates(need)
    safe_trust = get_safe_trust(need)
    needs_confirmation = any(candidate.offer.trust < safe_trust for candidate in candidates)
    return {
        "candidates": candidates,
        "unverified_candidates": matching_candidates.list_unverified_candidates(need),
        "past_due_warning": _format_past_due_warning(need) if need.is_past_due else "",
        "is_located": matching_candidates.is_located(need.contribution),
        "trust_levels": TrustLevel.choices,
        "sensitivities_to_rule_out": [sensitivity for sensitivity in Sensitivity if sensitivity not in sensitivities]
        if needs_confirmation
        else [],
    }


def _format_past_due_warning(need: Need) -> str:
    if need.is_weekly:
        return _("The date of this weekly request has passed: the volunteer is asked for the next visit.")
    return _(
        "The deadline has passed: the volunteer is asked to help as soon as possible. Check that help is still needed."
    )


def _set_helper_names(matches: list[Match], reader: User) -> None:
    """Set `helper_name` on each match. Staff who take a report by phone need it to pick the right volunteer."""
    met = [match.offer_id for match in matches if match.agreed_at]
    contacts = {each.contribution_id: each for each in Contact.objects.filter(contribution__in=met)}
    lifecycle_actions.log_contact_access(contacts=contacts.values(), reader=reader)
    for match in matches:
        match.helper_name = contacts[match.offer_id].name if match.offer_id in contacts else ""


@member_view("POST")
def run_need_command(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Run a dispatcher's command on a need."""
    need = _get_need(request, reference)
    row = need.contribution
    data = forms.NeedCommandForm.parse(request)
    accounts_rules.check_right(request.user, Right.DECIDE, territory_id=row.territory_id, theme_id=row.theme_id)
    if data["do"] not in commands.COMMANDS:
        raise Http404
    seen = request.GET.get("seen", "")
    try:
        commands.run_command(commands.Command(request, data, need, request.user), seen=seen)
    except ProposalFormError as error:
        context = {**_build_need_context(request, need), "summary": data["summary"], "error": str(error)}
        return render(request, "mutual_aid/board/need.html", context, status=form_pages.STATUS_INVALID)
    except WithheldNoteError as error:
        messages.error(request, str(error))
        context = {
            **_build_need_context(request, need),
            "draft": data["text"],
            "view": "call",
            "current": {"call": True},
        }
        return render(request, "mutual_aid/board/need.html", context, status=form_pages.STATUS_INVALID)
    except NotAllowedError as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("Your changes are saved."))
        if data["do"] == "propose" and need.is_past_due:
            messages.warning(request, _format_past_due_warning(need))
    territory = territories_queries.find_by_slug(data["callbacks"])
    return redirect("mutual_aid:callbacks", territory.slug) if territory else redirect("mutual_aid:dispatch", reference)
