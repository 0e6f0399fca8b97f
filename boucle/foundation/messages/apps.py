"""App configuration; registers notification jobs and periodic sending."""

from django.apps import AppConfig

SENDER_THREADS = 3  # so that one slow delivery does not block the others


class MessagesConfig(AppConfig):
    name = "boucle.foundation.messages"
    label = "outgoing"  # django.contrib already uses "messages"

    def ready(self) -> None:
        from boucle.foundation.accounts.events import factor_reset, invitation_closed
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.messages import jobs, queries
        from boucle.foundation.messages.actions import account_emails, enqueue, reminders, sms
        from boucle.foundation.messages.actions.task_emails import notify_task_ended, notify_task_owner
        from boucle.foundation.sms.events import attention_needed
        from boucle.foundation.tasks import events

        registry.register_job(registry.Job("tell_author", jobs.notify_author, frozenset(jobs.DECISION_TEMPLATES)))
        events.task_assigned.connect(notify_task_owner)
        events.task_ended.connect(notify_task_ended)
        invitation_closed.connect(enqueue.cancel_invitation_email)
        factor_reset.connect(account_emails.notify_factor_reset)
        attention_needed.connect(sms.notify_gateway_problem)
        emails = registry.PeriodicTask(
            "letters", 3, jobs.send_all_due, threads=SENDER_THREADS, next_in=queries.seconds_until_next
        )
        registry.register_periodic(emails)
        registry.register_periodic(registry.PeriodicTask("digests", 60, jobs.send_digests))
        registry.register_periodic(registry.PeriodicTask("late_tasks", 3600, reminders.remind_overdue_tasks))
