"""The residents' crisis form. The link that opened it only preselects its first answer."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.alerts import banner
from boucle.during.crisis.orders.address_check import find_order
from boucle.during.crisis.people.actions.intake import take_answers
from boucle.during.crisis.people.actions.resident_news import ResidentDesk
from boucle.during.crisis.people.answers import What
from boucle.during.crisis.people.forms import released
from boucle.during.crisis.people.forms.news import ResidentForm
from boucle.during.crisis.people.queries import asks_for_news
from boucle.during.crisis.people.views import receipts
from boucle.during.crisis.signals.reporting.views import PAGES as REPORT_PAGES
from boucle.during.crisis.views import get_watched_territory
from boucle.during.mutual_aid.needs.views import PAGES as NEED_PAGES
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.views.blank_forms import cache_blank_form
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.forms import MAX_COMMUNE_LENGTH
from boucle.foundation.territories.models import Territory

FORM_METHODS = ["GET", "HEAD", "POST"]


@accepts_help_requests
@never_cache
@require_http_methods(FORM_METHODS)
@cache_blank_form
def report(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Tell the crisis team of damage, or of anything else, without an account."""
    posted = released.adapt(request.POST, released.read_report)
    return _serve(request, _enter(request, slug), posted, {"what": What.INFORMATION})


@accepts_help_requests
@never_cache
@require_http_methods(FORM_METHODS)
@cache_blank_form
def declare(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Tell the crisis team how a household is, or anything else, without an account."""
    place = _enter(request, slug)
    if "receipt" in request.POST:
        return receipts.confirm_address(request)
    posted = released.adapt(request.POST, released.read_declaration)
    if "prefill" in posted:  # from the address check, which must not put an address in a URL
        return _serve(request, place, None, {name: posted.get(name, "") for name in ("address", "spot", "what")})
    return _serve(request, place, posted, {"commune": request.GET.get("commune", "")[:MAX_COMMUNE_LENGTH]})


def accept_queued_form(request: HttpRequest, place: Territory) -> HttpResponseBase | None:
    """Take the crisis form at the URL of the neighbours' form, where earlier releases showed it during a crisis."""
    return _serve(request, place, request.POST, {}) if released.MARKER in request.POST else None


def _enter(request: HttpRequest, slug: str) -> Territory:
    place = get_watched_territory(slug)
    layout.set_page_context(request, place, None)
    return place


def _serve(
    request: HttpRequest, place: Territory, posted: QueryDict | None, initial: dict[str, Any]
) -> HttpResponseBase:
    running = situations_queries.list_overlapping(place)
    visitor = guard_rules.get_visitor(request)
    data = posted if request.method == "POST" else None
    options: dict[str, Any] = {"territory": place, "running": running, "visitor": visitor, "initial": initial}
    form = ResidentForm(data, request.FILES or None, asks_news=asks_for_news(place), **options)
    if form.is_bound:
        guard_actions.record_submission(network=visitor.network)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save(request, form, running),
        next_url=lambda receipt: receipt,
        render_form=lambda: _render_form(request, place, form, running),
    )


def _render_form(request: HttpRequest, place: Territory, form: ResidentForm, running: list[Situation]) -> HttpResponse:
    context = {"title": _("Tell the town hall"), "place": place, "phone": find_help_phone(place), "form": form}
    if not (form.is_bound or running or _expects_news(place)):
        context["back"] = reverse("mutual_aid:start", args=[place.slug])
        return layout.render_page(request, "crisis/reporting/no_crisis.html", context)
    return layout.render_page(request, "crisis/news/form.html", context, status=form_pages.get_form_status(form))


def _expects_news(place: Territory) -> bool:
    """An order to leave outlives its crisis."""
    if situations_queries.list_overlapping(territories_queries.find_group(place)):
        return True
    return any(each.is_evacuation for each in banner.list_banner_alerts(place))


def _save(request: HttpRequest, form: ResidentForm, running: list[Situation]) -> HttpResponse:
    answers = form.build_answers()
    order = find_order(answers.location, answers.place)
    desk = ResidentDesk(
        visitor=form.visitor,
        user=current_user.get_member_or_none(request),
        running=running,
        chosen=form.cleaned_data["crisis"],
        must_leave=order.may_have_to_leave,
        needs_review=form.needs_review,
        follow_report=REPORT_PAGES.build_private_path,
        follow_request=NEED_PAGES.build_private_path,
    )
    return receipts.render_receipt(request, form, answers, take_answers(answers=answers, desk=desk), order)
