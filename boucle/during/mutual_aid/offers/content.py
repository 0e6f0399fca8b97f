"""Serialize the fields that an offer adds to its contribution."""

from typing import Any

from boucle.foundation.lifecycle.models import Contribution

OFFER_FIELDS = ("moments", "means", "reach", "people", "languages")


def serialize_offer(contribution: Contribution) -> dict[str, Any]:
    offer = contribution.offer
    return {
        **{name: getattr(offer, name) for name in OFFER_FIELDS},
        "themes": sorted(offer.themes.values_list("slug", flat=True)) if offer.pk else [],
    }
