"""The form on which residents say that they have left, or need transport."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.people import addresses, engine
from boucle.during.crisis.people.actions import reports
from boucle.during.crisis.people.forms import DeclarationForm
from boucle.during.crisis.signals.reporting.actions import find_receiving_situation
from boucle.during.crisis.views import get_watched_territory
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout


@accepts_help_requests
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def declare(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Tell the crisis team, without an account, that a household has left, is staying or needs transport."""
    requested = get_watched_territory(slug)
    place, visitor = layout.set_nearest_page_context(request, requested), guard_rules.get_visitor(request)
    form = DeclarationForm(form_actions.get_post_data(request), visitor=visitor)
    is_valid = form.is_valid()
    address = form.cleaned_data["address"] if is_valid else ""
    situation = addresses.find_evacuating_situation(requested, address) or find_receiving_situation(requested, place)
    context = {"title": _("Evacuation: give your news"), "form": form, "phone": find_help_phone(place), "place": place}
    if situation is None:
        text = " ".join(form.data.get(name, "") for name in ("name", "address", "note")).strip()
        unread = {"back": reverse("mutual_aid:start", args=[place.slug]), "text": text or "…" * form.is_bound}
        return layout.render_page(request, "crisis/reporting/no_crisis.html", context | unread)
    if not is_valid:
        status = form.error_status if form.is_bound else 200
        return layout.render_page(request, "crisis/people/declare.html", context, status=status)
    guard_actions.record_submission(network=visitor.network)
    draft, report = form.build_draft(), form.build_report()
    party = reports.add_party(situation=situation, draft=draft, report=report, form_key=form.cleaned_data["key"])
    receipt = {"needs_help": party.status in engine.EMERGENCIES, "is_staying": party.status == "refuses"}
    return layout.render_page(request, "crisis/people/declared.html", context | receipt)
