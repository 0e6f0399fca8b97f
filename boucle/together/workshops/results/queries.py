"""Look up and list workshops."""

from django.db.models import QuerySet

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory
from boucle.together.workshops.models import Workshop


def _select_workshops() -> QuerySet[Workshop]:
    return Workshop.objects.select_related(
        "contribution__territory", "contribution__situation", "contribution__theme", "facilitator"
    )


def find_workshop(reference: str) -> Workshop | None:
    return _select_workshops().filter(contribution__reference=reference).first()


def list_public(territory: Territory) -> QuerySet[Workshop]:
    return (
        _select_workshops()
        .filter(contribution__state=State.PUBLISHED, contribution__territory__outward__outside=territory)
        .order_by("ended_at", "-opened_at", "-pk")
    )
