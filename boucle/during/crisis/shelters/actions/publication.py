"""Update a shelter's fiche (its public page) when the shelter changes. An exercise's shelter has none."""

from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.during.crisis.models import Shelter
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters import queries
from boucle.during.initiatives.enums import InitiativeType, Side
from boucle.during.initiatives.models import Initiative
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import managed
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.actions import invalidate_pages
from boucle.foundation.situations.queries import list_themes_by_slug

THEMES = ("hebergement", "logement")  # the fiche gets the first of these themes that exists on the site


def sync_fiche(shelter: Shelter) -> None:
    if is_exercise(shelter.room):
        return
    with site_language():
        content = _build_content(shelter)
        note = _("Shelter closed") if shelter.closed_at else _("Do not go to this shelter")
    if shelter.closed_at is not None or queries.load_orders(shelter).is_under_order:
        if shelter.fiche is not None and shelter.fiche.is_public:
            lifecycle_actions.archive(contribution=shelter.fiche, by=lifecycle_rules.SYSTEM, note=note)
    elif shelter.fiche is None:
        shelter.fiche = managed.create_managed(kind="initiative", territory=shelter.territory, content=content)
        shelter.save(update_fields=["fiche"])
    else:
        managed.update_managed(contribution=shelter.fiche, content=content)
    invalidate_pages(shelter.room.situation)


def _build_content(shelter: Shelter) -> dict[str, Any]:
    known = {theme.slug for theme in list_themes_by_slug(THEMES)}
    title = _("Full shelter: %(name)s") if shelter.is_full else _("Open shelter: %(name)s")
    sentences = [
        _("This shelter is full. Go to another one if you can; otherwise come anyway, and we will find you a place.")
        if shelter.is_full
        else _("This emergency shelter receives people who cannot stay at home."),
        _("Capacity: %(count)d.") % {"count": shelter.capacity} if shelter.capacity else "",
        _("Bring your identity papers and your medicines if you can."),
    ]
    return {
        "title": fit(Contribution, "title", title % {"name": shelter.name}),
        "text": " ".join(filter(None, sentences)),
        "language": settings.LANGUAGE_CODE[:2],
        "theme": next((slug for slug in THEMES if slug in known), ""),
        "territory": shelter.territory.code,
        "address": shelter.address,
        "lat": shelter.lat,
        "lon": shelter.lon,
        "variety": InitiativeType.RESOURCE.value,
        "side": Side.NEED.value,
        "hours": "24/7",  # always open until staff close it, so that the “open now” filter finds it
        "access": shelter.access,
        "organisation": fit(Initiative, "organisation", shelter.territory.name),
        "public_phone": shelter.phone,
    }
