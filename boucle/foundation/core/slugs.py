"""Unique slugs for names that people choose."""

from collections.abc import Iterable
from itertools import count

from django.utils.text import slugify

MAX_BASE_LENGTH = 55  # leaves room for a numeric suffix in a column of 60


def build_unique_slug(name: str, taken: Iterable[str], *, default: str) -> str:
    """Slugify `name`, splitting words at apostrophes, and append -2, -3… while the slug is taken."""
    base = slugify(name.replace("’", " ").replace("'", " "))[:MAX_BASE_LENGTH].strip("-") or default
    used = set(taken)
    return next(slug for number in count(1) if (slug := f"{base}-{number}" if number > 1 else base) not in used)
