"""The private page on which a person or organisation manages their profile, and leaves or rejoins the directory.

The page's URL holds a secret. An author who was signed in when submitting the profile may use its public reference in
the URL instead.
"""

import functools
from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_POST

from boucle.foundation.accounts.views import current_user
from boucle.foundation.actors.actions import consent
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages, require_form_methods
from boucle.foundation.situations.views import layout
from boucle.together.directory import forms, queries


class ActorPages(ContributionPages):
    app_name = "directory"
    templates = {
        "propose": "directory/contribution/propose.html",
        "follow": "directory/contribution/follow.html",
        "revise": "directory/contribution/revise.html",
        "ask": "directory/contribution/ask.html",
    }
    my_label = gettext_lazy("my private page")
    your_label = gettext_lazy("your page")
    receipt_title = gettext_lazy("Thank you, we have received your page")
    what_follows = gettext_lazy("A referent reads it; then everybody finds you in the directory.")

    def find(self, request: HttpRequest, secret: str) -> Actor | None:
        actor = lookups.find_by_contribution(lifecycle_queries.find_by_secret(secret)) or _find_own_actor(
            request, secret
        )
        if actor is not None:
            layout.set_page_territory(request, lookups.find_home_territory(actor.contribution))
        return actor

    def find_author(self, request: HttpRequest, secret: str) -> rules.Principal:
        return rules.Principal(user=current_user.get_member_or_none(request), secret=secret)

    def get_extra_context(self, own: Actor) -> dict[str, Any]:
        can_rejoin = own.contribution.state in queries.RESTORABLE_STATES
        return {"actor": own, "detail": queries.load_private_page(own), "may_return": can_rejoin}

    def build_form(self, request: HttpRequest, own: Actor) -> forms.ReviseForm:
        contribution = own.contribution
        territory = layout.get_request_territory(request)
        initial = {
            **forms.build_initial(lifecycle_queries.get_latest_content(contribution), territory),
            "seen": lifecycle_queries.get_version(contribution),
        }
        return forms.ReviseForm(form_pages.get_post_data(request), territory=territory, initial=initial)

    def save_form(self, own: Actor, form: forms.ReviseForm, by: rules.Principal) -> None:
        form_data = form.cleaned_data
        lifecycle_actions.revise(
            contribution=own.contribution, content=form.content(), by=by, note=form_data["note"], seen=form_data["seen"]
        )

    @require_form_methods
    def leave(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Withdraw consent and unpublish the actor's page."""
        done = _("You have left the directory: nobody sees you there now.")
        return self.dispatch_private(
            request, secret, self.handle_confirmation, what="leave", act=consent.withdraw_consent, done=done
        )

    @require_form_methods
    def rejoin(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Give consent again and restore the actor's page."""
        return self.dispatch_private(
            request, secret, self.handle_confirmation, what="return", act=consent.renew_consent, done=_("Welcome back.")
        )


def _find_own_actor(request: HttpRequest, reference: str) -> Actor | None:
    user = current_user.get_member_or_none(request)
    actor = lookups.find_by_reference(reference) if user is not None else None
    return actor if actor is not None and rules.is_author(actor.contribution, rules.Principal(user=user)) else None


PAGES = ActorPages()


def with_private_actor(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    @functools.wraps(view)
    def wrapper(request: HttpRequest, secret: str, **kwargs: Any) -> HttpResponseBase:
        return PAGES.dispatch_private(request, secret, view, **kwargs)

    return wrapper


@require_POST
@with_private_actor
def set_sharing(request: HttpRequest, actor: Actor, by: rules.Principal, secret: str) -> HttpResponseBase:
    """Opt in to or out of open data, with immediate effect."""
    is_shared = request.POST.get("shared") == "1"
    done = (
        _("Your page is now published as open data.")
        if is_shared
        else _("Your page is no longer published as open data.")
    )
    form_pages.run_with_message(request, done, lambda: consent.set_sharing(actor=actor, is_shared=is_shared, by=by))
    return redirect("directory:follow", secret)
