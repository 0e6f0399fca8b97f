"""App configuration; registers the daily purge of contacts."""

from django.apps import AppConfig

DAY_SECONDS = 24 * 60 * 60


class LifecycleConfig(AppConfig):
    name = "boucle.foundation.lifecycle"
    label = "lifecycle"

    def ready(self) -> None:
        from boucle.foundation.lifecycle import actions, registry

        registry.register_periodic(
            registry.PeriodicTask("contacts purge", DAY_SECONDS, actions.purge_contacts, is_irreversible=True)
        )
