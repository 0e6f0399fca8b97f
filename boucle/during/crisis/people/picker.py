"""The cases offered to whoever types a name, a phone number or an address."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.cases import engine
from boucle.during.cases.engine import matching
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.people.display import Row
from boucle.foundation.territories.addresses import stored

MAX_OFFERS = 5
MIN_TYPED = 2  # characters


class Offer(NamedTuple):
    """A row of the picker. `crisis/picker.js` reads these fields in this order."""

    id: int
    name: str
    aliases: str  # the names under which it is also listed
    address: str
    phones: str
    status: str
    tone: str
    seen_at: str
    heads: str
    awaited: int | None  # people not in a shelter's register yet, or else all of them; 0 for a site; None: unknown


def search(offered: QuerySet[Case], typed: Sequence[str]) -> list[Case]:
    """Return the best matches, best first, for the fields of a form."""
    wanted = [matching.Query(each) for each in typed if len(each.strip()) >= MIN_TYPED]
    aliases = list_aliases(offered)
    rows = offered.values_list("pk", "name", stored.build_search_text("address"), "phones") if wanted else ()
    scores = {pk: matching.count_hits(wanted, name, aliases[pk], *rest) for pk, name, *rest in rows}
    best = sorted(filter(scores.__getitem__, scores), key=lambda pk: (-scores[pk], pk))[:MAX_OFFERS]
    return sorted(offered.filter(pk__in=best), key=lambda case: best.index(case.pk))


def list_aliases(offered: QuerySet[Case]) -> dict[int, str]:
    """Return the names of the rows linked to each case, apart from those that are offered themselves."""
    shown = offered.values("pk")
    aliases: dict[int, str] = defaultdict(str)
    for row in Case.objects.filter(merged_into__in=shown).exclude(pk__in=shown).only("merged_into", "name"):
        aliases[row.root_id] = f"{aliases[row.root_id]} {row.name}".strip()
    return aliases


def describe(case: Any, *, is_by_link: bool, aliases: str = "") -> Offer:
    """`case` comes from `select_offered`."""
    row = Row(case)
    offer = Offer(
        id=case.pk,
        name=row.title,
        aliases=aliases,
        address=case.full_address,
        phones=case.phones,
        status=row.label,
        tone=row.tone,
        seen_at=case.status_at.isoformat() if case.current in engine.ENDED_BY_ARRIVAL else "",
        heads=_format_heads(case),
        awaited=None if case.is_at_least else count_awaited(case),
    )
    if _is_checked_in(case):
        offer = offer._replace(status=_("Already checked in"), tone="success", seen_at="")
    return _withhold(offer, case) if is_by_link else offer


def _is_checked_in(case: Case) -> bool:
    return bool(case.merged_into_id) or (case.status, case.source) == (CaseStatus.ARRIVED, StatusSource.SHELTER)


def _format_heads(case: Case) -> str:
    if case.is_at_least:
        return _("headcount not known")
    if case.merged_into_id or not (case.counts and case.counts["arrived"]):
        count = case.size if case.merged_into_id else case.headcount
        return ngettext("%(count)d person", "%(count)d people", count) % {"count": count}
    return _("arrived: %(arrived)d of %(total)d") % {"arrived": case.counts["arrived"], "total": case.headcount}


def count_awaited(case: Case) -> int:
    if case.merged_into_id:
        return case.size
    if case.kind == CaseKind.SITE:
        return 0
    arrived = case.counts["arrived"] if case.counts else 0
    return case.headcount - arrived or case.headcount


def _withhold(offer: Offer, case: Case) -> Offer:
    """Without an account: no phone, no house number, and no status but one that the check-in would end or repeat."""
    offer = offer._replace(name=case.name, aliases="", phones="", address=case.location.street)
    return offer if offer.seen_at or _is_checked_in(case) else offer._replace(status="", tone="")
