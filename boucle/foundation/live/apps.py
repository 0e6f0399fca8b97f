"""App configuration."""

from django.apps import AppConfig


class LiveConfig(AppConfig):
    name = "boucle.foundation.live"
    label = "live"
