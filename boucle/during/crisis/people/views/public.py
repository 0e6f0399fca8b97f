"""The form on which residents say that they have left, or need transport."""

from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any

from django.core import signing
from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.cases import engine
from boucle.during.cases.models import Case
from boucle.during.crisis import events
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.people import addresses
from boucle.during.crisis.people.actions import new_cases, placing
from boucle.during.crisis.people.forms import DeclarationForm
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.reporting.views import submit_as_help_request
from boucle.during.crisis.views import get_watched_territory
from boucle.during.mutual_aid.needs.emergency import TRUNCATED_FIELDS
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import text
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.actions.contact import HomeDetails
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address
from boucle.foundation.territories.enums import Level

RECEIPT_SALT = "address of a declaration"
RECEIPT_LIFETIME = timedelta(days=2)


@accepts_help_requests
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def declare(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Tell the crisis team, without an account, that a household has left, is staying or needs transport."""
    page_territory = get_watched_territory(slug)
    layout.set_page_territory(request, page_territory)
    visitor = guard_rules.get_visitor(request)
    if "prefill" in request.POST:  # from the address check, which must not put an address in a URL
        initial = {name: request.POST.get(name, "") for name in ("address", "spot", "status")}
        form = DeclarationForm(initial=initial, territory=page_territory, visitor=visitor)
    else:
        form = DeclarationForm(form_actions.get_post_data(request), territory=page_territory, visitor=visitor)
    context = {
        "title": _("Evacuation: give your news"),
        "phone": find_help_phone(page_territory),
        "place": page_territory,
        "back": reverse("mutual_aid:start", args=[slug]),
        "back_label": _("Help one another"),
    }
    if "receipt" in request.POST:
        return _confirm_address(request, context)
    if not form.is_bound and not _expects_news(form):
        return layout.render_page(request, "crisis/reporting/no_crisis.html", context)
    if not form.is_valid():
        status = form.error_status if form.is_bound else 200
        return layout.render_page(request, "crisis/people/declare.html", {**context, "form": form}, status=status)
    guard_actions.record_submission(network=visitor.network)
    return _save_declaration(request, form, context)


def _expects_news(form: DeclarationForm) -> bool:
    """An order to leave outlives its crisis."""
    if situations_queries.list_overlapping(form.group):
        return True
    return any(each.is_evacuation for each in banner.list_banner_alerts(form.territory))


def _save_declaration(request: HttpRequest, form: DeclarationForm, context: dict[str, Any]) -> HttpResponseBase:
    place = form.find_place()
    draft = form.build_draft()
    report = form.build_report()
    situation = addresses.find_evacuating_situation(place, form.location) or routing.find_receiving_situation(place)
    if situation is None:
        declare = partial(new_cases.save_declaration, draft=draft, report=report)
        return submit_as_help_request(
            request,
            context,
            place=place,
            content={"text": form.describe()},
            contact=HomeDetails(
                name=draft.name[: TRUNCATED_FIELDS["name"]] or "—",
                phone=draft.phone[: TRUNCATED_FIELDS["phone"]],
                street=draft.address,
                location=form.location,
            ),
            form_key=form.cleaned_data["key"],
            is_urgent=report.status in engine.EMERGENCIES,
            on_saved=declare,
        )
    if place.level == Level.COMMUNE and place != situation.territory:
        draft = replace(draft, address=text.join_address(draft.address, place.name))
    if place.has_left:  # the room could not read a case of that commune
        place = situation.territory
    case = new_cases.add_case(
        situation=situation, draft=draft, report=report, form_key=form.cleaned_data["key"], place=place
    )
    if routing.Route(place, situation).may_concern_others:
        events.others_concerned.send(type(case), item=case, place=place)
    return _render_receipt(request, context | {"place": place}, case, form.location)


def _confirm_address(request: HttpRequest, context: dict[str, Any]) -> HttpResponseBase:
    """Take the answer to a receipt's question. Its token names the case by key, since a restore may reuse an id."""
    try:
        situation_id, key = signing.loads(request.POST["receipt"], salt=RECEIPT_SALT, max_age=RECEIPT_LIFETIME)
    except signing.BadSignature as error:
        raise Http404 from error
    case = or_404(Case.objects.filter(situation=situation_id, key=key).first())
    offered = {each.label: each for each in _suggest(case, case.location)}
    if chosen := offered.get(request.POST.get("spot", "")):
        placing.place_case(case=case, chosen=chosen, user=None)
    # The row may since have been linked, and its status must not tell a stranger about the others.
    case.status = case.updates.exclude(status="").values_list("status", flat=True).first() or ""
    return _render_receipt(request, context, case, chosen or NO_ADDRESS)


def _suggest(case: Case, address: Address) -> list[Address]:
    return reader.Reader(case.territory).suggest(address) if address.is_doubtful else []


def _render_receipt(request: HttpRequest, context: dict[str, Any], case: Case, address: Address) -> HttpResponseBase:
    receipt = {
        "needs_help": case.status in engine.EMERGENCIES,
        "is_staying": case.status == "refuses",
        "location": address,
        "suggestions": _suggest(case, address) if case.origin == "self" else [],
        "token": signing.dumps([case.situation_id, case.key], salt=RECEIPT_SALT),
    }
    return layout.render_page(request, "crisis/people/declared.html", context | receipt)
