"""Look up a decision, its outcomes and the items that it covers."""

from django.db.models import QuerySet

from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Consultation, Decision, Item, Outcome


def list_decidable_items(consultation: Consultation) -> QuerySet[Item]:
    """Return the items that were asked. Open questions are left out, because their answers become separate items."""
    items = consultation.items.filter(asked__round__opened_at__isnull=False, is_withdrawn=False)
    return items.exclude(type=ItemType.OPEN).distinct().order_by("number")


def find_decision(consultation: Consultation) -> Decision | None:
    return Decision.objects.filter(consultation=consultation).first()


def list_outcomes(consultation: Consultation) -> list[Outcome]:
    outcomes = Outcome.objects.filter(decision__consultation=consultation).select_related("item")
    return list(outcomes.order_by("-is_kept", "item__number"))
