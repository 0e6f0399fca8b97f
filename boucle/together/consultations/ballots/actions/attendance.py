"""Record who took part in a round, so that the others can be reminded.

In an anonymous consultation, only counts are kept once the round closes.
"""

from collections import Counter
from datetime import date

from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.models import Attendance, Panellist, Round, Turnout


def record_attendance(round_: Round, code: str, *, is_again: bool = False) -> None:
    """Record that the panellist who owns the access code took part in the round. Call this inside a transaction.

    Raise NotAllowedError in two cases:

    - The round has closed meanwhile. A record added after the close would never be anonymized.
    - The panellist is already recorded, so must have answered with another code. Pass `is_again` to allow this, as when
      a ballot is resubmitted.
    """
    validators.require_open_round(Round.objects.select_for_update(no_key=True).get(pk=round_.pk))
    panellist = queries.find_panellist_by_code(code)
    if panellist is not None and panellist.consultation_id == round_.consultation_id:
        if not Attendance.objects.filter(panellist=panellist, round=round_).exists():
            Attendance.objects.create(panellist=panellist, round=round_)  # no race: the round is locked
        elif not is_again:
            raise NotAllowedError(
                _("You submitted this round using another link: open that link to change your answers.")
            )
        _mark_has_answered(panellist)


def _mark_has_answered(panellist: Panellist) -> None:
    if not panellist.has_said:
        panellist.has_said = True
        panellist.save(update_fields=["has_said"])


def get_privacy_safe_date(panellist: Panellist) -> date:
    """Return the date to record for a panellist's action, which is normally today.

    An anonymous consultation records the invitation date instead. Today's date would reveal the round in which the
    person acted.
    """
    today = clock.today()
    return (panellist.invited_on or today) if panellist.consultation.is_anonymous else today


def anonymize_attendance(round_: Round) -> None:
    """Replace an anonymous round's attendance rows with counts per group, and delete its reminder emails.

    It runs in the transaction that closes the round.
    """
    consultation = round_.consultation
    if not consultation.is_anonymous:
        return
    attendee_groups = list(round_.attendances.values_list("panellist__group", flat=True))
    sizes = Counter(consultation.panel.values_list("group", flat=True))
    counts = Counter(group if sizes[group] >= consultation.minimum_cell else None for group in attendee_groups)
    Turnout.objects.bulk_create(Turnout(round=round_, group_id=group, sent=count) for group, count in counts.items())
    round_.attendances.all().delete()
    consultation.panel.update(reminded_on=None)
    messages_actions.delete_emails(
        template=Template.PANEL_REMINDER, contacts=Contact.objects.filter(panellist__consultation=consultation)
    )
