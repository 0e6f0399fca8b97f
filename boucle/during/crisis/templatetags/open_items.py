"""Template tags that show open items (anything awaiting staff action) in apps that cannot import `crisis`."""

from typing import Any

from django import template

from boucle.during.crisis.open_items import ranking, worklist
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.workspace.views import open_items
from boucle.foundation.situations.models import Situation

register = template.Library()
register.inclusion_tag("crisis/open_items/inbox.html", name="inbox")(open_items.load_inbox)
register.inclusion_tag("crisis/open_items/real_crisis.html", name="real_crisis_warning")(
    open_items.build_real_crisis_warning
)
register.filter(ranking.rank_items)
register.filter(readings.name_people)
register.simple_tag(open_items.list_first_rows)


@register.inclusion_tag("crisis/open_items/tabs.html")
def task_tabs(situation: Situation) -> dict[str, Any]:
    counts = worklist.count_crisis_tabs(situation)
    return {"work_tabs": open_items.build_tabs(situation, counts, open_items.TASKS)}
