"""App configuration; registers the expiry of requests."""

from django.apps import AppConfig

HOUR_SECONDS = 60 * 60


class ActorsConfig(AppConfig):
    name = "boucle.foundation.actors"
    label = "actors"

    def ready(self) -> None:
        from boucle.foundation.actors.actions import retention
        from boucle.foundation.lifecycle import registry

        registry.register_periodic(
            registry.PeriodicTask(
                "questions between actors", HOUR_SECONDS, retention.expire_and_purge_requests, is_irreversible=True
            )
        )
