"""Template tags that show open items (anything awaiting staff action) in apps that cannot import `crisis`."""

from typing import Any

from django import template

from boucle.during.crisis.open_items import ranking, worklist
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.open_items.queries import ItemGroup
from boucle.during.crisis.workspace.views import open_items
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.models import Situation

register = template.Library()


@register.inclusion_tag("crisis/open_items/inbox.html")
def inbox(user: User) -> dict[str, Any]:
    return open_items.load_inbox(user)


@register.filter
def rank_items(groups: list[ItemGroup]) -> list[ranking.RankedItem]:
    return ranking.rank_items(groups)


register.filter(readings.name_people)
register.simple_tag(open_items.list_first_rows)


@register.inclusion_tag("crisis/open_items/tabs.html")
def task_tabs(situation: Situation) -> dict[str, Any]:
    counts = worklist.count_crisis_tabs(situation)
    return {"work_tabs": open_items.build_tabs(situation, counts, open_items.TASKS)}


@register.inclusion_tag("crisis/open_items/real_crisis.html")
def real_crisis_warning(user: User) -> dict[str, Any]:
    return open_items.build_real_crisis_warning(user)
