"""Use what victims' files, closed crises and earlier news say of where people are, when an order to leave is given."""

from collections.abc import Iterator

from boucle.during.cases import engine, queries, registry
from boucle.during.cases.actions import listing, status
from boucle.during.cases.engine import lookalikes
from boucle.during.cases.enums import CaseKind, CaseOrigin, StatusSource
from boucle.during.cases.models import Case, StatusUpdate, identify
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.orders.actions.residents import Found
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import Address


def iter_victims(impact: Impact, found: list[Found]) -> Iterator[Found]:
    """Those whom only a victim's file places in the zone, or perhaps in it, at home or where they are rehoused."""
    numbers = {number for draft, _cannot_leave in found for number in draft.phones.splitlines()}
    keys = {draft.key for draft, _cannot_leave in found}
    situation = impact.zone.room.situation
    for case, size, place in (each for find in registry.SLEEPER_FINDERS for each in find(situation)):
        is_listed_at_home = not place and (case.key in keys or not numbers.isdisjoint(case.phones.splitlines()))
        address = reader.read_address(place, case.territory) if place else case.location
        verdict = impact.judge(address) if case.name and (place or case.address) else False
        if verdict is not False and not is_listed_at_home and not _is_guest(situation, case, place):
            # A site has one file for all its families, so nobody knows how many of them this lodging has.
            is_part = bool(place) and case.kind == CaseKind.SITE
            draft = _build_household(situation, case, address, None if is_part else size or _get_size(case))
            draft.is_unlocated = verdict is None
            yield draft, False


def iter_former(impact: Impact, found: list[Found]) -> Iterator[Found]:
    """Those whom only a recently closed crisis places in the zone. Its news of them sets no status."""
    situation = impact.zone.room.situation
    former = queries.select_former_households(situation).exclude(origin__in=lookalikes.LISTS).exclude(name="")
    inside = [case for case in former.exclude(address="") if impact.judge(case.location)]
    if not inside:
        return
    listed = [*(draft for draft, _cannot_leave in found), *queries.select_current(situation).filter(queries.IS_NAMED)]
    seen = {mark for case in listed for mark in _list_marks(case)}
    for case in inside:
        if seen.isdisjoint(_list_marks(case)):
            seen.update(_list_marks(case))
            yield _build_household(situation, case, case.location, _get_size(case)), False


def match_former(situation: Situation, found: list[Found]) -> list[tuple[Case, Case]]:
    """Return each draft that a recently closed crisis knew, with its row there."""
    former: dict[str, Case] = {}
    for row in queries.select_former(situation).select_related("situation"):
        former.setdefault(row.key, row)
        former.setdefault(identify(CaseOrigin.VICTIM, row.pk)["key"], row)
    return [(draft, former[draft.key]) for draft, _cannot_leave in found if draft.key in former]


def recall_sizes(pairs: list[tuple[Case, Case]]) -> None:
    for draft, row in pairs:
        if draft.is_size_unknown and (size := _get_size(row)):
            draft.size = size
            draft.is_size_unknown = False


@site_language()
def note_absences(pairs: list[tuple[Case, Case]]) -> None:
    """Tell staff who was last known to be away for good reason. They may be back, so they are still to confirm."""
    now = clock.now()
    absent = [(draft, row) for draft, row in pairs if draft.pk and _is_away(row)]
    notes = [StatusUpdate(case=draft, source=StatusSource.ORDER, at=now, note=_recount(row)) for draft, row in absent]
    if notes:
        status.add_updates(notes)


def ask_guests(impact: Impact) -> None:
    """Ask again for news of those who were safe at a place that must now be evacuated, such as a relative's."""
    situation = impact.zone.room.situation
    safe = queries.select_current(situation).filter(queries.IS_NAMED, status__in=engine.SAFE, merged_into=None)
    guests = safe.exclude(place="").exclude(source=StatusSource.SHELTER)
    own_reader = reader.Reader(situation.territory)
    for place in set(guests.values_list("place", flat=True)):
        if impact.judge(own_reader.read(place)):
            note = site_gettext("The place where they were staying must be evacuated: %(place)s") % {"place": place}
            status.ask_again(cases=guests.filter(place=place), source=StatusSource.ROUND, note=note)


def _is_away(row: Case) -> bool:
    return row.is_displaced or row.status in engine.CASUALTIES


def _is_guest(situation: Situation, case: Case, place: str) -> bool:
    """Return whether the list already has them at this place, so that `ask_guests` finds them."""
    return bool(place) and queries.select_current(situation).filter(pk=case.pk, updates__place=place).exists()


def _build_household(situation: Situation, case: Case, address: Address, size: int | None) -> Case:
    return Case(
        **identify(CaseOrigin.VICTIM, case.pk),
        **listing.describe(situation, case.name, case.phones.splitlines(), address, ""),
        kind=CaseKind.HOUSEHOLD,
        territory_id=case.territory_id,
        size=size or 1,
        is_size_unknown=not size,
    )


def _get_size(case: Case) -> int | None:
    """A victim's own row counts nobody: the size is in their file."""
    return None if case.is_at_least or case.kind == CaseKind.VICTIM else case.headcount


def _recount(row: Case) -> str:
    home = site_gettext("Cannot return") if row.is_displaced else ""
    news = ", ".join(filter(None, [home, row.get_status_display(), row.place]))
    return site_gettext("Last news in “%(crisis)s”: %(news)s") % {"crisis": row.situation.name, "news": news}


def _list_marks(case: Case) -> list[tuple[str, str]]:
    """A name with the same phone or house is listed already. Any other likeness is a question for staff."""
    return [(case.name_key, each) for each in (*case.phones.splitlines(), case.location.house_key or case.address)]
