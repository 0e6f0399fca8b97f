"""Record that a phase is declared or lifted."""

from datetime import datetime
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import CoordinationPhase, EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, Room
from boucle.during.crisis.phases import queries
from boucle.during.crisis.teams.actions import evidence
from boucle.during.crisis.teams.engine import Act
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def record_phase(*, room: Room, user: User, phase: str, reason: str, at: datetime | None, form_key: UUID) -> LogEntry:
    """Log the authority's decision. It is accepted once the crisis is closed too, since a phase may be lifted later."""
    rules.check_operate(room, user)
    actions.lock_room(room)
    if replay := room.entries.filter(uid=form_key).first():
        return replay
    if phase not in queries.list_next(room):
        raise NotAllowedError(_("This is already recorded."))
    draft = entries.EntryDraft(
        _format_decision(phase),
        uid=form_key,
        happened_at=at,
        kind=EntryKind.NOTE if phase == CoordinationPhase.LIFTED else EntryKind.DECISION,  # a decision stays open
        settles=queries.select_changes(room).filter(kind=EntryKind.DECISION, settled_by=None).first(),
        sender=queries.find_authority(room, phase),
        reason=reason,
        phase=phase,
        is_follow_up=True,
    )
    entry = entries.create_entry(room=room, draft=draft, user=user)
    if phase != CoordinationPhase.LIFTED:
        evidence.add_task_evidence(situation_id=room.pk, act=Act.PHASE, text=entry.text.removesuffix("."))
    return entry


@site_language()
def _format_decision(phase: str) -> str:
    label = CoordinationPhase(phase).label
    return f"{label}." if phase == CoordinationPhase.LIFTED else _("%(phase)s declared.") % {"phase": label}
