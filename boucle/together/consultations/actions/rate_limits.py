"""Hourly limits per IP address, high enough for a full hall behind one router."""

from django.http import HttpRequest

from boucle.foundation.guard import actions as guard_actions

MAX_JOINS = 1000
MAX_STATEMENTS = 1000


def can_join(request: HttpRequest) -> bool:
    return guard_actions.is_within_limit(request, scope="joins", limit=MAX_JOINS)


def can_submit_statement(request: HttpRequest) -> bool:
    return guard_actions.is_within_limit(request, scope="statements", limit=MAX_STATEMENTS)
