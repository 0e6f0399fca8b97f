"""Add and delete a plan's attachments."""

from datetime import timedelta

from boucle.before.plans import rules
from boucle.before.plans.models import Attachment, Plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.personal_data.actions import columns

UNCONFIRMED_RETENTION = timedelta(days=1)


def add_attachment(*, plan: Plan | None, user: User, name: str, content: bytes) -> Attachment:
    """Store a file, unless the plan already has it. `plan` is None for a document that is about to be imported."""
    name = text.clean_line(name)[-120:]  # the end holds the extension
    if plan is not None:
        rules.check_manage(plan, user)
        if same := next((each for each in plan.attachments.filter(name=name) if bytes(each.content) == content), None):
            return same
    return Attachment.objects.create(plan=plan, name=name, content=content, created_at=clock.now(), created_by=user)


def delete_attachment(*, plan: Plan, user: User, number: int) -> None:
    rules.check_manage(plan, user)
    columns.delete(plan.attachments.filter(pk=number))


def purge_unconfirmed_uploads() -> int:
    return Attachment.objects.filter(plan=None, created_at__lt=clock.now() - UNCONFIRMED_RETENTION).delete()[0]
