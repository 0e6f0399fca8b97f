"""Share a consultation with co-facilitators, and with coders (who label open answers by theme)."""

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.together.consultations import rules
from boucle.together.consultations.models import Coder, Consultation
from boucle.together.consultations.setup.actions.consultation import lock_consultation


@transaction.atomic
def add_coder(*, consultation: Consultation, user: User, email: str, is_facilitator: bool = False) -> Coder:
    """Invite a coder or a co-facilitator by email, creating their account if needed. Inviting them again has no effect.

    Raise NotAllowedError for an invalid address or a closed account.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    address = email.strip().lower()
    try:
        validate_email(address)
    except ValidationError as error:
        raise NotAllowedError(_("“%(email)s” is not an email address.") % {"email": truncate(address)}) from error
    member = User.objects.filter(email__iexact=address).first() or accounts_actions.create_member(email=address)
    if not member.is_active:
        raise NotAllowedError(_("This account is closed: give another address."))
    accounts_rules.check_can_own(member)
    row, _created = Coder.objects.get_or_create(consultation=locked, user=member)
    if is_facilitator:
        row.is_facilitator = True
        row.save(update_fields=["is_facilitator"])
    task = "facilitate" if is_facilitator else "coding"
    path = reverse(f"consultations:{task}", args=[locked.contribution.reference])
    messages_actions.notify(
        to=[member],
        key=f"{task}:{row.pk}",
        email=messages_actions.Email(
            template=Template.PANEL_INVITATION,
            context={**messages_actions.build_contribution_context(locked.contribution), "path": path, task: True},
            language=locked.contribution.language,
            is_key_personal=True,
        ),
    )
    return row


@transaction.atomic
def remove_coder(*, coder: Coder, user: User) -> None:
    rules.check_facilitate(coder.consultation, user)
    coder.delete()
