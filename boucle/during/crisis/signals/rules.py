"""Preconditions for changing a signal."""

from django.utils.translation import gettext as _

from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.queries import is_claimed
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting
from boucle.foundation.lifecycle.rules import NotAllowedError


def _format_claim(signal: Signal) -> str:
    assert signal.held_until is not None, "the database refuses a claim without an end"
    return _("%(name)s is checking this until %(time)s.") % {
        "name": get_claimant_name(signal),
        "time": formatting.format_time(signal.held_until),
    }


def get_claimant_name(signal: Signal) -> str:
    return (signal.holder.name if signal.holder else "") or _("A colleague")


def check_not_claimed_by_other(signal: Signal, user: User) -> None:
    if is_claimed(signal) and signal.holder_id != user.pk:
        raise NotAllowedError(
            _("%(held)s Take over from them first, if you know more.") % {"held": _format_claim(signal)}
        )


def check_not_merged(signal: Signal) -> None:
    if signal.merged_into_id is not None:
        raise NotAllowedError(_("This signal was merged with another: open that one."))
