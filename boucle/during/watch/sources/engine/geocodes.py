"""Translate the area codes of alerts (INSEE, NIS, Belgian NUTS) into territory codes."""

import re
from collections.abc import Iterable

BELGIAN_NUTS = {
    "BE1": "04000", "BE10": "04000", "BE100": "04000", "BE2": "02000", "BE3": "03000",
    "BE21": "10000", "BE22": "70000", "BE23": "40000", "BE24": "20001", "BE25": "30000",
    "BE31": "20002", "BE32": "50000", "BE33": "60000", "BE34": "80000", "BE35": "90000",
}  # fmt: skip
CITY_DISTRICTS = {r"751\d\d": "75056", r"6938\d": "69123", r"132(0\d|1[0-6])": "13055"}  # Paris, Lyon, Marseille


def resolve_codes(codes: Iterable[tuple[str, str]]) -> set[str]:
    """Return the territory codes of (system, code) pairs, ignoring unknown systems."""
    return {found for system, code in codes if (found := _resolve_code(system.upper(), code.upper()))}


def add_districts(territory_codes: Iterable[str]) -> frozenset[str]:
    """Return the territory codes, plus the code of each Belgian commune's arrondissement.

    Alerts may name an arrondissement, but Boucle has no territory at that level.
    """
    codes = set(territory_codes)
    return frozenset(codes | {f"{code[:5]}000" for code in codes if code.startswith("BE-")})


def _resolve_code(system: str, code: str) -> str:
    words = set(re.findall(r"[A-Z]+", system))
    if "NUTS" in words and code in BELGIAN_NUTS:
        return f"BE-{BELGIAN_NUTS[code]}"
    if words & {"NIS", "INS", "REFNIS"} and re.fullmatch(r"\d{4,5}", code):
        return f"BE-{code.zfill(5)}"
    if "INSEE" not in words:
        return ""
    if re.fullmatch(r"\d{1,3}|2[AB]", code):
        return f"FR-R{code.zfill(2)}" if words & {"REG", "REGION"} else f"FR-{code.zfill(2)}"
    if re.fullmatch(r"\d{4,5}|2[AB]\d{3}", code):
        return next((city for pattern, city in CITY_DISTRICTS.items() if re.fullmatch(pattern, code)), code.zfill(5))
    return ""
