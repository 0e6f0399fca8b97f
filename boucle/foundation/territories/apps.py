from django.apps import AppConfig
from django.db.models.signals import post_migrate


class TerritoriesConfig(AppConfig):
    name = "boucle.foundation.territories"
    label = "territories"

    def ready(self) -> None:
        from boucle.foundation.territories.addresses import refresh

        post_migrate.connect(refresh.finish_upgrade, sender=self)
