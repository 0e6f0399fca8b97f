"""Writes of initiatives; each takes keyword arguments and is atomic."""

from boucle.during.initiatives.actions.content import refresh_spans
from boucle.during.initiatives.actions.proposals import erase_initiative, purge_expired
from boucle.during.initiatives.actions.visitors import (
    approve_claim,
    create_claim,
    create_report,
    mark_report_handled,
    refuse_claim,
    relay_message,
)

__all__ = [
    "approve_claim",
    "create_claim",
    "create_report",
    "erase_initiative",
    "mark_report_handled",
    "purge_expired",
    "refresh_spans",
    "refuse_claim",
    "relay_message",
]
