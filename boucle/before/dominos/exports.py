"""Open data columns and field labels of challenges (objections to a number in an inventory)."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("inventory", _("inventory that holds the figure"), attrgetter("challenge.inventory_slug")),
    Column("service", _("code of the service"), attrgetter("challenge.service_code")),
    Column("figure", _("people, restart, autonomy, failure or refill"), attrgetter("challenge.figure")),
    Column("former", _("the value contested; minutes, people or a probability"), attrgetter("challenge.former")),
    Column("value", _("the value proposed, empty where the figure is only doubted"), attrgetter("challenge.value")),
    Column("source", _("where the value proposed comes from"), attrgetter("challenge.source")),
    Column("fate", _("waiting, kept or changed"), attrgetter("challenge.resolution")),
    Column("answer", _("why"), attrgetter("challenge.answer")),
)
LOOKUPS = {
    "inventory_slug": "SELECT i.slug FROM dominos_inventory i JOIN dominos_service s ON s.inventory_id = i.id"
    " WHERE s.id = k.service_id",
    "service_code": "SELECT s.code FROM dominos_service s WHERE s.id = k.service_id AND s.is_open",
}
LABELS = {
    "title": _("Title"),
    "text": _("Text"),
    "territory": _("Territory"),
    "theme": _("Theme"),
    "language": _("Language"),
    "inventory": _("Inventory"),
    "service": _("Service"),
    "supplier": _("Dependency"),
    "figure": pgettext_lazy("dominoes", "Figure"),
    "former": _("Value contested"),
    "value": _("Value proposed"),
    "source": _("Origin"),
}
