"""Show a section's staff text with its images."""

from django import template
from django.utils.safestring import SafeString, mark_safe

from boucle.before.plans.attachments import pictures
from boucle.foundation.documents import engine

register = template.Library()


@register.filter
def markdown_with_pictures(text: str, plan_id: int) -> SafeString:
    photos = pictures.load_photos(plan_id, text).items()
    return mark_safe(
        engine.render_markdown(text, {name: engine.Image(it.url, it.width, it.height) for name, it in photos})
    )
