"""Preconditions for changing or verifying a signal."""

from collections.abc import Collection

from django.utils.translation import gettext as _

from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.queries import (
    DECIDED_LEVELS,
    MIN_INDEPENDENT_SOURCES,
    is_claimed,
    map_messages_to_sources,
)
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


def check_undecided(signal: Signal) -> None:
    if signal.verification_level in DECIDED_LEVELS:
        raise NotAllowedError(
            _("This signal is %(rung)s. If this is wrong, first reverse the decision and give the reason.")
            % {"rung": signal.get_verification_level_display()}
        )


def get_unverified_error() -> str:
    return _("Only what was checked becomes public: confirm or deny the signal first.")


def check_enough_evidence(signal: Signal, messages: Collection[int], *, has_witness: bool) -> None:
    """Raise NotAllowedError unless there are enough independent sources or a first-hand one (`has_witness`)."""
    source_count = independence.count_sources(map_messages_to_sources(signal), messages)
    if has_witness or source_count >= MIN_INDEPENDENT_SOURCES:
        return
    if source_count == 1:
        raise NotAllowedError(
            _(
                "A second independent source is needed: tick a message from a different origin, or enter a first-hand "
                "source."
            )
        )
    raise NotAllowedError(_("Tick two messages from independent sources, or enter a first-hand source."))
