"""App configuration; loads each package's `data_inventory` module."""

from django.apps import AppConfig
from django.utils.module_loading import autodiscover_modules


class PersonalDataConfig(AppConfig):
    name = "boucle.foundation.personal_data"
    label = "personal_data"

    def ready(self) -> None:
        autodiscover_modules("data_inventory")
