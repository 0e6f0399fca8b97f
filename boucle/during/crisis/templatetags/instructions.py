"""Template filter that tells whether a later alert supersedes a situation's public instructions."""

from collections.abc import Iterable

from django import template

from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.alerts.display import LocalizedAlert
from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.situations.models import Situation

register = template.Library()


@register.filter
def is_superseded_by(situation: Situation, alerts: Iterable[LocalizedAlert]) -> bool:
    """Return whether one of the situation's alerts was published after the situation's texts were last reviewed."""
    sent = [each.alert.sent_at for each in alerts if each.alert.room_id == situation.pk]
    return any(at and (situation.reviewed_at is None or situation.reviewed_at <= at) for at in sent)


@register.filter
def hazard_label(code: str) -> str:
    return phrases.get_event_label(code, initial_data.get_preset_language())
