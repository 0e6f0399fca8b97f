from django.apps import AppConfig

MINUTE_SECONDS = 60


class CasesConfig(AppConfig):
    name = "boucle.during.cases"
    label = "cases"

    def ready(self) -> None:
        from boucle.during.cases.actions import crises, erasure, sharing, status
        from boucle.foundation.lifecycle.registry import PeriodicTask, register_periodic
        from boucle.foundation.personal_data.events import erasure_replayed
        from boucle.foundation.territories.events import group_access_changed

        erasure_replayed.connect(erasure.restore_statuses)
        group_access_changed.connect(sharing.take_back)
        register_periodic(PeriodicTask("rounds of calls", MINUTE_SECONDS, status.expire_statuses))
        register_periodic(PeriodicTask("cases of several crises", MINUTE_SECONDS, crises.reconcile_crises))
