"""Follow the crises that share cases as they close, reopen and turn out to list the same people."""

from django.db import transaction
from django.db.models import OuterRef, Q

from boucle.during.cases import events, queries
from boucle.during.cases.actions import closing, links, sharing, status
from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case, Listing
from boucle.foundation.situations.models import Situation


def reconcile_crises() -> int:
    """Catch up with what a standby laptop, an earlier release or two rooms at once have done. Return its count."""
    running = list(Situation.objects.running().public())
    joined = sum(map(join_twins, running)) if len(running) > 1 else 0
    closed = Situation.objects.filter(pk__in=closing.select_continued().values("situation"), closed_at__isnull=False)
    return joined + sum(map(closing.leave_crisis, closed)) if running else 0


def join_twins(situation: Situation) -> int:
    """Link the rows that this crisis and an overlapping one each made from one record, and return their number."""
    other_ids = queries.list_overlapping_ids(situation)
    if not other_ids:  # the ORM would drop the test on an empty subquery, and keep every row
        return 0
    elsewhere = Case.objects.filter(situation__in=other_ids, key=OuterRef("key"))
    same = elsewhere.filter(Q(territory=OuterRef("territory")) | ~Q(kind__in=(CaseKind.ADDRESS, CaseKind.SITE)))
    twins = situation.held_cases.annotate(twin_id=same.values("pk")[:1]).exclude(twin_id=None)
    pairs = list(twins.values_list("twin_id", "pk")[: status.CHUNK_SIZE])
    for kept_id, twin_id in pairs:
        with transaction.atomic():
            events.list_changing.send(Case, situation=situation)
            join(Case.objects.get(pk=kept_id), Case.objects.get(pk=twin_id))
    return len(pairs)


def join(kept: Case, twin: Case) -> None:
    """Make one case of two rows that have the same origin, and keep both histories."""
    size = 0 if twin.kind == CaseKind.PERSON else twin.size  # linked people are added up
    Case.objects.filter(pk=twin.pk).update(key=f"{twin.origin}:merged:{twin.pk}", size=size)
    roots = Case.objects.in_bulk([kept.root_id, twin.root_id])
    if len(roots) > 1:
        links.absorb(roots[kept.root_id], roots[twin.root_id])
    status.refresh([kept.pk])


@transaction.atomic
def rejoin_crisis(situation: Situation) -> None:
    """Give a reopened crisis the cases themselves, in place of its dated copies."""
    copies = situation.held_cases.exclude(continued_as=None).filter(continued_as__is_erased=False)
    rows = list(copies.values_list("continued_as__pk", "evacuated"))
    for pk, site_id in copies.filter(kind=CaseKind.SITE).values_list("pk", "continued_as"):
        Case.objects.filter(site=pk).update(site=site_id)
    copies.delete()
    sharing.share(situation=situation, case_ids=[pk for pk, _evacuated in rows])
    sharing.mark_ordered(situation=situation, case_ids=[pk for pk, evacuated in rows if evacuated])
    reconcile_crises()


def merge_lists(*, duplicate: Situation, into: Situation) -> None:
    """Move a merged crisis's cases to the one that remains. Somebody on both lists counts once, with both histories."""
    held = {(each.key, each.territory_id): each for each in into.held_cases.all()}
    moved = list(duplicate.held_cases.all())
    twins = {case: twin for case in moved if (twin := held.get((case.key, case.territory_id)))}
    for case, twin in twins.items():
        join(Case.objects.get(pk=twin.pk), Case.objects.get(pk=case.pk))
    listings = Listing.objects.filter(situation=duplicate)
    sharing.share(situation=into, case_ids=listings.values_list("case", flat=True))
    sharing.mark_ordered(situation=into, case_ids=listings.filter(is_ordered=True).values_list("case", flat=True))
    listings.delete()
    duplicate.held_cases.update(situation=into)
    single = [each for each in moved if each not in twins and not (each.similar_to_id or each.merged_into_id)]
    links.propose_links(
        into, list(into.held_cases.filter(queries.IS_NAMED).in_bulk([each.pk for each in single]).values())
    )
    status.announce(into.pk)
