"""App configuration; registers the upkeep of keywords."""

from django.apps import AppConfig


class ActorsConfig(AppConfig):
    name = "boucle.foundation.actors"
    label = "actors"

    def ready(self) -> None:
        from boucle.foundation.actors.actions import keywords
        from boucle.foundation.actors.models import Actor
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.personal_data.events import masked

        masked.connect(keywords.index_masked, sender=Actor)
        # No verb queues this job. Migrations do, because they cannot import the vocabulary.
        registry.register_job(registry.Job("actor keywords", keywords.index_transition, frozenset()))
