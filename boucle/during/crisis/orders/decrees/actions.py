"""Issue a municipal order."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import DecreeKind, EntryKind
from boucle.during.crisis.log import queries as log_queries
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Decree, Room, Zone
from boucle.during.crisis.orders.decrees import wording
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError


@dataclass(frozen=True)
class DecreeDraft:
    form_key: UUID
    kind: DecreeKind
    commune: str
    subject: str
    reason: str
    text: str
    signatory: str
    reference: str = ""  # "": the year, the crisis's number and the order's
    ends_at: datetime | None = None
    repeals: Decree | None = None
    zone: Zone | None = None


@transaction.atomic
def issue_decree(*, room: Room, user: User, role: str, draft: DecreeDraft) -> Decree:
    """Number an order and log it as a decision, which stays open until staff settle it or the order is lifted.

    An order may be issued or lifted after the crisis is closed.
    """
    rules.check_publish(room, user)
    room = actions.lock_room(room)
    uid = form_keys.derive(draft.form_key, room.pk)
    if existing := form_keys.find_replay(Decree, uid, "uid", room=room):
        return existing
    if draft.repeals is not None and draft.repeals.repealed_by.exists():
        raise NotAllowedError(_("This order has already been lifted."))
    last = room.orders.first()
    now = clock.now()
    number = last.number + 1 if last else 1
    reference = draft.reference or f"{timezone.localtime(now).year}-C{room.pk}-{number}"
    if room.orders.filter(reference=reference).exists():
        raise NotAllowedError(_("Another order has this number."))
    decree = room.orders.create(
        uid=uid,
        number=number,
        reference=reference,
        title=wording.format_title(draft.kind, draft.repeals),
        issued_by=user,
        issued_at=now,
        **{
            name: getattr(draft, name)
            for name in ("kind", "commune", "subject", "text", "signatory", "ends_at", "repeals", "zone")
        },
    )
    _log_decree(decree, user, role, draft.reason)
    return decree


@site_language()
def _log_decree(decree: Decree, user: User, role: str, reason: str) -> None:
    text = _("Order no. %(reference)s issued for signature. %(kind)s: %(subject)s.")
    text %= {"reference": decree.reference, "kind": decree.get_kind_display(), "subject": decree.subject.rstrip(".")}
    if decree.ends_at:
        text += " " + _("Ends on %(when)s.") % {"when": formatting.format_datetime(decree.ends_at)}
    settled = None
    if decree.repeals is not None:
        text += " " + _("It lifts order no. %(reference)s.") % {"reference": decree.repeals.reference}
        settled = log_queries.select_open_entries(decree.room).filter(uid=decree.repeals.uid).first()
    draft = entries.EntryDraft(
        text,
        uid=decree.uid,
        kind=EntryKind.DECISION,
        sender=wording.format_authority(decree.room.situation.territory),
        reason=reason,
        settles=settled,
        is_follow_up=True,
    )
    entries.create_entry(room=decree.room, draft=draft, user=user, role=role)
