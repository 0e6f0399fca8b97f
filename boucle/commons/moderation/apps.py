from django.apps import AppConfig


class ModerationConfig(AppConfig):
    name = "boucle.commons.moderation"
    label = "moderation"

    def ready(self) -> None:
        from boucle.commons.moderation import jobs
        from boucle.commons.moderation.actions import close, situation_review
        from boucle.commons.moderation.queries import situation_facts
        from boucle.foundation.lifecycle import registry

        registry.register_facts("moderation", situation_facts.list_situation_facts)
        registry.register_periodic(registry.PeriodicTask("escalation", 60, jobs.run_escalation))
        registry.register_periodic(registry.PeriodicTask("reviews", 3600, jobs.run_reviews, is_irreversible=True))
        registry.register_periodic(registry.PeriodicTask("situations_closing", 5, close.resume_closings_and_reopenings))
        registry.register_periodic(
            registry.PeriodicTask("situations_due", 3600, situation_review.send_end_review_reminders)
        )
