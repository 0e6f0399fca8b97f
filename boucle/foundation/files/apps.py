from django.apps import AppConfig


class FilesConfig(AppConfig):
    name = "boucle.foundation.files"
    label = "files"
