from django.apps import AppConfig

SENDERS = 3  # letters on their way at once: one that a server is slow to take holds up no other


class MessagesConfig(AppConfig):
    name = "boucle.foundation.messages"
    label = "outgoing"  # django.contrib has a "messages" of its own

    def ready(self) -> None:
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.messages import actions, jobs, queries
        from boucle.foundation.messages.actions.given import notify_task_ended
        from boucle.foundation.tasks import events
        from boucle.foundation.tasks import registry as tasks

        registry.register_job(registry.Job("tell_author", jobs.tell_author, frozenset(jobs.TOLD)))
        tasks.register_telling("letters", actions.tell_owner)
        events.task_ended.connect(notify_task_ended)
        letters = registry.Periodic("letters", 3, jobs.send_all_due, threads=SENDERS, next_in=queries.seconds_to_next)
        registry.register_periodic(letters)
        registry.register_periodic(registry.Periodic("digests", 60, jobs.send_digests))
        registry.register_periodic(registry.Periodic("late_tasks", 3600, jobs.remind_late))
