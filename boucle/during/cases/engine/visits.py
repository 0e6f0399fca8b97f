"""The rules that say when somebody must go and see a person, because the phone is not enough."""

from collections.abc import Sequence
from datetime import datetime, timedelta

MAX_UNANSWERED = 3  # consecutive calls
VISIT_DELAY = timedelta(hours=2)  # left to staff to visit those who have no phone


def find_visit_after_silence(missed: Sequence[datetime], *, is_fragile: bool) -> datetime | None:
    """Three unanswered calls in a row need a visit at once. On life support, one does."""
    limit = 1 if is_fragile else MAX_UNANSWERED
    return missed[limit - 1] if len(missed) >= limit else None


def find_visit_without_phone(asked_at: datetime | None, *, has_phone: bool, has_left: bool) -> datetime | None:
    """News of somebody without a phone needs a visit, but nobody is sent to the evacuated home that they left."""
    if has_phone or has_left or asked_at is None:
        return None
    return asked_at + VISIT_DELAY
