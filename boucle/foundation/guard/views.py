"""The proof-of-work challenge, and the decorator of views that take requests for help."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest, HttpResponseBase, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_safe

from boucle.foundation.core import django_internals
from boucle.foundation.guard import rules


@never_cache
@require_safe
def issue_challenge(request: HttpRequest) -> JsonResponse:
    """Return a proof-of-work challenge as JSON."""
    return JsonResponse(rules.create_challenge())


def accepts_help_requests(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """Decorate a public view so that it runs even if the CSRF check fails, as happens when cookies are blocked.

    Such a request is treated as anonymous, so a forged request cannot act as a signed-in user. A `HelpRequestForm`
    accepts the submission and marks it for review. Other guarded forms are shown again with their input.
    """
    check = _LenientCsrfCheck(view)

    @wraps(view)
    def wrapper(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        check.process_view(request, view, args, kwargs)
        return view(request, *args, **kwargs)

    vars(wrapper)["accepts_help_requests"] = True
    return csrf_exempt(wrapper)


class _LenientCsrfCheck(django_internals.LenientCsrfCheck):
    def on_failure(self, request: HttpRequest, reason: str) -> None:
        request.META[rules.CSRF_FAILED] = reason
        request.user = AnonymousUser()
