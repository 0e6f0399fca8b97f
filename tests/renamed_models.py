"""Let a test run an old data migration on today's tables, although it looks up models by their former names."""

from functools import cache

from django.db.migrations.loader import MigrationLoader
from django.db.models import Model

from boucle.foundation.core import stored_labels

CURRENT_NAMES = {
    "library.Sheet": "library.Article",
    "outgoing.Letter": "outgoing.OutgoingEmail",
    "plans.Person": "town.Person",
    "plans.Reserve": "town.Reserve",
}


class FormerApps:
    """The part of Django's app registry that data migrations use."""

    def get_model(self, app_label: str, model_name: str = "") -> type[Model]:
        name = f"{app_label}.{model_name}".rstrip(".")
        return stored_labels.get_model(CURRENT_NAMES.get(name, name))


@cache
def load_apps_with_former_fields():
    """Return the models as they were before their fields were renamed. The columns are the same."""
    graph = MigrationLoader(None).graph
    later = {each for node in graph.nodes if "standard_field_names" in node[1] for each in graph.backwards_plan(node)}
    return graph.make_state([node for node in graph.nodes if node not in later]).apps
