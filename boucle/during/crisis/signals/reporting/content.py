"""Serialize the fields that a resident's report adds to its contribution. The photo is too large to be versioned."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contribution

LABELS = {"title": _("Title"), "text": _("Event"), "address": _("Where"), "topic": _("About")}


def get_content(contribution: Contribution) -> dict[str, Any]:
    return {"topic": contribution.observation.topic}
