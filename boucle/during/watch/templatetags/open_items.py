"""Template tags that show open items. Apps that cannot import `watch` use them, for example on the staff home."""

from typing import Any

from django import template

from boucle.during.watch.enums import Urgency
from boucle.during.watch.open_items import views
from boucle.during.watch.open_items.queries import ItemGroup
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.models import Situation

register = template.Library()


@register.simple_tag
def load_open_items(user: User) -> dict[str, Any]:
    return views.load_summary(user)


@register.filter
def has_emergencies(groups: list[ItemGroup]) -> bool:
    return any(group.urgent_rows for group in groups)


@register.simple_tag
def list_rescue_task_ids(situation: Situation) -> set[int]:
    return set(situation.tasks.filter(signals__urgency=Urgency.HIGH).values_list("pk", flat=True))


@register.inclusion_tag("watch/open_items/real_crisis.html")
def real_crisis_warning(user: User) -> dict[str, Any]:
    return views.build_real_crisis_warning(user)
