"""Keep actors' keywords in step with their texts."""

from collections.abc import Sequence
from typing import Any

from django.db import transaction

from boucle.foundation.actors import engine
from boucle.foundation.actors.enums import Side
from boucle.foundation.actors.models import Actor, Keyword


@transaction.atomic(savepoint=False)
def index_actor(actor: Actor) -> None:
    wanted = {(side, key) for side in Side.values for key in engine.extract_keywords(getattr(actor, side))}
    stored = {(side, key): pk for pk, side, key in actor.keywords.values_list("pk", "side", "key")}
    Keyword.objects.filter(pk__in=[stored[each] for each in stored.keys() - wanted]).delete()
    rows = [Keyword(actor=actor, side=side, key=key) for side, key in sorted(wanted - stored.keys())]
    Keyword.objects.bulk_create(rows, ignore_conflicts=True)


def index_transition(transition_id: int) -> None:
    for actor in Actor.objects.filter(contribution__transitions=transition_id):
        index_actor(actor)


def index_masked(*, ids: Sequence[int], **kwargs: Any) -> None:
    for actor in Actor.objects.filter(pk__in=ids):
        index_actor(actor)
