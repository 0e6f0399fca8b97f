from django.apps import AppConfig

SECONDS_PER_DAY = 24 * 60 * 60


class OpendataConfig(AppConfig):
    name = "boucle.commons.opendata"
    label = "opendata"

    def ready(self) -> None:
        from boucle.commons.opendata import jobs
        from boucle.commons.opendata.actions import follow, keys
        from boucle.foundation.lifecycle import registry

        registry.register_periodic(registry.PeriodicTask("imports", 1, jobs.process_imports))
        registry.register_periodic(registry.PeriodicTask("followed files", 60, follow.start_refresh_thread))
        registry.register_periodic(registry.PeriodicTask("unused file URLs", SECONDS_PER_DAY, follow.purge_unused))
        registry.register_periodic(registry.PeriodicTask("calls of keys", SECONDS_PER_DAY, keys.purge_old_calls))
