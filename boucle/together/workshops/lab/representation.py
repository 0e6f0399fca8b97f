"""Compare a panel with the profiles that the town wants, and draw members by lot accordingly."""

from collections import Counter
from collections.abc import Iterable, Sequence
from random import Random

from boucle.together.workshops.meeting import attendance
from boucle.together.workshops.models import Lab, LabMember

CATEGORY = "profile"


def find_profile(lab: Lab, label: str) -> str:
    """Return the wanted profile that `label` names, whatever its case or number, or ""."""
    key = attendance.normalize_role(label)
    return next((str(name) for name, _number in lab.wanted if attendance.normalize_role(name) == key), "")


def count_profiles(lab: Lab, members: Iterable[LabMember]) -> list[attendance.RoleCount]:
    if not lab.wanted:
        return []
    counts = Counter(_map_profiles(lab, members).values())
    return [attendance.RoleCount(name, number, counts[name]) for name, number in lab.wanted]


def draw_members(
    lab: Lab, candidates: Sequence[LabMember], invited: Sequence[LabMember], seats: int, seed: int
) -> list[LabMember]:
    """Draw `seats` candidates to join those already `invited`."""
    from boucle.together.consultations.engine import quotas, sortition  # keeps the solver out of start-up

    if seats >= len(candidates):
        return list(candidates)
    profiles = _map_profiles(lab, candidates)
    available = Counter(profiles.values())
    reserved = _reserve_seats(count_profiles(lab, invited), available, seats, seed)
    pool = quotas.Pool((CATEGORY,), {str(pk): (name,) for pk, name in profiles.items()})
    asked = [quotas.Quota(CATEGORY, name, reserved[name], number) for name, number in sorted(available.items())]
    drawn = set(sortition.draw(pool, asked, seed, seats).panel)
    return [member for member in candidates if str(member.pk) in drawn]


def _map_profiles(lab: Lab, members: Iterable[LabMember]) -> dict[int, str]:
    names = {attendance.normalize_role(name): name for name, _number in lab.wanted}
    return {each.pk: names.get(attendance.normalize_role(each.profile or each.role), "") for each in members}


def _reserve_seats(counts: list[attendance.RoleCount], available: Counter[str], seats: int, seed: int) -> Counter[str]:
    """Give each seat to the profile furthest from its target (Adams's method), so that small ones get a seat."""
    claims = [
        ((each.present + taken) / each.wanted, each.role)
        for each in counts
        for taken in range(min(each.missing, available[each.role]))
    ]
    Random(seed).shuffle(claims)  # settles ties
    claims.sort(key=lambda claim: claim[0])
    return Counter(name for _share, name in claims[:seats])
