"""App configuration; registers the dialer."""

from django.apps import AppConfig


class VoiceConfig(AppConfig):
    name = "boucle.foundation.voice"
    label = "voice"

    def ready(self) -> None:
        from boucle.foundation.lifecycle.registry import PeriodicTask, register_periodic
        from boucle.foundation.voice.actions.dialer import Dialer

        dialer = Dialer()
        register_periodic(
            PeriodicTask("automatic calls", 1, dialer.run, threads=1, next_in=dialer.count_seconds_to_wait)
        )
