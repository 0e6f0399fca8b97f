from django.apps import AppConfig


class DangerConfig(AppConfig):
    name = "boucle.foundation.danger"
