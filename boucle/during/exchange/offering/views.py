"""Offering help, and the private page of whoever does."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.exchange.asking.forms import list_moments
from boucle.during.exchange.deciding.queries import find_phone
from boucle.during.exchange.matching import pages
from boucle.during.exchange.matching.private_pages import HelpPages
from boucle.during.exchange.models import Offer
from boucle.during.exchange.offering import actions
from boucle.during.exchange.offering.forms import CorrectOfferForm, OfferForm
from boucle.foundation.accounts.views import who
from boucle.foundation.core import clock
from boucle.foundation.guard import rules as guard
from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.actions import Proposed
from boucle.foundation.lifecycle.forms import SeenForm
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing

PRESSES = {"rest": actions.rest_a_week, "enough": actions.say_enough, "again": actions.help_again}


class OfferPages(HelpPages):
    kind = "offer"
    templates = {
        "ask": "exchange/matching/confirm.html",
        "propose": "exchange/offering/offer.html",
        "receipt": "exchange/offering/receipt.html",
        "follow": "exchange/offering/follow.html",
    }
    mine, yours = gettext_lazy("my offer"), gettext_lazy("your offer")
    arrived = gettext_lazy("Thank you, your offer has arrived")
    what_follows = gettext_lazy(
        "When a neighbour near you needs just that, you are asked. You say yes or no each time; no is fine."
    )

    def describe(self, own: Offer) -> dict[str, Any]:
        rests = own.rests_until is not None and own.rests_until > clock.today()
        phone = find_phone(own.contribution.territory)
        return {"offer": own, "matches": pages.list_for_offer(own), "rests": rests, "phone": phone}

    def make_form(self, request: HttpRequest, own: Offer) -> SeenForm:
        row = own.contribution
        known = {
            **{name: getattr(own, name) for name in ("means", "people", "languages")},
            "themes": list(own.themes.values_list("slug", flat=True)),
        }
        moments, seen = list_moments(own.moments), queries.last_number(row)
        initial = {**known, "text": row.text, "moments": moments, "seen": seen}
        return CorrectOfferForm(attempts.typed(request), initial=initial)


PAGES = OfferPages()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def offer_help(request: HttpRequest, slug: str) -> HttpResponseBase:
    """One page, no account."""
    place, visitor = standing.enter_territory(request, slug), guard.visitor(request)
    form = OfferForm(attempts.typed(request), territory=place, visitor=visitor)

    def write() -> Proposed:
        return actions.take_offer(
            territory=form.place,
            content=form.content(),
            contact=form.contact(),
            user=who.reader(request),
            form_key=form.cleaned_data["key"],
            follow=PAGES.find_path,
        )

    context = {
        "title": _("I can help"),
        "back": reverse("exchange:start", args=[place.slug]),
        "back_label": _("Between neighbours"),
    }
    return PAGES.receive_proposal(request, form, write, context)


@never_cache
@require_POST
def take_rest(request: HttpRequest, secret: str) -> HttpResponseBase:
    """“Not this week”, “that is enough for me”, and back again: one press each."""
    contribution, press = queries.by_secret(secret), PRESSES.get(request.POST.get("do", ""))
    if contribution is None or contribution.kind != "offer" or press is None:
        raise Http404
    messages.success(request, press(offer=contribution.offer))
    return redirect("exchange:offer", secret)
