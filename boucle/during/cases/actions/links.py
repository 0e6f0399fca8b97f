"""Ask whether two cases are the same people, link them, and undo a link."""

from collections import defaultdict
from collections.abc import Sequence
from functools import cache

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.cases import events, queries
from boucle.during.cases.actions import sharing, status
from boucle.during.cases.engine import matching
from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case, Listing
from boucle.foundation.core import text
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation

LISTS = ("register", "subscriber", "site")  # origins that say who lives here, and give no news
REGISTERS = (*LISTS, "stay")
KIND_PRECEDENCE = (CaseKind.SITE, CaseKind.PERSON, CaseKind.HOUSEHOLD)  # for the row that stands for a group
ORDER_FIELDS = ("zone_id", "instruction", "is_unlocated", "street", "number", "lat", "lon")


def propose_links(situation: Situation, cases: Sequence[Case]) -> None:
    """Mark each case that has the phone number or the name of another, or comes from a site.

    Only a person may confirm it.
    """
    if not any(case.name or case.phones for case in cases):
        return
    index, read_name = defaultdict(list), cache(matching.Name)
    named = queries.select_current(situation).filter(queries.IS_NAMED).exclude(name="", phones="")
    for row in named.values_list("pk", "key", "name", "phones", "merged_into", named=True):
        for token in {*read_name(row.name).spellings, *row.phones.splitlines()}:
            index[token].append(row)
    new_ids = {case.pk for case in cases}
    sites = list(queries.select_current(situation).filter(kind=CaseKind.SITE))
    for case in cases:
        name, numbers = read_name(case.name), set(case.phones.splitlines())
        scores = {
            row.merged_into or row.pk: score
            for token in name.spellings | numbers
            for row in index[token]
            if (row.pk < case.pk or row.pk not in new_ids)
            and row.merged_into != case.pk
            and _may_be_same(case.key, row.key)
            if (
                score := _score(name, read_name(row.name), shares_phone=not numbers.isdisjoint(row.phones.splitlines()))
            )
        }
        case.similar_to_id = max(scores, key=lambda pk: (scores[pk], -pk), default=None)
        if case.origin == "stay" and not scores:
            case.similar_to_id = next((site.pk for site in sites if _comes_from(case, site)), None)
    bulk_update([case for case in cases if case.similar_to_id], ["similar_to"])
    _show_to_those_who_search([case for case in cases if case.similar_to_id and case.origin not in LISTS])


def _show_to_those_who_search(cases: list[Case]) -> None:
    """News of somebody also goes to each crisis that lists a lookalike, since that room may be looking for them."""
    lookalikes = Case.objects.in_bulk([case.similar_to_id for case in cases])
    for case in cases:
        for situation in queries.select_crises(lookalikes[case.similar_to_id]).exclude(pk=case.situation_id):
            sharing.share(situation=situation, case_ids=[case.root_id])


def _comes_from(stay: Case, site: Case) -> bool:
    """A camper gives the campsite, or its address, as their own."""
    words = set(text.tokenize(f"{stay.name} {stay.address}"))
    keys = (
        {word for word in text.tokenize(each) if word[3:] or word.isdecimal()} for each in (site.name, site.address)
    )
    return any(key and key <= words for key in keys)


def _may_be_same(key: str, other: str) -> bool:
    """Each register already has one entry for each person; only messages and forms can come twice."""
    origin = key.partition(":")[0]
    return origin not in REGISTERS or origin != other.partition(":")[0]


def _score(name: matching.Name, other: matching.Name, *, shares_phone: bool) -> int:
    is_within, contains = name.is_within(other), other.is_within(name)
    return 2 * shares_phone + (is_within or contains) + 2 * (is_within and contains)


@transaction.atomic
def link(*, case: Case, other: Case) -> Case:
    """Count two cases as one from now on, on the lists of both, and return it. Both histories are kept."""
    events.list_changing.send(Case, situation=case.situation)
    rows = queries.select_current(case.situation).filter(pk__in=[case.pk, other.pk])
    roots = Case.objects.filter(pk__in={row.root_id for row in rows})
    if len(rows) < 2 or roots.filter(queries.IS_ADDRESS).exists():
        raise NotAllowedError(_("These two entries cannot be linked."))
    kept, *rest = sorted(roots, key=_rank_as_root)
    for merged in rest:
        absorb(kept, merged)
    Case.objects.filter(Q(similar_to=kept) | Q(similar_to__merged_into=kept), pk=kept.pk).update(similar_to=None)
    return status.refresh([kept.pk])[0]


def _rank_as_root(case: Case) -> tuple[bool, int, bool, bool, int]:
    kind = KIND_PRECEDENCE.index(case.kind)
    return case.split_from_id is not None, kind, case.contact_id is None, not case.name, case.pk


def absorb(kept: Case, merged: Case) -> None:
    """Link two rows that each stand for a case. The caller computes the status again."""
    crises = {*queries.select_crises(kept), *queries.select_crises(merged)}
    for situation in sorted(crises, key=lambda each: each.pk) if len(crises) > 1 else ():
        sharing.share(situation=situation, case_ids=[kept.pk, merged.pk])
    ordered = merged.listings.filter(is_ordered=True).values("situation")
    Listing.objects.filter(case=kept, situation__in=ordered).update(is_ordered=True)
    Case.objects.filter(queries.match_group(merged)).update(merged_into=kept, similar_to=None)
    Case.objects.filter(similar_to=merged).update(similar_to=kept)
    if merged.instruction and not kept.is_evacuating:
        for name in ORDER_FIELDS:
            setattr(kept, name, getattr(merged, name))
    kept.phones = "\n".join(dict.fromkeys([*kept.phones.splitlines(), *merged.phones.splitlines()]))
    kept.address = kept.address or merged.address
    kept.is_fragile = kept.is_fragile or merged.is_fragile
    bulk_update([kept], ["zone", *ORDER_FIELDS, "phones", "address", "is_fragile"])


@transaction.atomic
def separate(*, case: Case, other: Case) -> None:
    """Count two cases separately: reject a proposed link, or undo a confirmed one."""
    pair = [case.pk, other.pk]
    Case.objects.filter(pk__in=pair, similar_to__in=pair).update(similar_to=None)
    Case.objects.filter(pk__in=pair, merged_into__in=pair).update(merged_into=None)
    status.refresh(pair)
