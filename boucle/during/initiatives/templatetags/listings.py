"""Phrases of a list's rows. As included templates, they would take a tenth of the page's time."""

from typing import Any

from django import template
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from boucle.during.initiatives.queries.listing import NumberedRow
from boucle.foundation.core import formatting

register = template.Library()


@register.filter
def freshness(listing: NumberedRow) -> SafeString:
    age = {"when": formatting.format_age(listing.row.verified_at)}
    if listing.is_stale:
        return format_html('<span class="badge is-warning">{}</span>', _("To be checked, seen %(when)s") % age)
    return format_html('<span class="desk-only">{}</span>', _("Checked %(when)s") % age)


@register.simple_tag
def whereabouts(listing: NumberedRow, origin: Any) -> str:
    """Give the listing's address, and its distance from the search's origin if it has one."""
    if listing.row.distance_m is None:
        return listing.where
    return _("%(place)s, %(distance)s %(from_where)s") % {
        "place": listing.where,
        "distance": formatting.format_distance(listing.row.distance_m),
        "from_where": origin.after if origin else "",
    }
