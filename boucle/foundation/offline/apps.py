"""App configuration; registers the purge of receipts."""

from django.apps import AppConfig

DAY_SECONDS = 24 * 3600


class OfflineConfig(AppConfig):
    name = "boucle.foundation.offline"
    label = "offline"

    def ready(self) -> None:
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.offline import actions

        registry.register_periodic(
            registry.PeriodicTask("outbox receipts", DAY_SECONDS, actions.purge_receipts, is_irreversible=True)
        )
