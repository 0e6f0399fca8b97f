"""Select the problem reports and ownership claims about initiatives that a referent has yet to handle."""

from django.db.models import QuerySet

from boucle.during.initiatives.models import Claim, Report
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contribution


def select_pending_reports(user: User) -> QuerySet[Report]:
    rows = Report.objects.filter(handled_at__isnull=True).filter(_build_scope_filter(user))
    return rows.select_related("contribution__territory", "contribution__theme").order_by("-is_urgent", "at", "id")


def select_pending_claims(user: User) -> QuerySet[Claim]:
    rows = Claim.objects.filter(is_approved__isnull=True).filter(_build_scope_filter(user))
    return rows.select_related("contribution__territory", "contribution__theme", "contact").order_by("at", "id")


def _build_scope_filter(user: User) -> object:
    paths = {"territory": "contribution__territory", "theme": "contribution__theme"}
    return accounts_queries.build_permission_filter(user, Right.DECIDE, **paths, of_few=True)


def list_pending_for_fiche(contribution: Contribution) -> tuple[list[Report], list[Claim]]:
    return (
        list(
            contribution.reports.filter(handled_at__isnull=True)
            .select_related("sender")
            .order_by("-is_urgent", "at", "id")
        ),
        list(contribution.claims.filter(is_approved__isnull=True).select_related("contact").order_by("at", "id")),
    )
