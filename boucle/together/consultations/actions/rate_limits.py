"""Hourly rate limits per IP address, high enough for a crowded hall that shares one connection."""

from django.http import HttpRequest

from boucle.foundation.guard import actions as guard_actions

MAX_JOINS = 1000
MAX_STATEMENTS = 1000


def consume_join_quota(request: HttpRequest) -> bool:
    """Count one join against the visitor's IP address, and return False if it is over the limit."""
    return guard_actions.allow_request(request, scope="joins", limit=MAX_JOINS)


def consume_statement_quota(request: HttpRequest) -> bool:
    """Count one statement against the visitor's IP address, and return False if it is over the limit."""
    return guard_actions.allow_request(request, scope="statements", limit=MAX_STATEMENTS)
