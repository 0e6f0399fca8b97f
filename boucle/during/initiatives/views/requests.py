"""Staff views of the reports and claims that await a referent."""

from django.contrib import messages as notices
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.during.initiatives import rules
from boucle.during.initiatives.actions import visitors
from boucle.during.initiatives.models import Claim, Report
from boucle.during.initiatives.queries import fiche, requests
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution

MAX_ROWS = 100


@member_view("GET")
def request_list(request: MemberRequest) -> HttpResponseBase:
    """List the pending reports and claims in the user's scopes. For referents only."""
    user = request.user
    if not accounts_queries.list_permitted_territories(user, Right.DECIDE).exists():
        raise PermissionDenied(_("This page is for referents."))
    context = {
        "reports": requests.select_pending_reports(user)[:MAX_ROWS],
        "claims": requests.select_pending_claims(user)[:MAX_ROWS],
    }
    return render(request, "initiatives/requests.html", context)


@member_view("GET", "POST")
def fiche_requests(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show and handle a fiche's pending reports and claims. Access to the senders' contacts is logged."""
    user = request.user
    contribution = fiche.find_by_reference(reference)
    if contribution is None:
        raise Http404
    rules.check_decide(contribution, user)
    if request.method == "POST":
        return _decide_and_redirect(request, contribution, user)
    reports, claims = requests.list_pending_for_fiche(contribution)
    if claims or any(each.sender_id for each in reports):
        lifecycle_actions.access_contacts(contribution=contribution, reader=user)
    context = {
        "row": contribution,
        "reports": reports,
        "claims": claims,
        "territory": fiche.get_home_territory(contribution),
    }
    return render(request, "initiatives/requests_fiche.html", context)


def _decide_and_redirect(request: HttpRequest, contribution: Contribution, user: User) -> HttpResponseBase:
    try:
        notices.success(request, _apply_decision(request, contribution, user))
    except lifecycle_rules.NotAllowedError as error:
        notices.error(request, str(error))
    return redirect("initiatives:requests", contribution.reference)


def _apply_decision(request: HttpRequest, contribution: Contribution, user: User) -> str:
    verb, _space, number = request.POST.get("do", "").partition(" ")
    key = parse_int(number, 0)
    if verb == "handle":
        report = Report.objects.filter(pk=key, contribution=contribution).select_related("contribution").first()
        if report is not None:
            visitors.mark_report_handled(report=report, user=user)
            return _("The report is marked as resolved.")
    claim = or_404(
        Claim.objects.filter(pk=key, contribution=contribution).first() if verb in {"approve", "refuse"} else None
    )
    if verb == "approve":
        visitors.approve_claim(claim=claim, user=user)
        return _("The listing is theirs: the email with their private link is queued.")
    visitors.refuse_claim(claim=claim, user=user)
    return _("The claim is refused, its address deleted.")
