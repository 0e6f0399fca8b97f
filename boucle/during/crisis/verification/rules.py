"""Preconditions for claiming, confirming or denying a signal (a group of messages about one event)."""

from collections.abc import Collection

from django.utils.translation import gettext as _

from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.queries import DECIDED_LEVELS
from boucle.during.crisis.verification.queries import MIN_INDEPENDENT_SOURCES, map_messages_to_sources
from boucle.foundation.lifecycle.rules import NotAllowedError


def check_undecided(signal: Signal) -> None:
    if signal.verification_level in DECIDED_LEVELS:
        raise NotAllowedError(
            _("This signal is %(rung)s. If this is wrong, first reverse the decision and give the reason.")
            % {"rung": signal.get_verification_level_display()}
        )


def get_unverified_error() -> str:
    return _("Only what was checked becomes public: confirm or deny the signal first.")


def _format_missing_evidence(source_count: int, *, has_witness: bool) -> str:
    """Return a message that explains what evidence is missing to confirm a signal, or "" if there is enough."""
    if has_witness or source_count >= MIN_INDEPENDENT_SOURCES:
        return ""
    if source_count == 1:
        return _(
            "A second independent source is needed: tick a message from a different origin, or enter a first-hand "
            "source."
        )
    return _("Tick two messages from independent sources, or enter a first-hand source.")


def check_enough_evidence(signal: Signal, messages: Collection[int], *, has_witness: bool) -> None:
    """Raise NotAllowedError unless there are enough independent sources or a first-hand one (`has_witness`)."""
    missing = _format_missing_evidence(
        independence.count_sources(map_messages_to_sources(signal), messages), has_witness=has_witness
    )
    if missing:
        raise NotAllowedError(missing)
