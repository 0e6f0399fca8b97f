"""App configuration; registers backups, SQLite statistics, server heartbeats, the time zone and error counting."""

from django.apps import AppConfig

HOUR_SECONDS = 3600


class ServerConfig(AppConfig):
    name = "boucle.foundation.server"
    label = "running"

    def ready(self) -> None:
        from django.core.signals import got_request_exception

        from boucle.foundation.core import counters
        from boucle.foundation.documents.registry import logo_getters
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.open_items import actions as open_items_actions
        from boucle.foundation.server import events
        from boucle.foundation.server.actions import failures, servers, settings, statistics
        from boucle.foundation.server.backups import monitor, retention
        from boucle.foundation.server.queries import stored_settings
        from boucle.foundation.territories.events import territory_opened

        registry.register_periodic(
            registry.PeriodicTask("copies", retention.CHECK_INTERVAL_SECONDS, monitor.check_backups)
        )
        registry.register_periodic(
            registry.PeriodicTask("journal", monitor.JOURNAL_SECONDS, monitor.start_journal_if_due)
        )
        registry.register_periodic(registry.PeriodicTask("statistics", HOUR_SECONDS, statistics.refresh_statistics))
        registry.register_periodic(registry.PeriodicTask("growing tables", 20, statistics.follow_growth))
        registry.register_periodic(
            registry.PeriodicTask("servers", servers.POLL_SECONDS, servers.sync_with_other_servers)
        )
        events.replacing.connect(open_items_actions.drop)  # the restore ends by rebuilding the open items
        logo_getters[:] = [stored_settings.load_logo]
        territory_opened.connect(settings.save_local_defaults, dispatch_uid="local_defaults")
        counters.register(failures.FAILURES_COUNTER, failures.save_failure_counts)
        got_request_exception.connect(failures.record_failure, dispatch_uid="failures")
