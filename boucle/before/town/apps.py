from django.apps import AppConfig
from django.db.models.signals import post_migrate, post_save

REMINDER_INTERVAL_SECONDS = 6 * 60 * 60


class TownConfig(AppConfig):
    name = "boucle.before.town"
    label = "town"

    def ready(self) -> None:
        from boucle.before.town.checks import actions as checks_actions
        from boucle.foundation.lifecycle import registry

        reminders = registry.PeriodicTask("yearly checks", REMINDER_INTERVAL_SECONDS, checks_actions.send_reminders)
        registry.register_periodic(reminders)
        self._link_accounts()
        self._share_instructions()

    def _share_instructions(self) -> None:
        from boucle.before.town import events
        from boucle.before.town.risks import actions, advice, queries
        from boucle.foundation.core import stock_phrases
        from boucle.foundation.situations import registry

        stock_phrases.register(step for each in (advice.GENERAL, *advice.ADVICE.values()) for step in each.steps)
        events.entries_changed.connect(actions.share_instructions)
        registry.INSTRUCTION_FINDERS.append(queries.list_crisis_instructions)

    def _link_accounts(self) -> None:
        from boucle.before.town import events
        from boucle.before.town.records.actions import accounts
        from boucle.foundation.accounts.events import phone_changed

        events.entries_changed.connect(accounts.follow_entries)
        events.phone_replaced.connect(accounts.follow_contact_phone)
        phone_changed.connect(accounts.follow_account_phone)
        post_save.connect(accounts.follow_scope, sender="accounts.Scope")
        post_save.connect(accounts.follow_user, sender="accounts.User")
        post_migrate.connect(accounts.finish_upgrade, sender=self)
