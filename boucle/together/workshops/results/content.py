"""Lifecycle hooks for workshops: content, field labels and open data columns."""

from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("held_at", _("workshop date, UTC"), attrgetter("workshop.held_at")),
    Column("ended_at", _("over, UTC"), attrgetter("workshop.ended_at")),
)
LABELS = {
    "title": _("Title"),
    "text": _("Subject"),
    "territory": _("Territory"),
    "theme": _("Theme"),
    "language": _("Language"),
}


def get_content(contribution: Contribution) -> dict[str, Any]:
    """Return the workshop's own fields to store in revisions. There are none, beyond the common title and text."""
    return {}
