"""A row of a territory list, as passed to the loader."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Place:
    code: str
    name: str
    level: str  # a value of enums.Level
    country: str = "FR"
    slug: str = ""  # preferred; derived from the name if empty
    within: tuple[str, ...] = ()  # ancestors' codes, parent first
    population: int | None = None
    lat: float | None = None  # WGS 84, of the centre
    lon: float | None = None
    radius: float | None = None  # metres, of the circle of equal area
    postal_codes: tuple[str, ...] = ()
    other_names: tuple[str, ...] = ()  # merged communes, municipal districts, the other language
