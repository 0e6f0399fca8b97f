"""Say which plans list a record, and which running call-outs rely on it."""

from collections.abc import Iterator

from django.urls import reverse

from boucle.before.plans import queries
from boucle.before.plans.entries import types
from boucle.before.plans.models import Activation
from boucle.before.town.models import Entry, Held, Record
from boucle.before.town.registry import Use


def list_uses(entry: Entry) -> Iterator[Use]:
    if not isinstance(entry, Record):
        return
    sections = queries.list_sections().filter(
        pk__in=types.BY_MODEL[type(entry)].objects.filter(pk=entry.pk).values("section")
    )
    for section in sections.exclude(contribution__state__in=queries.REMOVED_STATES).order_by("pk"):
        yield Use(f"{section.plan} · {section}", reverse("plans:entries", args=[section.contribution.reference]))
    if isinstance(entry, Held) and entry.contact_id:
        for activation in Activation.objects.filter(ended_at=None, recipients__contact=entry.contact_id):
            yield Use(str(activation), reverse("plans:board", args=[activation.pk]))
