"""Find the crisis room that receives a territory's feed items: the room of its latest open, real situation."""

from django.db.models import QuerySet

from boucle.during.crisis import actions
from boucle.during.crisis.models import Room
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


def list_open_situations() -> QuerySet[Situation]:
    return Situation.objects.running().public().order_by("-activated_at", "-id")


def get_or_create_current_room(territory: Territory) -> Room | None:
    situation = list_open_situations().filter(territory=territory).select_related("territory").first()
    return actions.get_or_create_room(situation) if situation else None
