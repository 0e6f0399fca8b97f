"""Permissions and rate limits of consultations."""

from boucle.together.consultations.rules.permissions import (
    can_code,
    can_facilitate,
    check_accepts_votes,
    check_can_name_groups,
    check_code,
    check_facilitate,
    check_not_stopped,
    check_rule_unlocked,
    check_running,
)
from boucle.together.consultations.rules.rate_limits import can_join, can_submit_statement

__all__ = [
    "can_code",
    "can_facilitate",
    "can_join",
    "can_submit_statement",
    "check_accepts_votes",
    "check_can_name_groups",
    "check_code",
    "check_facilitate",
    "check_not_stopped",
    "check_rule_unlocked",
    "check_running",
]
