"""Split a household that may be in a shelter's register."""

from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import left_behind, links, sites, splits
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import MESSAGES, CaseKind, CaseOrigin, CaseStatus
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Stay
from boucle.during.crisis.people import picker
from boucle.during.crisis.shelters.actions import register
from boucle.foundation.accounts.models import User
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.person_names import Name

ANSWERS = (CaseOrigin.SELF, CaseOrigin.STAFF, *MESSAGES)  # the origins of the rows of the crisis form


@transaction.atomic
def split_household(
    *,
    case: Case,
    member: Case | None,
    name: str,
    size: int,
    report: Report,
    form_key: UUID,
    was_sheltered: bool = False,
) -> Case:
    """Those who leave the others also leave their line in the register. A form that is sent twice counts once."""
    if Case.objects.filter(situation=case.situation_id, key=f"split:{form_key}").exists():
        return case
    remaining = case.headcount - (member.size if member else size)
    rest = splits.split(case=case, member=member, name=name, size=size, report=report, form_key=form_key)
    if was_sheltered:
        _take_from_register(rest, case.headcount - remaining, report.user)
    _correct_register(rest, remaining, report.user)
    return rest


@transaction.atomic
def join(*, case: Case, other: Case, user: User) -> None:
    """Link two cases of the same people. If one is only some of them, it is followed apart, or within its site."""
    part, whole = sorted([case, other], key=lambda each: (each.kind == CaseKind.SITE, each.headcount))
    if _is_resident(part, whole):
        sites.attach(site=whole, household=part)
    elif not (_is_separate_news(part, whole) and follow_apart(case=whole, part=part, user=user)):
        left_behind.join(case=links.link(case=case, other=other))


def is_about_some(case: Case, size: int | None, status: str) -> bool:
    """One camper in danger is not the whole campsite, nor one missing son his whole family."""
    is_no_change = status in ("", CaseStatus.TO_WARN, case.status) or {status, case.status} <= set(engine.SAFE)
    if is_no_change:
        return False
    if case.kind == CaseKind.SITE:
        return (size or 0) < case.headcount
    return size is not None and size < picker.count_awaited(case)


def follow_apart(*, case: Case, part: Case, user: User) -> bool:
    """Count `part` as some of the case's people. Return False if only a member can say which of the register's."""
    if case.kind == CaseKind.SITE:
        sites.attach(site=case, household=part)
        return True
    remaining = case.headcount - part.headcount
    registered = Case.objects.filter(queries.match_group(case), queries.IS_REGISTERED).count()
    if remaining < max(1, registered):
        return False
    _correct_register(splits.take_out(case=case, part=part), remaining, user)
    return True


def _is_resident(part: Case, whole: Case) -> bool:
    """Return whether `part` is a household within a site, rather than the site itself or a line of its arrivals."""
    if whole.kind != CaseKind.SITE or part.kind == CaseKind.SITE or part.origin == CaseOrigin.STAY:
        return False
    own, site = Name(part.name), Name(whole.name)
    has_its_name = bool(part.name) and (own.is_within(site) or site.is_within(own))
    has_its_phone = not set(part.phones.splitlines()).isdisjoint(whole.phones.splitlines())
    is_in_difficulty = part.status in engine.GRAVITY and part.headcount < whole.headcount
    return part.size > 0 and (is_in_difficulty or not (has_its_name or has_its_phone))


def _is_separate_news(part: Case, whole: Case) -> bool:
    """Later news of them all replaces it. Linking the two halves of a split undoes that split."""
    if part.origin not in ANSWERS or part.split_from_id or whole.split_from_id or part.status_at is None:
        return False
    is_latest = whole.status_at is None or part.status_at >= whole.status_at
    return is_latest and is_about_some(whole, None if part.is_at_least else part.headcount or None, part.status)


def _take_from_register(rest: Case, size: int, user: User | None) -> None:
    """Those whom the household left behind are still awaited."""
    present = Stay.objects.filter(queries.match_group(rest, "case__"), is_superseded=False, left_at=None)
    stay = present.filter(size__gt=size).order_by("pk").last()
    if stay is None:
        raise NotAllowedError(_("Nobody would remain on their line of the register: separate the others instead."))
    register.resize(household=stay, user=user, size=stay.size - size, left_behind=stay.left_behind)


def _correct_register(rest: Case, remaining: int, user: User | None) -> None:
    """Those who are followed apart come first from the people who had not arrived, then from the last arrivals."""
    if rest.kind == CaseKind.SITE:
        return
    stays = list(Stay.objects.filter(queries.match_group(rest, "case__"), is_superseded=False).order_by("pk"))
    for number, stay in enumerate(stays, 1):
        later_lines = len(stays) - number  # each keeps one person
        size = max(1, min(stay.size, remaining - later_lines))
        remaining = max(0, remaining - size)
        absent = stay.left_behind and min(stay.left_behind, remaining)
        if (size, absent) != (stay.size, stay.left_behind):
            register.resize(household=stay, user=user, size=size, left_behind=absent)
