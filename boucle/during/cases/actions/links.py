"""Ask whether two cases are the same people, link them, and undo a link."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import permutations
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.cases import events, queries
from boucle.during.cases.actions import sharing, sites, status
from boucle.during.cases.engine import lookalikes
from boucle.during.cases.engine.loans import MAX_PHONES, Loan
from boucle.during.cases.enums import CaseInstruction, CaseKind
from boucle.during.cases.models import DOOR_FIELDS, Case, Listing
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import stored
from boucle.foundation.territories.addresses.values import NO_ADDRESS
from boucle.foundation.territories.enums import Level

MAX_SIFTED = 200  # with more new cases, nearly every listed one resembles one of them
KIND_PRECEDENCE = (CaseKind.SITE, CaseKind.PERSON, CaseKind.HOUSEHOLD)  # for the row that stands for a group
ORDER_PRECEDENCE = ("", CaseInstruction.RETURN, CaseInstruction.CHECK, CaseInstruction.LEAVE)
ORDER_FIELDS = ("zone_id", "instruction", "is_unlocated", *DOOR_FIELDS)
BORROWED = ("zone", *ORDER_FIELDS, "phones", "address", *stored.COLUMNS, "is_fragile")
COMPARED = "pk merged_into_id site_id origin kind name name_key phones address evacuated headcount".split()


def propose_links(situation: Situation, cases: Sequence[Case]) -> None:
    """Give each case its site, and mark each that has the phone number or the name of another, or names a site.

    Only a person may confirm a mark. A closed crisis's dated copy is left out: it would match its own original.
    """
    cases = [case for case in cases if not case.continued_as_id]
    described = [case for case in cases if case.kind != CaseKind.ADDRESS and (case.name or case.phones or case.address)]
    if not described:
        return
    sites.attach_by_address(situation, described)
    entries = [_describe(case, case.location.house_key) for case in described]
    index = lookalikes.Index(_iter_listed(situation, entries))
    new = {case.pk for case in cases}
    for case, entry in zip(described, entries, strict=True):
        case.similar_to_id = index.find(entry, distinct=case.distinct_ids or (), new=new)
    doubtful = [case for case in described if case.similar_to_id]
    bulk_update(doubtful, ["similar_to"])
    _show_to_those_who_search([case for case in doubtful if case.origin not in lookalikes.LISTS])


def _iter_listed(situation: Situation, wanted: list[lookalikes.Entry]) -> Iterator[lookalikes.Entry]:
    named = queries.select_compared(situation).filter(queries.IS_NAMED, continued_as=None).order_by()
    sieve = lookalikes.Sieve(wanted) if len(wanted) <= MAX_SIFTED else None
    for row in named.values_list(*COMPARED, "address_parts__house", named=True):
        house = row.address_parts__house or ""
        if row.kind == CaseKind.SITE or sieve is None or sieve.may_resemble(row.name_key, row.phones, house):
            yield _describe(row, house)


def _describe(row: Any, house: str) -> lookalikes.Entry:
    is_site = row.kind == CaseKind.SITE
    return lookalikes.Entry(
        id=row.pk,
        root_id=row.merged_into_id or row.pk,
        origin=row.origin,
        name=row.name,
        phones=row.phones,
        address=row.address,
        is_site=is_site,
        house=house,
        is_parted=not is_site and 0 < row.evacuated < row.headcount,
        site_id=row.site_id,
    )


def _show_to_those_who_search(cases: list[Case]) -> None:
    """News of somebody also goes to each crisis that lists a lookalike, since that room may be looking for them."""
    if not cases:
        return
    similar = Case.objects.filter(pk__in=[case.similar_to_id for case in cases if case.similar_to_id])
    crises: dict[int | None, set[int]] = defaultdict(set)
    for pk, holder, sharer in similar.values_list("pk", "situation", "listings__situation"):
        crises[pk].update((holder, sharer or holder))
    for case in cases:
        others = crises[case.similar_to_id] - {case.situation_id}
        for situation in Situation.objects.filter(pk__in=others) if others else ():
            sharing.share_if_granted(situation=situation, case=case)


@transaction.atomic
def link(*, case: Case, other: Case, is_part: bool = False) -> Case:
    """Count two cases as one from now on, on the lists of both, and return it. Both histories are kept.

    `is_part`: whoever links them saw who of `other` is in a shelter already, and `case` is somebody else.
    """
    situation = min(case.situation, other.situation, key=_rank_as_viewpoint)
    events.list_changing.send(Case, situation=situation)
    rows = queries.select_current(situation).filter(pk__in=[case.pk, other.pk])
    roots = Case.objects.filter(pk__in={row.root_id for row in rows})
    if len(rows) < 2 or roots.filter(queries.IS_ADDRESS).exists():
        raise NotAllowedError(_("These two entries cannot be linked."))
    kept, *rest = sorted(roots.select_related("territory"), key=rank_as_root)
    for merged in rest:
        events.linking.send(Case, kept=kept, merged=merged, is_part=is_part)
        sharing.withdraw_guess(row=merged, known=kept)
        sharing.withdraw_guess(row=kept, known=merged)
        absorb(kept, merged)
    Case.objects.filter(Q(similar_to=kept) | Q(similar_to__merged_into=kept), pk=kept.pk).update(similar_to=None)
    ask_next_question(kept.pk)
    [kept] = status.refresh([kept.pk])
    events.linked.send(Case, case=kept)
    kept.refresh_from_db()
    return kept


def _rank_as_viewpoint(situation: Situation) -> tuple[bool, bool]:
    """A commune's open crisis sees its group's rows, whereas the group may not see the commune's."""
    return situation.is_closed, situation.territory.level != Level.COMMUNE


def rank_as_root(case: Case) -> tuple[bool, int, bool, bool, bool, int]:
    """A row that has a commune stands for one that has none, so that the commune keeps its resident."""
    kind = KIND_PRECEDENCE.index(case.kind)
    lacks_commune = case.territory.level != Level.COMMUNE
    return case.split_from_id is not None, kind, lacks_commune, case.contact_id is None, not case.name, case.pk


def absorb(kept: Case, merged: Case) -> None:
    """Link two rows that each stand for a case. The caller computes the status again."""
    crises = {*queries.select_crises(kept), *queries.select_crises(merged)}
    for situation in sorted(crises, key=lambda each: each.pk) if len(crises) > 1 else ():
        sharing.share(situation=situation, case_ids=[kept.pk, merged.pk])
    ordered = merged.listings.filter(is_ordered=True).values("situation")
    Listing.objects.filter(case=kept, situation__in=ordered).update(is_ordered=True)
    Case.objects.filter(queries.match_group(merged)).update(merged_into=kept, similar_to=None)
    Case.objects.filter(similar_to=merged).update(similar_to=kept)
    if kept.kind == CaseKind.SITE:
        Case.objects.filter(site=merged).update(site=kept)
    elif kept.site_id is None:
        kept.site_id = merged.site_id
    merged.lent = _borrow(kept, merged).serialize()
    kept.distinct_ids = sorted({*(kept.distinct_ids or ()), *(merged.distinct_ids or ())} - {kept.pk}) or None
    bulk_update([merged], ["lent"])
    bulk_update([kept], [*BORROWED, "distinct_ids", "site"])


def _borrow(kept: Case, merged: Case) -> Loan:
    """Complete the row that stands for a case with what the other knows."""
    loan = Loan()
    if ORDER_PRECEDENCE.index(merged.instruction) > ORDER_PRECEDENCE.index(kept.instruction):
        copy_order(merged, kept)
        loan.gave_order = True
    elif kept.instruction:
        loan.found_order = True
    if merged.address and not kept.address:
        kept.location = merged.location
        loan.gave_address = True
    if merged.is_fragile and not kept.is_fragile:
        kept.is_fragile = True
        loan.gave_fragility = True
    for at, number in enumerate(merged.phones.splitlines()[:MAX_PHONES]):
        if number not in kept.phones.splitlines():
            kept.phones = f"{kept.phones}\n{number}".strip()
            loan.phone_positions.append(at)
    return loan


def copy_order(source: Case, target: Case) -> None:
    for name in ORDER_FIELDS:
        setattr(target, name, getattr(source, name))


def _give_back(kept: Case, merged: Case) -> None:
    """A row that is unlinked stays under the order that came while it was linked: only a member takes it off."""
    loan = Loan.parse(merged.lent)
    if kept.instruction and not loan.found_order:
        copy_order(kept, merged)
    if loan.gave_order:
        copy_order(Case(), kept)
    if loan.gave_address:
        kept.location = NO_ADDRESS
    if loan.gave_fragility:
        kept.is_fragile = False
    kept.phones = _omit_lent_phones(kept, merged)
    merged.merged_into_id = None
    merged.lent = ""
    bulk_update([kept, merged], [*BORROWED, "merged_into", "lent"])


def withdraw_phones(row: Case) -> None:
    """Take the numbers that a row lent off the case to which it stays linked."""
    root = Case.objects.filter(pk=row.root_id)
    root.update(phones=_omit_lent_phones(root.get(), row))


def _omit_lent_phones(kept: Case, merged: Case) -> str:
    loan = Loan.parse(merged.lent)
    numbers = {number for at, number in enumerate(merged.phones.splitlines()) if at in loan.phone_positions}
    return "\n".join(number for number in kept.phones.splitlines() if number not in numbers)


@transaction.atomic
def separate(*, case: Case, other: Case) -> None:
    """Count two cases separately: reject a proposed link, or undo a confirmed one."""
    events.list_changing.send(Case, situation=case.situation)
    pair = list(Case.objects.filter(pk__in=[case.pk, other.pk]))
    for row, second in permutations(pair, 2):
        if row.merged_into_id == second.pk:
            _give_back(second, row)
        row.distinct_ids = [*(row.distinct_ids or ()), second.pk]
        row.similar_to_id = None if row.similar_to_id == second.pk else row.similar_to_id
        row.site_id = None if row.site_id == second.pk else row.site_id
    bulk_update(pair, ["distinct_ids", "similar_to", "site"])
    events.separated.send(Case, case_ids=[row.pk for row in pair])
    for row in pair:
        ask_next_question(row.pk)
    status.refresh(row.pk for row in pair)


def ask_next_question(case_id: int) -> None:
    """Look for a case's next lookalike. It asks about one at a time, and a namesake must not hide the true one."""
    case = Case.objects.get(pk=case_id)
    if not (case.similar_to_id or case.merged_into_id):
        asking = Case.objects.filter(similar_to=case).values_list("pk", flat=True)
        case.distinct_ids = [*(case.distinct_ids or ()), *asking]  # not saved: they have asked already
        propose_links(case.situation, [case])
