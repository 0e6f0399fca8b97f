"""Template tags that add the outbox to a page, and save a page on the device."""

from django import template
from django.template import Context
from django.template.loader import render_to_string
from django.utils.html import format_html

from boucle.foundation.offline import queries

register = template.Library()


@register.simple_tag(takes_context=True)
def outbox(context: Context, is_anonymous: bool = False) -> str:
    """Render the status banner and its scripts, once per page.

    A member's queued forms are sent only while that member is signed in. With `is_anonymous`, forms are sent whoever is
    signed in. Pages that take requests for help must set it.
    """
    page_state = context.render_context.dicts[0]
    if "outbox" in page_state:
        return ""
    page_state["outbox"] = "rendered"
    user = context.get("user")
    values = {}
    if not is_anonymous and user is not None and user.is_authenticated:
        values = {
            "user_id": user.pk,
            "fingerprint": queries.compute_user_fingerprint(user),
            "key": queries.derive_encryption_key(user),
        }
    return render_to_string("offline/status.html", values)


@register.simple_tag
def save_offline(*urls: str) -> str:
    """Have the service worker save this page, and fetch and save those at `urls`."""
    return format_html('<meta name="offline" content="{}">', " ".join(filter(None, urls)))


@register.simple_tag
def save_others_offline(*urls: str) -> str:
    """Have the service worker save the pages at `urls`, but not this one, which may name people."""
    return format_html('<meta name="offline-others" content="{}">', " ".join(urls))
