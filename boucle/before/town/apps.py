from django.apps import AppConfig

REMINDER_INTERVAL_SECONDS = 6 * 60 * 60


class TownConfig(AppConfig):
    name = "boucle.before.town"
    label = "town"

    def ready(self) -> None:
        from boucle.before.town.checks import actions as checks_actions
        from boucle.foundation.lifecycle import registry

        reminders = registry.PeriodicTask("yearly checks", REMINDER_INTERVAL_SECONDS, checks_actions.send_reminders)
        registry.register_periodic(reminders)
