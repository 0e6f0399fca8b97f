"""A report's own content fields. The photo is too large to be versioned."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.during.watch.models import Observation
from boucle.foundation.lifecycle.models import Contribution

LABELS = {"title": _("Title"), "text": _("What happens"), "address": _("Where"), "topic": _("About")}


def get_content(contribution: Contribution) -> dict[str, Any]:
    return {"topic": contribution.observation.topic}


def save_content(contribution: Contribution, content: dict[str, Any]) -> None:
    observation = Observation.objects.filter(pk=contribution.pk).first() or Observation(contribution=contribution)
    observation.topic = content.get("topic", observation.topic)
    observation.save(force_insert=observation._state.adding)
