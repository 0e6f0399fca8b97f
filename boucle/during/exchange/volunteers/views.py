"""The list of volunteers and the page of one. Both show personal data, so each reading is logged."""

from django.core.paginator import Paginator
from django.db.models import Count, F, Q
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.exchange.board import listing
from boucle.during.exchange.board.commands import parse_trust
from boucle.during.exchange.board.views import enter_board, for_dispatcher, get_user
from boucle.during.exchange.enums import Standing, Trust
from boucle.during.exchange.models import Match, Offer
from boucle.during.exchange.volunteers import actions
from boucle.foundation.accounts import queries as scopes
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing


@require_safe
@for_dispatcher
def list_volunteers(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, user = enter_board(request, slug), get_user(request)
    offers = (
        Offer.objects.filter(contribution__territory__outward__outside=place)
        .annotate(
            done=Count("matches", filter=Q(matches__standing=Standing.DONE)),
            reports=Count("matches", filter=Q(matches__reported_by_helper=False)),
        )
        .select_related("contribution__territory")
        .prefetch_related("contribution__contacts", "themes")
        .order_by(F("suspended_at").desc(nulls_last=True), "-pk")
    )
    page = Paginator(offers, listing.PAGE_SIZE).get_page(request.GET.get("page"))
    lifecycle.note_reading(contacts=[each for offer in page for each in offer.contribution.contacts.all()], reader=user)
    return render(request, "exchange/volunteers/list.html", {"place": place, "page": page})


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def show_volunteer(request: HttpRequest, reference: str) -> HttpResponseBase:
    offer = get_object_or_404(
        Offer.objects.select_related("contribution__territory"), contribution__reference=reference
    )
    row, user = offer.contribution, get_user(request)
    right = Right.DECIDE if request.method == "POST" else Right.SEE
    accounts.check(user, right, territory_id=row.territory_id, theme_id=row.theme_id)
    standing.dress(request, row.territory)
    if request.method == "POST":
        attempts.act(request, _("It is saved."), lambda: _decide(request, offer))
        return redirect("exchange:volunteer", reference)
    contacts: list[Contact] = lifecycle.read_contacts(contribution=row, reader=user)
    in_scope = scopes.covered(
        user, Right.SEE, territory="need__contribution__territory", theme="need__contribution__theme"
    )
    matches = Match.objects.filter(offer__in=actions.select_own_offers(offer))
    visible = list(matches.filter(in_scope).select_related("need__contribution"))
    context = {
        "offer": offer,
        "row": row,
        "contacts": contacts,
        "matches": visible,
        "hidden": matches.count() - len(visible),
        "trusts": Trust.choices,
    }
    return render(request, "exchange/volunteers/volunteer.html", context)


def _decide(request: HttpRequest, offer: Offer) -> None:
    match request.POST.get("do"):
        case "trust":
            actions.give_trust(offer=offer, user=get_user(request), trust=parse_trust(request.POST))
        case "suspend":
            actions.suspend(offer=offer, user=get_user(request), reason=request.POST.get("reason", ""))
        case "reinstate":
            actions.reinstate(offer=offer)
        case _:
            raise Http404
