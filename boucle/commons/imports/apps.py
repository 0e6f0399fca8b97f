from django.apps import AppConfig


class ImportsConfig(AppConfig):
    name = "boucle.commons.imports"
    label = "imports"
