from django.apps import AppConfig

MINUTE_SECONDS = 60
HOUR_SECONDS = 60 * 60


class RecoveryConfig(AppConfig):
    name = "boucle.after.recovery"
    label = "recovery"

    def ready(self) -> None:
        from boucle.after.recovery.actions import files, notices, survey
        from boucle.after.recovery.models import Door
        from boucle.after.recovery.queries import open_items, recoveries
        from boucle.after.recovery.queries.files import match_followed_cases
        from boucle.during.cases import events, registry
        from boucle.during.crisis.team.queries import SURVEY_FINDERS
        from boucle.foundation.lifecycle.models import Contact
        from boucle.foundation.lifecycle.registry import PeriodicTask, register_periodic
        from boucle.foundation.open_items.registry import PROVIDERS
        from boucle.foundation.territories.events import addresses_read

        events.reported.connect(files.follow_case)
        addresses_read.connect(files.follow_addresses, sender=Contact)
        addresses_read.connect(survey.follow_addresses, sender=Door)
        registry.STILL_FOLLOWED.append(match_followed_cases)
        PROVIDERS.append(open_items.list_kinds)
        SURVEY_FINDERS.append(recoveries.find_survey)
        register_periodic(PeriodicTask("notices to victims", MINUTE_SECONDS, notices.send_due))
        register_periodic(PeriodicTask("SMS sent to victims", HOUR_SECONDS, notices.settle_sms))
        register_periodic(PeriodicTask("recovery deadlines", HOUR_SECONDS, notices.remind_of_deadlines))
