"""Let a test run an old data migration on today's tables, although it looks up models by their former names."""

from django.apps import apps
from django.db.models import Model

CURRENT_NAMES = {("library", "Sheet"): "Article", ("outgoing", "Letter"): "OutgoingEmail"}


class FormerApps:
    """The part of Django's app registry that data migrations use."""

    def get_model(self, app_label: str, model_name: str) -> type[Model]:
        return apps.get_model(app_label, CURRENT_NAMES.get((app_label, model_name), model_name))
