"""Volunteer list and detail views. Both show personal data, so each access is logged."""

from django.core.paginator import Paginator
from django.db.models import Count, F, Q
from django.http import Http404, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.board import queries as board_queries
from boucle.during.mutual_aid.board.access import build_board_context, get_board_territory
from boucle.during.mutual_aid.board.forms import TrustForm
from boucle.during.mutual_aid.enums import MatchStatus, TrustLevel
from boucle.during.mutual_aid.models import Match, Offer
from boucle.during.mutual_aid.volunteers import actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import TextField
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import select_granting_ids


class VolunteerCommandForm(CommandForm):
    reason = TextField()


@member_view("GET")
def volunteer_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a territory's volunteers."""
    territory = get_board_territory(request, slug)
    user = request.user
    offers = (
        Offer.objects.filter(contribution__territory__in=select_granting_ids([territory.pk], GroupAccess.NAMES))
        .annotate(
            done=Count("matches", filter=Q(matches__status=MatchStatus.DONE)),
            reports=Count("matches", filter=Q(matches__reported_by_helper=False)),
        )
        .select_related("contribution__territory")
        .prefetch_related("contribution__contacts", "themes")
        .order_by(F("suspended_at").desc(nulls_last=True), "-pk")
    )
    page = Paginator(offers, board_queries.PAGE_SIZE).get_page(request.GET.get("page"))
    lifecycle_actions.log_contact_access(
        contacts=[each for offer in page for each in offer.contribution.contacts.all()], reader=user
    )
    return render(
        request, "mutual_aid/volunteers/list.html", {**build_board_context(territory, user, "volunteers"), "page": page}
    )


@member_view("GET", "POST")
def volunteer_detail(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show a volunteer; verify, suspend or reinstate them."""
    offer = get_object_or_404(
        Offer.objects.select_related("contribution__territory"), contribution__reference=reference
    )
    row = offer.contribution
    user = request.user
    right = Right.DECIDE if request.method == "POST" else Right.SEE
    accounts_rules.check_right(user, right, territory_id=row.territory_id, theme_id=row.theme_id)
    current_user.mark_if_read_only(request, row.territory_id, row.theme_id)
    layout.set_page_territory(request, row.territory)
    if request.method == "POST":
        form_pages.run_with_message(request, _("Your changes are saved."), lambda: _run_command(request, offer))
        return redirect("mutual_aid:volunteer", reference)
    contacts: list[Contact] = lifecycle_actions.access_contacts(contribution=row, reader=user)
    in_scope = accounts_queries.build_permission_filter(
        user, Right.SEE, territory="need__contribution__territory", theme="need__contribution__theme"
    )
    matches = Match.objects.filter(offer__in=actions.select_offers_by_same_author(offer))
    visible = list(matches.filter(in_scope).select_related("need__contribution"))
    context = {
        "offer": offer,
        "row": row,
        "contacts": contacts,
        "matches": visible,
        "hidden": matches.count() - len(visible),
        "trust_levels": TrustLevel.choices,
    }
    return render(request, "mutual_aid/volunteers/volunteer.html", context)


def _run_command(request: MemberRequest, offer: Offer) -> None:
    data = VolunteerCommandForm.parse(request)
    match data["do"]:
        case "trust":
            actions.set_trust(
                offer=offer, user=request.user, trust=form_pages.clean_or_refuse(TrustForm(request.POST))["trust"]
            )
        case "suspend":
            actions.suspend(offer=offer, user=request.user, reason=data["reason"])
        case "reinstate":
            actions.reinstate(offer=offer)
        case _:
            raise Http404
