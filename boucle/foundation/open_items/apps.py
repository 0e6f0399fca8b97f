from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.db.models.signals import post_migrate, pre_migrate


class OpenItemsConfig(AppConfig):
    name = "boucle.foundation.open_items"
    label = "open_items"

    def ready(self) -> None:
        from boucle.foundation.open_items import events
        from boucle.foundation.open_items.actions import commits, store, triggers

        connection_created.connect(commits.watch_connection)
        events.reading.connect(store.settle_leftovers)
        pre_migrate.connect(triggers.drop_before_migrations, sender=self)
        post_migrate.connect(store.finish_upgrade, sender=self)
