"""Provide the plans' prepared messages to people who write to the public during a crisis."""

from dataclasses import dataclass
from itertools import chain
from typing import Any

from django.db.models import Q

from boucle.before.plans.models import Message
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory, Within

ACTIVE_STATES = (State.PROPOSED, State.RETURNED, State.PUBLISHED)
IS_PUBLIC = Q(is_open=True, section__contribution__state=State.PUBLISHED, section__plan__opened_at__isnull=False)


@dataclass(frozen=True)
class PresetMessage:
    title: str
    text: str
    language: str
    hazard: str  # a value of situations.Hazard; empty: any
    channel: Any  # lazy: "text message"


def list_preset_messages(territory: Territory) -> list[PresetMessage]:
    """Return the messages of the territory's own and shared plans, drafts included, then public ones of its
    ancestors."""
    own = Q(section__plan__territory=territory) | Q(section__plan__in=territory.shared_plans.values("pk"))
    ancestors = Within.objects.filter(inside=territory, distance__gt=0).values("outside")
    messages = Message.objects.filter(section__contribution__state__in=ACTIVE_STATES).order_by(
        "section__plan", "section__position", "section", "position", "id"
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
