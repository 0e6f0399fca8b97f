"""The statistics that all apps report about an event."""

from collections.abc import Sequence

from django.utils.translation import get_language

from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.queries import revision_cache


def get_event_facts(event: Situation | None) -> Sequence[Fact]:
    if event is None:
        return ()
    name = ("facts", event.pk, get_language())
    return revision_cache.get_or_compute(event.territory, name, lambda: tuple(registry.list_facts(event)))
