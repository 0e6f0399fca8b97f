"""App configuration; registers the SMS workers."""

from django.apps import AppConfig


class SmsConfig(AppConfig):
    name = "boucle.foundation.sms"
    label = "sms"

    def ready(self) -> None:
        from boucle.foundation.lifecycle.registry import PeriodicTask, register_periodic
        from boucle.foundation.sms import jobs, queries
        from boucle.foundation.sms.actions import send

        register_periodic(
            PeriodicTask(
                "outgoing SMS", 3, send.send_due, threads=1, next_in=queries.seconds_until_next_send, is_urgent=True
            )
        )
        register_periodic(
            PeriodicTask("incoming SMS", 3, jobs.receive_messages, threads=1, next_in=lambda: jobs.POLL_SECONDS)
        )
        register_periodic(PeriodicTask("SMS problems", 5, jobs.expire_and_report_problems))
