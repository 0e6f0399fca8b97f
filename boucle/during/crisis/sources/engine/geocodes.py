"""Translate the area codes of alerts (INSEE, NIS, NUTS, EMMA_ID) into territory codes."""

import re
from collections.abc import Iterable

from boucle.during.crisis.sources.engine import warning_zones

FRENCH_COMMUNE = re.compile(r"(?=.{5}$)(9[78]\d|\d[\dAB])\d+")  # captures the département
CITY_DISTRICTS = {r"751\d\d": "75056", r"6938\d": "69123", r"132(0\d|1[0-6])": "13055"}  # Paris, Lyon, Marseille


def resolve_codes(codes: Iterable[tuple[str, str]]) -> set[str]:
    """Return the territory codes of (system, code) pairs, ignoring unknown systems."""
    pairs = list(codes)
    official = {found for system, code in pairs if (found := _resolve_code(system.upper(), code.upper()))}
    return official | resolve_zones(pairs)


def resolve_zones(codes: Iterable[tuple[str, str]]) -> set[str]:
    """Return the codes of the territories that make up the warning zones among these (system, code) pairs."""
    found: set[str] = set()
    for system, code in codes:
        if "NUTS" in system.upper():
            found.update(warning_zones.BY_NUTS.get(code.upper(), ()))
        elif "EMMA" in system.upper():
            found.update(warning_zones.BY_EMMA_ID.get(code.upper(), ()))
    return found


def add_districts(territory_codes: Iterable[str]) -> frozenset[str]:
    """Return the territory codes, plus those that a commune's code implies: its arrondissement or its département.

    Alerts may name a Belgian arrondissement, but Boucle has no territory at that level.
    """
    codes = set(territory_codes)
    districts = {f"{code[:5]}000" for code in codes if code.startswith("BE-")}
    departments = {f"FR-{found[1]}" for code in codes if (found := FRENCH_COMMUNE.fullmatch(code))}
    return frozenset(codes | districts | departments)


def _resolve_code(system: str, code: str) -> str:
    words = set(re.findall(r"[A-Z]+", system))
    if words & {"NIS", "INS", "REFNIS"} and re.fullmatch(r"\d{4,5}", code):
        return f"BE-{code.zfill(5)}"
    if "INSEE" not in words:
        return ""
    if re.fullmatch(r"\d{1,3}|2[AB]", code):
        return f"FR-R{code.zfill(2)}" if words & {"REG", "REGION"} else f"FR-{code.zfill(2)}"
    if re.fullmatch(r"\d{4,5}|2[AB]\d{3}", code):
        return next((city for pattern, city in CITY_DISTRICTS.items() if re.fullmatch(pattern, code)), code.zfill(5))
    return ""
