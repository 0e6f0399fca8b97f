"""Lucide's icons, inlined so that they need no request and work in saved pages."""

import re
from functools import cache
from importlib import resources
from io import BytesIO
from zipfile import ZipFile

from django.utils.safestring import SafeString, mark_safe

# The French names stored in `Theme.icon`.
THEME_ICONS = {
    "chaleur": "heater",
    "recharge": "battery-charging",
    "repas": "soup",
    "soins": "heart-pulse",
    "eau": "droplet",
    "enfants": "baby",
    "trajets": "bike",
    "liens": "messages-square",
    "fraicheur": "snowflake",
    "logement": "bed",
    "ecole": "book-open",
    "culture": "music",
    "entreprise": "store",
    "papiers": "file-text",
    "animaux": "paw-print",
    "courses": "shopping-basket",
    "information": "info",
    "danger": "triangle-alert",
    "imprimer": "printer",
    "carte": "map",
    "liste": "list",
}


@cache
def render_icon(name: str) -> SafeString:
    """Render the icon that has this name at lucide.dev. Raise KeyError if none has."""
    drawing = _open_archive().read(f"{name}.svg").decode()
    shapes = " ".join("".join(re.findall(r"<(?!/|svg)[^>]+>", drawing)).split()).replace(" />", "/>")
    return mark_safe(f'<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">{shapes}</svg>')


@cache
def _open_archive() -> ZipFile:
    """Its index is slow to read. It is kept in memory, because forked processes would share a file's position."""
    return ZipFile(BytesIO((resources.files("lucide") / "lucide.zip").read_bytes()))
