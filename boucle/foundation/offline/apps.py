"""App configuration."""

from django.apps import AppConfig


class OfflineConfig(AppConfig):
    name = "boucle.foundation.offline"
    label = "offline"
