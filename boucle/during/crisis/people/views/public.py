"""The form on which residents say that they have left, or need transport."""

from dataclasses import replace
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.cases import engine
from boucle.during.crisis import events
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.people import addresses
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.people.forms import DeclarationForm
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.reporting.views import submit_as_help_request
from boucle.during.crisis.views import get_watched_territory
from boucle.during.mutual_aid.needs.emergency import TRUNCATED_FIELDS
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import text
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.enums import Level


@accepts_help_requests
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def declare(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Tell the crisis team, without an account, that a household has left, is staying or needs transport."""
    page_territory = get_watched_territory(slug)
    layout.set_page_territory(request, page_territory)
    visitor = guard_rules.get_visitor(request)
    if "prefill" in request.POST:  # from the address check, which must not put an address in a URL
        initial = {name: request.POST.get(name, "") for name in ("address", "status")}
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
    situation = addresses.find_evacuating_situation(place, draft.address) or routing.find_receiving_situation(place)
    if situation is None:
        declare = partial(new_cases.save_declaration, draft=draft, report=report)
        return submit_as_help_request(
            request,
            context,
            place=place,
            content={"text": form.describe()},
            contact=ContactDetails(
                name=draft.name[: TRUNCATED_FIELDS["name"]] or "—",
                phone=draft.phone[: TRUNCATED_FIELDS["phone"]],
                street=draft.address,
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
    receipt = {"needs_help": case.status in engine.EMERGENCIES, "is_staying": case.status == "refuses"}
    return layout.render_page(request, "crisis/people/declared.html", context | receipt | {"place": place})
