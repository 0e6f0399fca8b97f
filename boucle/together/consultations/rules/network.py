"""Hourly limits for one address. A whole hall behind one router takes part at once."""

from django.http import HttpRequest

from boucle.foundation.guard import actions as guard

MAX_JOINS = 1000
MAX_STATEMENTS = 1000


def may_join(request: HttpRequest) -> bool:
    return guard.is_within_limit(request, scope="joins", limit=MAX_JOINS)


def may_bring(request: HttpRequest) -> bool:
    return guard.is_within_limit(request, scope="statements", limit=MAX_STATEMENTS)
