"""Erase contributions on their author's behalf, or only their words once the author's contact has expired."""

from django.db import transaction
from django.db.models import QuerySet

from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.actions.erase import erase
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.engine import MASK


def erase_authored(contacts: QuerySet[Contact]) -> None:
    for contribution in Contribution.objects.filter(pk__in=contacts.values("contribution"), erased_at=None):
        erase(contribution=contribution, by=rules.Principal(author_of=contribution.uid))


def select_orphans(contributions: QuerySet[Contribution]) -> QuerySet[Contribution]:
    return contributions.filter(contacts=None, erased_at=None).exclude(title=MASK, secret_hash="")


def blank_orphans(contributions: QuerySet[Contribution]) -> int:
    orphans = list(select_orphans(contributions))
    for contribution in orphans:
        blank_contribution(contribution)
    return len(orphans)


@transaction.atomic
def blank_contribution(contribution: Contribution) -> None:
    """Remove a private contribution's words, place and link. Unlike `erase`, keep the rows that statistics count."""
    columns.blank(registry.get_kind(contribution.kind).model._default_manager.filter(contribution=contribution))
    columns.blank(contribution.transitions.all())
    contribution.revisions.all().delete()
    contribution.contacts.all().delete()
    unset = dict.fromkeys(("lat", "lon", "tile", "author"))
    Contribution.objects.filter(pk=contribution.pk).update(title=MASK, text=MASK, address="", secret_hash="", **unset)
