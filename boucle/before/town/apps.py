from django.apps import AppConfig

REMINDER_INTERVAL_SECONDS = 6 * 60 * 60


class TownConfig(AppConfig):
    name = "boucle.before.town"
    label = "town"

    def ready(self) -> None:
        from boucle.before.town.checks import actions as checks_actions
        from boucle.before.town.review import actions as review_actions
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.territories.events import addresses_loaded

        reminders = registry.PeriodicTask("yearly checks", REMINDER_INTERVAL_SECONDS, checks_actions.send_reminders)
        registry.register_periodic(reminders)
        addresses_loaded.connect(review_actions.locate_places)
