"""Count the households that live in a campsite or a care home within it. Each keeps its own case and status."""

from collections.abc import Sequence

from boucle.during.cases import queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.situations.models import Situation

RESIDENTS = (CaseKind.PERSON, CaseKind.HOUSEHOLD)


def attach_by_address(situation: Situation, cases: Sequence[Case]) -> None:
    """Give these households the site that has their address, and these sites the households that have theirs."""
    housed = [case for case in cases if case.location.house_key]
    current = queries.select_current(situation).filter(merged_into=None, continued_as=None)
    lodgings = current.filter(kind=CaseKind.SITE, is_lodging=True).values_list("address_parts__house", "pk")
    sites = dict(lodgings) if housed else {}
    households = {case.pk: case for case in housed if case.kind in RESIDENTS and case.site_id is None}
    if houses := [case.location.house_key for case in housed if case.is_lodging]:
        listed = current.filter(kind__in=RESIDENTS, site=None, address_parts__house__in=houses)
        households = {case.pk: case for case in listed} | households
    for case in households.values():
        site_id = sites.get(case.location.house_key)
        case.site_id = None if site_id in (case.distinct_ids or ()) else site_id
    bulk_update([case for case in households.values() if case.site_id], ["site"])


def attach(*, site: Case, household: Case) -> None:
    """Record, on a member's word, that a household is some of a site's people."""
    Case.objects.filter(pk=household.pk).update(site=site)
    Case.objects.filter(pk=household.pk, similar_to=site).update(similar_to=None)
    Case.objects.filter(pk=site.pk, similar_to=household).update(similar_to=None)
    status.announce(site.situation_id, household.situation_id)
