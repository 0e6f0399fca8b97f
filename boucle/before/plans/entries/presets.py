"""Queries that give the crisis room the messages, shelters and resources listed in the plans."""

from dataclasses import dataclass
from itertools import chain
from typing import Any, TypeVar

from django.db.models import Case, Q, QuerySet, When

from boucle.before.plans.models import Means, Message, Plan, Refuge, Reserve
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory, Within

ACTIVE_STATES = (State.PROPOSED, State.RETURNED, State.PUBLISHED)
IS_PUBLIC = Q(is_open=True, section__contribution__state=State.PUBLISHED, section__plan__opened_at__isnull=False)
E = TypeVar("E", Refuge, Means, Reserve)


@dataclass(frozen=True)
class PresetMessage:
    title: str
    text: str
    language: str
    hazard: str  # a value of situations.Hazard; empty: any
    channel: Any  # lazy: "text message"


def list_preset_messages(territory: Territory) -> list[PresetMessage]:
    """Return the preset messages that a territory can use.

    First come the messages of the territory's own plans, then of those shared with it, drafts included. Then come
    the public messages of enclosing territories.
    """
    own = Q(section__plan__territory=territory) | Q(section__plan__in=territory.shared_plans.values("pk"))
    ancestors = Within.objects.filter(inside=territory, distance__gt=0).values("outside")
    is_foreign = Case(When(section__plan__territory=territory, then=0), default=1)
    messages = Message.objects.filter(section__contribution__state__in=ACTIVE_STATES).order_by(
        is_foreign, "section__plan", "section__position", "section", "position", "id"
    )
    published = messages.filter(IS_PUBLIC, section__plan__territory__in=ancestors).exclude(own)
    return [
        PresetMessage(
            title=message.title,
            text=message.text,
            language=message.language,
            hazard=message.hazard,
            channel=message.get_channel_display(),
        )
        for message in chain(messages.filter(own), published)
    ]


def select_usable_entries(model: type[E], territory: Territory) -> QuerySet[E]:
    """Select the plan entries that a territory may use in a crisis.

    These are all the entries of the plans that lie inside the territory or are shared with it, even unpublished ones.
    From the plans of a wider territory, only public entries are selected.
    """
    inside = Within.objects.filter(outside=territory).values("inside")
    own = Plan.objects.filter(Q(territory__in=inside) | Q(pk__in=territory.shared_plans.values("pk")))
    ancestors = Within.objects.filter(inside=territory, distance__gt=0).values("outside")
    is_usable = Q(section__plan__in=own) | (IS_PUBLIC & Q(section__plan__territory__in=ancestors))
    entries = model.objects.filter(is_usable, section__contribution__state__in=ACTIVE_STATES)
    # A DICRIM (the risk leaflet for residents) repeats the town's shelters, and may be less up to date than the plan.
    is_dicrim = Q(section__plan__in=Plan.objects.filter(regimes__code="dicrim").exclude(regimes__code="pcs"))
    operational = entries.exclude(is_dicrim).values("section__plan__territory")
    entries = entries.exclude(is_dicrim & Q(section__plan__territory__in=operational))
    return entries.order_by("section__plan", "section__position", "section", "position", "id")
