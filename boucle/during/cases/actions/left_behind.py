"""Count once the people whom a household, at a shelter's desk, says that it left at home."""

from django.db.models import F

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import links
from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case
from boucle.foundation.core.person_names import Name


def join(*, case: Case) -> Case:
    """Link a parted household to the relatives who are listed at its home, if they are no more than it left behind.

    `case` is either of them. Return the case that it is then part of.
    """
    case = Case.objects.get(pk=Case.objects.get(pk=case.pk).root_id)
    if not case.location.house_key:
        return case
    households = queries.select_current(case.situation).filter(kind__in=(CaseKind.PERSON, CaseKind.HOUSEHOLD))
    housemates = households.filter(merged_into=None, address_parts__house=case.location.house_key)
    for parted in housemates.filter(evacuated__gt=0, evacuated__lt=F("headcount")):
        relatives = [each for each in housemates.filter(evacuated=0) if _may_have_stayed(each, parted)]
        unidentified = parted.headcount - parted.evacuated - len(queries.list_absent_names(parted))
        if sum(each.headcount for each in relatives) <= unidentified:
            for relative in relatives:
                links.link(case=parted, other=relative)
    return Case.objects.get(pk=Case.objects.get(pk=case.pk).root_id)


def _may_have_stayed(other: Case, parted: Case) -> bool:
    """Good news of a relative is left to staff: it would make the absent person safe on a likeness of names."""
    is_apart = parted.pk in (other.distinct_ids or ()) or other.pk in (parted.distinct_ids or ())
    if is_apart or other.status in (*engine.SAFE, *engine.CASUALTIES) or not other.name:
        return False
    return other.location.is_same_home(parted.location) and Name(other.name).may_be_relative(Name(parted.name))
