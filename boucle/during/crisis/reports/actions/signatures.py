"""Sign a situation report: number it and record it in the log."""

from dataclasses import replace

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import rules
from boucle.during.crisis.alerts import approvers
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.reports import sections
from boucle.during.crisis.reports.actions import drafts
from boucle.during.crisis.teams.actions import evidence
from boucle.during.crisis.teams.engine import Act
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def sign_report(
    *, report: SituationReport, user: User, version: int, role: str = "", override_reason: str = ""
) -> SituationReport:
    """Sign the report. `version` is the `report.version` that the user read. Signing again is a no-op.

    Raises NotAllowedError if the report has changed since that version, if it is empty, or if the user is its main
    writer and gives no `override_reason`.
    """
    rules.check_publish(report.room, user)
    current = SituationReport.objects.select_related("room__situation").get(pk=report.pk)
    if current.signed_by_id == user.pk:
        return current
    locked = drafts.lock_draft(report, user)
    locked.override_reason = approvers.clean_reason(override_reason) if locked.written_by_id == user.pk else ""
    _check_sign(locked, user)
    if locked.version != version:
        raise NotAllowedError(_("This report has changed since you read it. Read it again, then sign."))
    drafts.recount(locked, user)  # the draft may be hours old
    room = locked.room
    room.last_report += 1
    room.save(update_fields=["last_report"])
    section_texts = sections.load_texts(locked)
    locked.sentences = drafts.serialize_marked_texts(  # signing counts as reviewing
        room, {name: replace(each, is_taken=False) for name, each in section_texts.items()}
    )
    locked.number = room.last_report
    locked.signed_by = user
    locked.signed_at = clock.now()
    drafts.save_draft(locked)
    approvers.cancel_approval_requests(locked.uid)
    override = None
    if locked.override_reason:
        text = _("Situation report %(number)d is signed by its own writer.") % {"number": locked.number}
        override = approvers.log_override(room=room, user=user, role=role, text=text, reason=locked.override_reason)
    log_text = _("Situation report %(number)d is signed.") % {"number": locked.number}
    entries.create_entry(
        room=room, draft=entries.build_internal_draft(log_text, settles=override), user=user, role=role
    )
    evidence.add_task_evidence(situation_id=room.pk, act=Act.REPORT, text=log_text)
    return locked


def _check_sign(report: SituationReport, user: User) -> None:
    if not report.sentences:
        raise NotAllowedError(_("This report is empty: fill in a section first."))
    if report.written_by_id == user.pk and not report.override_reason:
        raise NotAllowedError(_("You wrote most of this report: someone else must sign it."))
