"""Which people two entries both count: a site and its residents, or a door and those who live there."""

from collections import Counter
from collections.abc import Mapping

from boucle.during.cases.engine.statuses import AT_RISK, GRAVITY, RESCUES, SAFE, UNCONFIRMED

STILL_THERE = (*UNCONFIRMED, "transport", "refuses")
SAFE_ELSEWHERE = tuple(each for each in SAFE if each != "arrived")


def find_within_site(site: Mapping[str, int], residents: Mapping[str, int], checked_in: int) -> Counter[str]:
    """Return, by the site's own statuses, those of its people who are also listed as its residents.

    Safe residents are taken to be among its safe people, which gives the lower figure. `checked_in` counts the people
    whom a shelter registered under the site's name. A resident who checked in separately is not one of those.
    """
    left = Counter(site)
    left["arrived"] -= checked_in
    others = Counter(residents)
    found = Counter[str]()
    for status in SAFE_ELSEWHERE:
        taken = min(others[status], min(checked_in, site.get("arrived", 0)) - found["arrived"])
        others[status] -= taken
        found["arrived"] += taken
    for status, heads in sorted(others.items(), key=lambda each: each[0] not in site):
        likeliest = (*SAFE, *STILL_THERE) if status in SAFE else (*STILL_THERE, *SAFE)
        for own in (status, *likeliest, *GRAVITY):
            taken = max(0, min(heads, left[own]))
            heads -= taken
            left[own] -= taken
            found[own] += taken
    return +found


def find_behind_door(door: str, households: Mapping[str, int]) -> str:
    """Return the status that counts one person too many, if any, given a door's grave one and its households'.

    The person of the mark is one of those who may still be at home. The mark stands, but hides no rescue.
    """
    at_home = [each for each in (door, *STILL_THERE) if households.get(each)]
    if at_home:
        return at_home[0]
    return door if door in AT_RISK and any(map(households.get, RESCUES)) else ""
