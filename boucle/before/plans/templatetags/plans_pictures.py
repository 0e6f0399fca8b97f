"""Show a section's staff text with its images."""

from typing import Any

from django import template
from django.utils.safestring import SafeString, mark_safe

from boucle.before.plans.attachments import pictures
from boucle.before.plans.entries.queries import select_active_sections
from boucle.before.plans.models import Plan
from boucle.before.town.models import HazardZone, Refuge, Stake
from boucle.foundation.core.counts import exist_together
from boucle.foundation.documents import engine
from boucle.foundation.territories.models import Territory

register = template.Library()


@register.filter
def markdown_with_pictures(text: str, plan_id: int) -> SafeString:
    photos = pictures.load_photos(plan_id, text).items()
    return mark_safe(
        engine.render_markdown(text, {name: engine.Image(it.url, it.width, it.height) for name, it in photos})
    )


@register.inclusion_tag("plans/town_map.html")
def town_map(town: Territory) -> dict[str, Any]:
    """Show the map of the town's first plan that has a zone or a located place."""
    for plan in Plan.objects.filter(territory=town).order_by("pk"):
        sections = select_active_sections(plan)
        places = (model.objects.filter(section__in=sections, lat__isnull=False) for model in (Stake, Refuge))
        if any(exist_together([HazardZone.objects.filter(town=town), *places])):
            return {"plan": plan}
    return {}
