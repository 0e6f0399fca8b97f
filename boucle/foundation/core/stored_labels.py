"""The name under which journals, archives and forms refer to a model. It survives the model's renaming."""

from typing import Any

from django.apps import apps

STORED_LABELS = {
    "plans.ListedEquipment": "plans.Section_means",
    "plans.ListedRole": "plans.Section_persons",
    "plans.ListedSite": "plans.Section_stakes",
    "recovery.VictimFile": "recovery.File",
    "town.Equipment": "town.Means",
    "town.Role": "town.Person",
    "town.Site": "town.Stake",
    "watch.Stay": "watch.Household",
}
CURRENT_LABELS = {stored: current for current, stored in STORED_LABELS.items()}


def get_label(model: Any) -> str:
    """`model` is a class or one of its rows."""
    label: str = model._meta.label
    return STORED_LABELS.get(label, label)


def get_name(model: Any) -> str:
    return get_label(model).partition(".")[2].lower()


def get_model(label: str) -> Any:
    return apps.get_model(CURRENT_LABELS.get(label, label))
