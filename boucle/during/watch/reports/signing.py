"""Somebody else than its writer signs a report: it gets its number, a line in the log, and leaves for its readers."""

from dataclasses import replace

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch import rules
from boucle.during.watch.alerts import approvers
from boucle.during.watch.log import lines
from boucle.during.watch.log.lines import LineDraft
from boucle.during.watch.models import SituationReport
from boucle.during.watch.reports import sections, writing
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotPossible


@transaction.atomic
def sign_report(
    *, report: SituationReport, user: User, version: int, role: str = "", override_reason: str = ""
) -> SituationReport:
    """`version`: of the page that was read. Signed twice, it is signed once.

    Raises NotPossible when somebody wrote since, for its writer without an `override_reason`, and when it is empty."""
    rules.check_tell(report.room, user)
    there = SituationReport.objects.select_related("room__situation").get(pk=report.pk)
    if there.signed_by_id == user.pk:
        return there
    locked = writing.lock_draft(report, user)
    locked.override_reason = approvers.clean_reason(override_reason) if locked.written_by_id == user.pk else ""
    check_sign(locked, user)
    if locked.version != version:
        raise NotPossible(_("Somebody wrote in this report since you read it. Read it again, then sign."))
    room = locked.room
    room.last_report += 1
    room.save(update_fields=["last_report"])
    sentences = sections.read_sentences(locked)
    locked.sentences = sections.store_sentences(  # whoever signs has read them again
        {name: replace(each, is_taken=False) for name, each in sentences.items()}
    )
    locked.number = room.last_report
    locked.signed_by, locked.signed_at = user, clock.now()
    writing.save_draft(locked)
    approvers.cancel_requests(locked.uid)
    override = None
    if locked.override_reason:
        text = _("Situation report %(number)d is signed by its own writer.") % {"number": locked.number}
        override = approvers.log_override(room=room, user=user, role=role, text=text, reason=locked.override_reason)
    words = _("Situation report %(number)d is signed.") % {"number": locked.number}
    lines.write_line(room=room, draft=LineDraft(words, settles=override), user=user, role=role)
    return locked


def check_sign(report: SituationReport, user: User) -> None:
    """Raises NotPossible with the reason."""
    if not report.sentences:
        raise NotPossible(_("Nothing is written in this report yet: write a sentence first."))
    if report.written_by_id == user.pk and not report.override_reason:
        raise NotPossible(_("You wrote most of this report: somebody else signs it."))
