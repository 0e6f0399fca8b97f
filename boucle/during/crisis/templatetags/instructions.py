"""Template filters that keep a situation's standing instructions from contradicting its orders and alerts."""

from collections.abc import Iterable, Sequence

from django import template
from django.utils.html import format_html

from boucle.during.crisis.alerts import banner, display, initial_data, public_orders
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.instructions import responses
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation

register = template.Library()
register.simple_tag(banner.list_returns)


@register.filter
def is_superseded_by(situation: Situation, alerts: Iterable[banner.Announcement]) -> bool:
    """Return whether one of the situation's orders or alerts was given after its texts were last reviewed."""
    given = [each.given_at for each in alerts if each.room_id == situation.pk]
    return any(situation.reviewed_at is None or situation.reviewed_at <= at for at in given)


@register.simple_tag(takes_context=True)
def list_standing(context: template.Context, situation: Situation, lines: Sequence[str] | str) -> list[str]:
    """Return the `lines` of a situation that still hold.

    "Evacuate only when told to" goes while an order to leave is shown. What was written for the danger does not come
    back once its order is lifted, until a coordinator saves it again.
    """
    alerts = context["alerts_now"]
    kept = list(filter(None, [lines] if isinstance(lines, str) else lines))
    if situation.nature not in PUBLIC_NATURES:
        return kept
    if is_superseded_by(situation, alerts) or _was_written_before_return(situation):
        return []
    if any(each.is_evacuation for each in alerts):
        kept = [each for each in kept if not responses.says_to_await_order(each)]
    return kept


@register.filter
def has_order(alerts: Iterable[banner.Announcement]) -> bool:
    return any(isinstance(each, public_orders.LocalizedOrder) for each in alerts)


@register.filter
def yields_to(announcement: banner.Announcement, alerts: Iterable[banner.Announcement]) -> bool:
    """Return whether an order or an alert says to stay in, while part of its area may have to leave."""
    leaving = [each for each in alerts if each.is_evacuation]
    if announcement.is_evacuation or not leaving:
        return False
    if isinstance(announcement, display.LocalizedAlert):
        return announcement.says_to_stay and not announcement.exceptions
    orders = [order for each in leaving if isinstance(each, public_orders.LocalizedOrder) for order in each.orders]
    return any(own.overlaps(order) for own in announcement.orders for order in orders)


@register.filter
def evacuated_streets(announcement: banner.Announcement, alerts: Iterable[banner.Announcement]) -> list[str]:
    """Return the parts of an order's streets that must leave. Nothing if a drawing does, as it has no such name."""
    if not isinstance(announcement, public_orders.LocalizedOrder):
        return []
    orders = [each for each in alerts if isinstance(each, public_orders.LocalizedOrder) and each.is_evacuation]
    leaving = [order.area for each in orders for order in each.orders]
    own = announcement.orders[0].area
    if any(area.is_drawn and area.overlaps(own) for area in leaving):
        return []
    return [each.label for area in leaving for each in area.stretches if own.touches(each)]


@register.filter
def hazard_label(code: str) -> str:
    return phrases.get_event_label(code, initial_data.get_preset_language())


@register.filter
def street_list(names: Sequence[str]) -> str:
    return public_orders.summarize_names(names, display.MAX_LISTED_STREETS)


def _was_written_before_return(situation: Situation) -> bool:
    """Return whether the situation's orders have all ended, the last one since its texts were reviewed."""
    zones = [each.zone for each in banner.list_orders(situation.territory)]
    ends = [each.ended_at for each in zones if each.room_id == situation.pk]
    if not ends or None in ends:
        return False
    return situation.reviewed_at is None or situation.reviewed_at <= max(filter(None, ends))


@register.simple_tag
def alert_words(text: display.AlertText, words: str) -> str:
    """Mark the words of an alert that are not in its text's language."""
    return format_html('<span lang="{}">{}</span>', text.kept_language, words) if words in text.kept else words
