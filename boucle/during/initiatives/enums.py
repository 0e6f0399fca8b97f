"""Choices for an initiative: its type, whether it offers or seeks help, and its audiences."""

from functools import cache

from django.db import models
from django.utils.translation import gettext_lazy as _


class InitiativeType(models.TextChoices):
    INITIATIVE = "initiative", _("initiative")
    RESOURCE = "resource", _("practical resource")


class Side(models.TextChoices):
    """Who the fiche is for: people who need help, people who want to help, or both."""

    NEED = "need", _("I need help")
    GIVE = "give", _("I want to help")
    BOTH = "both", _("Both")


class Audience(models.IntegerChoices):
    """Bits of `Initiative.audiences`; no bit set means everybody."""

    FAMILIES = 1, _("Families")
    ELDERLY = 2, _("Elderly people")
    DISABLED = 4, _("Disabled people")
    YOUNG = 8, _("Young people")
    ALONE = 16, _("People who live alone")
    HOMELESS = 32, _("People without a home")
    PROFESSIONALS = 64, _("Businesses and producers")
    CARERS = 128, _("Carers and health workers")
    AGES_0_2 = 256, _("0 to 2 years")
    AGES_3_5 = 512, _("3 to 5 years")
    AGES_6_11 = 1024, _("6 to 11 years")
    AGES_12_17 = 2048, _("12 to 17 years")


AGES = (Audience.AGES_0_2, Audience.AGES_3_5, Audience.AGES_6_11, Audience.AGES_12_17)
PARENTS = "parents"
# The values of the list's `public` filter that make it the parents' space.
PARENTS_FILTERS = {PARENTS: _("All ages"), **{age.name.lower(): age.label for age in AGES}}
CHILDREN_THEME = "enfants"
BABIES_THEME = "bebes"


def decode_audiences(bits: int) -> list[str]:
    """Convert a bitmask to audience names: 3 gives `["families", "elderly"]`."""
    return list(_decode_audiences_cached(bits)) if bits else []


@cache
def _decode_audiences_cached(bits: int) -> tuple[str, ...]:
    # Cached because there are few bitmasks, and an export may decode a million.
    return tuple(audience.name.lower() for audience in Audience if bits & audience)


def encode_audiences(names: list[str]) -> int:
    """Convert audience names to a bitmask, ignoring unknown names."""
    return sum(audience for audience in Audience if audience.name.lower() in names)
