from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.db.models.signals import post_migrate, pre_migrate


class OpenItemsConfig(AppConfig):
    name = "boucle.foundation.open_items"
    label = "open_items"

    def ready(self) -> None:
        from boucle.foundation.open_items import actions, events

        connection_created.connect(actions.watch_connection)
        events.reading.connect(actions.settle_leftovers)
        pre_migrate.connect(actions.drop_before_migrations, sender=self)
        post_migrate.connect(actions.finish_upgrade, sender=self)
