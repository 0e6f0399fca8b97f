"""Serialize and save the fields that an offer adds to its contribution."""

from typing import Any

from boucle.during.exchange.models import Offer
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme

OFFER_FIELDS = ("moments", "means", "reach", "people", "languages")


def serialize_offer(contribution: Contribution) -> dict[str, Any]:
    offer = contribution.offer
    return {
        **{name: getattr(offer, name) for name in OFFER_FIELDS},
        "themes": sorted(offer.themes.values_list("slug", flat=True)) if offer.pk else [],
    }


def save_offer(contribution: Contribution, content: dict[str, Any]) -> None:
    offer = Offer.objects.filter(pk=contribution.pk).first() or Offer(contribution=contribution)
    for name in OFFER_FIELDS:
        if name in content:
            setattr(offer, name, content[name])
    offer.save(force_insert=offer._state.adding)
    if "themes" in content:
        offer.themes.set(Theme.objects.filter(slug__in=content["themes"]))
