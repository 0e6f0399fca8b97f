"""How territories sign their pages and messages."""

from django.conf import settings

from boucle.foundation.core import fast_select
from boucle.foundation.territories.models import Profile, Territory

LEGAL_FIELDS = ("publisher", "contact", "officer")


def find_profile(territory_id: int) -> Profile | None:
    return fast_select.get_by_unique_field(Profile, "territory", territory_id)


def get_legal_notice(place: Territory | None) -> dict[str, str]:
    """Return LEGAL_FIELDS for a hosted territory or else for the site. `host` is the site's publisher, if another."""
    profile = find_profile(place.pk) if place and not place.is_open else None
    site = {name: str(settings.BOUCLE[name.upper()]) for name in LEGAL_FIELDS}
    own = {name: value for name in LEGAL_FIELDS if (value := getattr(profile, name, ""))}
    return site | own | {"host": site["publisher"] if "publisher" in own else ""}


def map_sms_senders() -> dict[int, str]:
    return dict(Profile.objects.exclude(sms_sender="").values_list("territory", "sms_sender"))


def list_names(place: Territory) -> list[str]:
    """Return a territory's name, then those that it had before."""
    profile = find_profile(place.pk)
    return [place.name, *(profile.former_names if profile else ())]
