"""App configuration; registers the purge of events."""

from django.apps import AppConfig

HOUR_SECONDS = 3600


class LiveConfig(AppConfig):
    name = "boucle.foundation.live"
    label = "live"

    def ready(self) -> None:
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.live import actions

        registry.register_periodic(
            registry.PeriodicTask("live events", HOUR_SECONDS, actions.purge_events, is_irreversible=True)
        )
