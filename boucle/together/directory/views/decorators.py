"""A decorator for the views in which one actor contacts another."""

import functools
from collections.abc import Callable

from django.http import Http404, HttpRequest, HttpResponseBase

from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.lifecycle import rules
from boucle.together.directory.views.private import PAGES

View = Callable[[HttpRequest, Actor, Actor, rules.Principal, str], HttpResponseBase]


def with_other_actor(view: View) -> Callable[..., HttpResponseBase]:
    """Turn a view's URL arguments, `secret` and `reference`, into two actors.

    The view is called as `view(request, actor, other, principal, secret)`. `actor` owns the private link `secret`, and
    `other` is the public profile `reference`.
    """

    @functools.wraps(view)
    def wrapper(request: HttpRequest, secret: str, reference: str) -> HttpResponseBase:
        other = lookups.find_by_reference(reference)
        if other is None or not other.contribution.is_public:
            raise Http404
        return PAGES.dispatch_private(
            request, secret, lambda request, actor, by, secret: view(request, actor, other, by, secret)
        )

    return wrapper
