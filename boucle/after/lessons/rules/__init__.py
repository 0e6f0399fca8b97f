"""Permissions on lessons and testimonies."""

from boucle.after.lessons.rules.permissions import can_manage, can_open_facts, can_read_original, can_see, check_manage

__all__ = [
    "can_manage",
    "can_open_facts",
    "can_read_original",
    "can_see",
    "check_manage",
]
