"""The types of entries that a section may list: the town's records, and three that a plan owns."""

from collections.abc import Mapping

from django.utils.translation import gettext_lazy as _

from boucle.before.plans.models import Card, Message, Return
from boucle.before.town.enums import Content
from boucle.before.town.models import Entry
from boucle.before.town.records import types as town_types
from boucle.before.town.records.types import EntryType

FORMS_MODULE = "boucle.before.plans.entries.forms"

TYPES: tuple[EntryType, ...] = (
    *town_types.TYPES,
    EntryType(
        Content.CARDS,
        Card,
        f"{FORMS_MODULE}.CardForm",
        {
            "title": _("Title"),
            "role": _("Role"),
            "discipline": _("Discipline"),
            "trigger": _("Trigger condition"),
            "steps": _("Steps, one per line"),
        },
        ("role", "discipline", "trigger"),
        ("title", "role"),
        _("Add an action card"),
        _(
            "An action card lists one role’s actions in order, on one page. It must be usable on first reading, at "
            "three in the morning."
        ),
        is_public_by_default=False,
    ),
    EntryType(
        Content.MESSAGES,
        Message,
        f"{FORMS_MODULE}.MessageForm",
        {
            "title": _("Title"),
            "channel": _("Distribution channel"),
            "hazard": _("Hazard"),
            "language": _("Language"),
            "text": _("The message"),
        },
        ("channel", "hazard", "language"),
        ("title", "channel", "language"),
        _("Add a message"),
        _(
            "Prepare your alert messages here: danger, sender, area, instructions, information source. They are not "
            "sent from here: paste them into your alert tool."
        ),
        is_public_by_default=False,
    ),
    EntryType(
        Content.RETURN,
        Return,
        f"{FORMS_MODULE}.ReturnForm",
        {
            "title": _("Title"),
            "service": _("Service"),
            "delay": _("Deadline"),
            "detail": _("Instruction"),
        },
        ("service", "delay", "detail"),
        ("title",),
        _("Add a step"),
        _(
            "List the recovery steps and their deadlines: water testing, waste removal, home visits, insurance "
            "claims, return of equipment."
        ),
    ),
)
BY_CONTENT: Mapping[str, EntryType] = {entry_type.content.value: entry_type for entry_type in TYPES}
BY_MODEL: Mapping[type[Entry], EntryType] = {entry_type.model: entry_type for entry_type in TYPES}
# The field of `Section` that refers to each of the town's lists.
RELATIONS: Mapping[str, str] = {
    Content.RISKS: "risks",
    Content.STAKES: "stakes",
    Content.DIRECTORY: "persons",
    Content.MEANS: "means",
    Content.REFUGES: "refuges",
    Content.RESERVE: "reserves",
}
