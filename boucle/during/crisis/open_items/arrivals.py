"""The latest emergencies from residents. Lists put the oldest first, so in a rush nobody would see these arrive."""

from typing import Any, NamedTuple

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from boucle.during.crisis.models import Message
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import fast_select
from boucle.foundation.lifecycle.models import Contribution

MAX_ARRIVALS = 5  # of each kind


class Arrival(NamedTuple):
    text: str
    place: str
    url: str


def list_reports(situation_id: int) -> list[Arrival]:
    return [
        Arrival(text, place, reverse("crisis:signal", args=[situation_id, signal]))
        for text, place, signal in _list_unread_messages(situation_id)
    ]


def list_requests(situation_id: int) -> list[Arrival]:
    return [
        Arrival(text or title, "", reverse("mutual_aid:dispatch", args=[reference]))
        for text, title, reference in _list_unread_needs(situation_id)
    ]


@fast_select.cache_values_sql
def _list_unread_messages(situation_id: int) -> QuerySet[Any, Any]:
    unread = Message.objects.filter(room=situation_id, is_urgent=True, is_unread=True)
    return unread.order_by("-received_at").values_list("text", "place", "signal")[:MAX_ARRIVALS]


@fast_select.cache_values_sql
def _list_unread_needs(situation_id: int) -> QuerySet[Any, Any]:
    # With a plain filter, SQLite would start from all the situation's contributions.
    is_own = Exists(Contribution.objects.filter(pk=OuterRef("pk"), situation=situation_id))
    urgent = select_open_needs().filter(is_own, urgent_since__isnull=False)
    unread = urgent.exclude(attention_at=None).order_by("-urgent_since")
    return unread.values_list("contribution__text", "contribution__title", "contribution__reference")[:MAX_ARRIVALS]
