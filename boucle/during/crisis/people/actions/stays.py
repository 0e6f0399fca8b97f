"""Write a shelter's arrivals, transfers and departures to the history of their cases."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.db.models.functions import Coalesce

from boucle.during.cases import engine, events, queries
from boucle.during.cases.actions import links, listing, sharing, status
from boucle.during.cases.engine.loans import Loan
from boucle.during.cases.engine.standing import Lodging
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.models import Shelter, Stay
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.shelters.actions import register
from boucle.during.crisis.shelters.queries import match_evacuated
from boucle.during.crisis.signals.actions import outcomes
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.situations.models import Situation

DESCRIBED = ("name", "name_key", "phones", "size")


def find_stays(case_ids: Collection[int]) -> dict[int, Lodging | None]:
    stays = list(Stay.objects.filter(case__in=case_ids))
    shelters = Shelter.objects.filter(match_evacuated(), pk__in={stay.shelter_id for stay in stays})
    unsafe = dict(shelters.values_list("pk", "name"))
    return {stay.case_id or 0: None if stay.is_superseded else _describe(stay, unsafe) for stay in stays}


def _describe(stay: Stay, unsafe: dict[int, str]) -> Lodging:
    return Lodging(
        size=stay.size,
        left_behind=stay.left_behind or 0,
        arrived_at=stay.arrived_at,
        is_present=stay.left_at is None,
        unsafe_shelter=unsafe.get(stay.shelter_id, ""),
    )


@transaction.atomic
def record_stays(*, situation: Situation, stays: Sequence[Stay], user: User | None = None, **kwargs: Any) -> None:
    """Follow these entries of a shelter's register: arrivals, corrections, transfers and departures."""
    new = [stay for stay in stays if stay.case_id is None]
    _list_stays(situation, new)
    cases = Case.objects.select_related("situation__territory").in_bulk([stay.case_id for stay in stays])
    shelter_updates = StatusUpdate.objects.filter(case__in=cases, source=StatusSource.SHELTER)
    last = {each.case_id: each for each in shelter_updates.order_by("at", "pk")}
    updates = []
    for stay in stays:
        case = cases[stay.case_id]
        before = last.get(case.pk)
        if before is not None and stay.name and not case.is_erased:
            _follow_correction(case, stay)
        update = _build_stay_update(case, stay, is_first=before is None)
        if before is None or (before.status, before.place) != (update.status, update.place):
            # The register has the last word, even if a departure is learnt after a later transfer.
            update.user, update.at = user, max(update.at, before.at) if before else update.at
            updates.append(update)
    StatusUpdate.objects.bulk_create(updates)
    linked = {case.merged_into_id for case in cases.values()}
    for case in status.refresh(cases):
        if case.pk in linked:
            outcomes.end_lift(case=case)
    _look_for_relatives([stay.case_id for stay in new if stay.case_id and stay.left_behind])


def _look_for_relatives(case_ids: list[int]) -> None:
    """Those whom an arrival left behind may have given news already."""
    for case in Case.objects.filter(pk__in=case_ids, similar_to=None, merged_into=None):
        links.propose_links(case.situation, [case])


def _list_stays(situation: Situation, stays: Sequence[Stay]) -> None:
    if not stays:
        return
    home = _find_home(situation)
    drafts = [_build_case(home, stay) for stay in stays]
    for stay, case in zip(stays, new_cases.add_rows(situation=home, rows=drafts), strict=True):
        stay.case = case
    bulk_update(stays, ["case"])


def _find_home(situation: Situation) -> Situation:
    """A shelter outlives its crisis: its people go to the newest open one."""
    newest = queries.select_overlapping(situation).order_by("pk").last() if situation.is_closed else None
    return newest or situation


def _follow_correction(case: Case, stay: Stay) -> None:
    draft = _build_case(case.situation, stay)
    _keep_borrowed(case, draft)
    is_renamed = (case.name, case.phones, case.address) != (draft.name, draft.phones, draft.address)
    fields = {name: getattr(draft, name) for name in DESCRIBED}
    Case.objects.filter(pk=case.pk).exclude(**fields).update(**fields)
    if case.location.key != draft.location.key or case.address != draft.address:
        new_cases.change_address(row=case, address=draft.location)
    if is_renamed and not case.merged_into_id:
        links.propose_links(case.situation, [Case.objects.get(pk=case.pk)])


def _keep_borrowed(case: Case, draft: Case) -> None:
    """The register knows nothing of the address and phones that linked entries gave its line."""
    numbers = draft.phones.splitlines()
    for merged in case.merged.all():
        if Loan.parse(merged.lent).gave_address and not draft.address:
            draft.location = case.location
        numbers += [each for each in merged.phones.splitlines() if each in case.phones.splitlines()]
    draft.phones = "\n".join(dict.fromkeys(numbers))


def _build_case(situation: Situation, stay: Stay) -> Case:
    identity = listing.describe(situation, stay.name, [stay.phone], stay.location, "")
    territory = new_cases.find_commune(situation, stay.location)
    return Case(key=f"stay:{stay.form_key}", kind=CaseKind.HOUSEHOLD, territory=territory, size=stay.size, **identity)


def _build_stay_update(case: Case, stay: Stay, *, is_first: bool) -> StatusUpdate:
    update = StatusUpdate(case=case, source=StatusSource.SHELTER)
    if stay.left_at is None:
        update.status = CaseStatus.ARRIVED
        update.place = stay.shelter.name
        update.at = stay.arrived_at if is_first else clock.acted_at()
    else:
        update.status = CaseStatus.LEFT
        update.at = stay.left_at
        update.note = site_gettext("Checked out of %(shelter)s.") % {"shelter": stay.shelter.name}
    return update


def close_shelter(*, shelter: Shelter, user: User, **kwargs: Any) -> None:
    """End the emergency of a shelter that was inside an evacuated zone."""
    closed = {"status": CaseStatus.LEFT, "source": StatusSource.STAFF, "user": user, "at": clock.now()}
    cases = Case.objects.filter(status__in=engine.GRAVE, key=f"shelter:{shelter.pk}")
    status.add_updates([StatusUpdate(case=case, seen_at=case.status_at, **closed) for case in cases])


def pass_occupants_to_new_room(*, created: bool, raw: bool = False, **kwargs: Any) -> None:
    if created and not raw:
        pass_on_occupants()


def pass_on_occupants() -> int:
    """Put those who are still in a shelter when their crisis has closed on the newest open list. Return how many."""
    stays = Stay.objects.filter(Q(case=None) | Q(case__situation__closed_at__isnull=False), left_at=None)
    by_crisis = defaultdict(list)
    for stay in stays.exclude(name="").select_related("case__situation", "shelter__room__situation"):
        by_crisis[stay.case.situation if stay.case else stay.shelter.room.situation].append(stay)
    return sum(_pass_on(situation, own) for situation, own in by_crisis.items())


@transaction.atomic
def _pass_on(situation: Situation, stays: list[Stay]) -> int:
    """Their links go with them, so that the new crisis does not look for a registered person who is in a shelter."""
    home = _find_home(situation)
    if home.is_closed:
        return 0
    events.list_changing.send(Case, situation=home)
    sharing.share(situation=home, case_ids={stay.case.root_id for stay in stays if stay.case})
    record_stays(situation=home, stays=[stay for stay in stays if stay.case is None])
    return len(stays)


def check_out(*, case: Case, user: User | None, **kwargs: Any) -> None:
    """Somebody who is back home is no longer in their shelter."""
    for stay in Stay.objects.filter(queries.match_group(case, "case__"), left_at=None):
        register.set_presence(household=stay, user=user, is_present=False)


def match_sheltered() -> Q:
    """Match the cases that are still in a real shelter, however long ago their crisis closed."""
    present = Stay.objects.filter(left_at=None, case__isnull=False, shelter__fiche__isnull=False)
    return Q(pk__in=present.values("case")) | Q(pk__in=present.values_list(Coalesce("case__merged_into", "case")))
