"""Base class of the pages that the author of a need or an offer reaches through their secret link."""

from collections.abc import Callable
from typing import Any, ClassVar

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.matching.actions import erasure
from boucle.during.mutual_aid.models import Need
from boucle.foundation.lifecycle import actions, queries, rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations.views import layout


class HelpPages(ContributionPages):
    app_name = "mutual_aid"
    is_reviewed = False
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    kind: ClassVar[str]  # "need" or "offer": also the name of its route and relation

    def find(self, request: HttpRequest, secret: str) -> Any:
        contribution = queries.find_by_secret(secret)
        if contribution is None or contribution.kind != self.kind:
            return None
        layout.set_page_territory(request, contribution.territory)
        return getattr(contribution, self.kind)

    def save_form(self, own: Any, form: Any, by: rules.Principal) -> None:
        actions.revise(contribution=own.contribution, content=form.content(), by=by, seen=form.cleaned_data["seen"])

    def get_revised_message(self, contribution: Contribution) -> str:
        return _("Change saved.")

    def handle_confirmation(
        self,
        request: HttpRequest,
        own: Any,
        by: rules.Principal,
        secret: str,
        *,
        what: str,
        act: Callable[..., object],
        done: str = "",
    ) -> HttpResponseBase:
        """Erase, withdraw or restore the contribution from its private page.

        Two cases differ from the base class: an erasure may be delayed, and staff still check on an urgent need after
        it is withdrawn.
        """
        if what == "erase" and request.method == "POST":
            if erasure.request_erasure(contribution=own.contribution, by=by):
                return self.render(request, "erased", {})
            return redirect(self.build_private_path(secret))
        if what == "withdraw" and isinstance(own, Need) and own.is_urgent:
            done = _("Your request is withdrawn. A dispatcher will still check that nobody is in danger.")
        act = erasure.restore_and_cancel_erasure if what == "restore" else act
        return super().handle_confirmation(request, own, by, secret, what=what, act=act, done=done)

    def render_with_row(
        self, request: HttpRequest, page: str, own: Any, secret: str, context: dict[str, Any], *, status: int = 200
    ) -> HttpResponse:
        return super().render_with_row(
            request, page, own, secret, {**context, "hold": erasure.find_erasure_hold(own)}, status=status
        )

    def build_private_path(self, secret: str) -> str:
        return reverse(f"mutual_aid:{self.kind}", args=[secret])
