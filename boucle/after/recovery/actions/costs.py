"""Record the commune's costs and their receipts."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils import timezone

from boucle.after.recovery import rules
from boucle.after.recovery.enums import CostKind
from boucle.after.recovery.models import Cost, Receipt, Recovery
from boucle.during.crisis.enums import DecreeKind
from boucle.during.crisis.models import Decree
from boucle.foundation.accounts.models import User
from boucle.foundation.core import ids
from boucle.foundation.core.attachments import Attachment


@transaction.atomic
def save_cost(*, recovery: Recovery, user: User, key: UUID, receipts: Sequence[Attachment] = (), **values: Any) -> Cost:
    rules.check_operate(recovery, user)
    cost, _is_new = recovery.costs.update_or_create(form_key=key, defaults=values)
    stored = {bytes(each) for each in cost.receipts.values_list("content", flat=True)}
    Receipt.objects.bulk_create(Receipt(cost=cost, **vars(each)) for each in receipts if each.content not in stored)
    return cost


def delete_cost(*, cost: Cost, user: User) -> None:
    rules.check_operate(cost.recovery, user)
    cost.delete()


def follow_decree(*, instance: Decree, created: bool, **kwargs: Any) -> None:
    """Add a requisition that is issued after the recovery has started. This receives `post_save`."""
    for recovery in Recovery.objects.filter(situation=instance.room_id) if created else ():
        add_requisitions(recovery=recovery, pk=instance.pk)


def add_requisitions(*, recovery: Recovery, **lookup: Any) -> None:
    """List the requisitions that the commune's mayor ordered, for staff to price."""
    decrees = Decree.objects.filter(room=recovery.situation_id, kind=DecreeKind.REQUISITION, **lookup)
    if recovery.situation.territory_id != recovery.territory_id:
        decrees = decrees.filter(commune=recovery.territory.name)
    for decree in decrees:
        day = timezone.localdate(decree.issued_at)
        recovery.costs.create(kind=CostKind.REQUISITION, title=decree.subject, on=day, form_key=ids.uuid7())
