"""The one door of contributions. What somebody sends is checked and written; the receipt gives them a private link; by
this link they follow it, correct it, take it back, bring it back or erase it.

A kind says in a class of its own what differs: its noun, its form, what is shown of it.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.decorators import method_decorator
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import ready
from boucle.foundation.guard import actions as guard
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions, queries, rules
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.forms import SeenForm
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.views import standing

REFUSED, STALE = 422, 409
takes_a_form = method_decorator(require_http_methods(["GET", "HEAD", "POST"]))


class ContributionPages(ABC):
    """`own`, below, is the row of the kind: a note, a sheet. Its `contribution` is the row that all kinds share.

    The pages are the templates of the folder `lifecycle`; a kind extends some of them with what is its own."""

    room = ""  # whose `base.html` and `trail.html` are taken, and whose route `follow` is the private page
    templates: Mapping[str, str] = {}  # its own, by the name of the page that each extends; `propose` at least
    mine: Any = ""  # lazy: "my note"
    yours: Any = ""  # lazy: "your note"
    arrived: Any = ""  # lazy: the title of its receipt
    what_follows: Any = ""  # lazy: what happens to it once it has arrived
    verbs: tuple[Verb, ...] = (Verb.REVISE, Verb.VERIFY, Verb.WITHDRAW, Verb.RESTORE)  # what its author may be offered
    is_reviewed = True  # a referent reads it before anybody else does
    has_title = True  # False: its title only repeats its first words
    gone = 410  # status of a link that opens nothing

    @abstractmethod
    def find(self, request: HttpRequest, secret: str) -> Any:
        """The row of the kind behind a private link, or None; the page stands where it belongs."""

    def describe(self, own: Any) -> dict[str, Any]:
        """What the private page shows beside the shared row."""
        return {}

    @abstractmethod
    def make_form(self, request: HttpRequest, own: Any) -> SeenForm:
        """The form that corrects it: as it was sent, or filled in with what is there."""

    @abstractmethod
    def save_form(self, own: Any, form: Any, by: rules.By) -> object:
        """Writes a correction that holds."""

    # Proposing.

    def receive_proposal(
        self,
        request: HttpRequest,
        form: GuardedForm,
        write: Callable[[], actions.Proposed | HttpResponse],
        context: dict[str, Any],
    ) -> HttpResponseBase:
        """Shows the form, or takes it: checked, written, then the receipt. `write` proposes what it holds; it may
        answer with a page, where something is to be done first. `context`: the title of the page as `title`, where else
        the reader may go as `back` and `back_label`, and what the kind's own template names."""
        if not form.is_bound:
            return self.show_form(request, form, context)
        guard.count_sending(network=form.visitor.network)
        if not form.is_valid():
            return self.show_form(request, form, context, status=form.error_status)
        try:
            made = write()
        except rules.NotPossible as refusal:
            form.add_error(None, str(refusal))
            return self.show_form(request, form, context, status=REFUSED)
        if isinstance(made, HttpResponse):
            return made
        return self.give_receipt(request, made, {**context, "has_email": bool(form.cleaned_data["email"])})

    def show_form(
        self, request: HttpRequest, form: GuardedForm, context: dict[str, Any], *, status: int = 200
    ) -> HttpResponse:
        context = {"form": form, "must_prove": form.must_prove, **context}
        return self.render(request, "propose", context, status=status)

    def give_receipt(self, request: HttpRequest, made: actions.Proposed, context: dict[str, Any]) -> HttpResponseBase:
        """The secret is shown once; sent twice, the form gets the same receipt without it."""
        path = self.find_path(made.secret) if made.secret else ""
        contribution, link = made.contribution, request.build_absolute_uri(path) if path else ""
        context = {
            **context,
            "row": contribution,
            "path": path,
            "link": link,
            "exercise": contribution.nature not in PUBLIC_NATURES,
        }
        return ready.private(self.render(request, "receipt", context))

    # What the private link opens.

    @method_decorator(require_safe)
    def follow(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """What became of it, in words; what may be done; what has happened."""
        return self.open_link(request, secret, self.show)

    @takes_a_form
    def revise(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Corrects it, or answers a referent; what is public stays as it is until somebody has read it."""
        return self.open_link(request, secret, self.correct)

    @takes_a_form
    def verify(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Says that it is still true, by one press."""
        done = _("Thank you: %(yours)s is marked as checked today.")
        return self.open_link(request, secret, self.ask, what="verify", act=actions.verify, done=done)

    @takes_a_form
    def withdraw(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Takes it back, by one press."""
        done = _("Done: nobody sees %(yours)s any more.")
        return self.open_link(request, secret, self.ask, what="withdraw", act=actions.withdraw, done=done)

    @takes_a_form
    def restore(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Brings it back, by one press."""
        done = _("Done: %(yours)s is back.")
        return self.open_link(request, secret, self.ask, what="restore", act=actions.restore, done=done)

    @takes_a_form
    def erase(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Deletes everything, after one more press."""
        return self.open_link(request, secret, self.ask, what="erase", act=self.erase_all)

    def erase_all(self, *, contribution: Contribution, by: rules.By) -> None:
        actions.erase(contribution=contribution, by=by)

    # What these views are made of.

    def open_link(
        self, request: HttpRequest, secret: str, view: Callable[..., HttpResponseBase], **options: Any
    ) -> HttpResponseBase:
        """Calls `view` with the row of a private link and who opens it; or says that it opens nothing. Neither a cache
        nor a robot keeps the answer."""
        own = self.find(request, secret)
        if own is None:
            return self.say_stale(request)
        return ready.private(view(request, own, self.find_author(request, secret), secret, **options))

    def find_author(self, request: HttpRequest, secret: str) -> rules.By:
        return rules.By(secret=secret)

    def say_stale(self, request: HttpRequest) -> HttpResponseBase:
        return ready.private(self.render(request, "stale", {}, status=self.gone))

    def show(self, request: HttpRequest, own: Any, by: rules.By, secret: str, refusal: str = "") -> HttpResponse:
        """The private page; `refusal`: why something could not be done."""
        contribution = own.contribution
        context = {
            "may": {verb.value: rules.can_move(contribution, verb, by) for verb in self.verbs},
            "history": self.list_history(contribution),
            "public_path": queries.kind_address(contribution.kind, contribution.reference),
            "refusal": refusal,
            **self.describe(own),
        }
        return self.render_own(request, "follow", own, secret, context, status=STALE if refusal else 200)

    def list_history(self, contribution: Contribution) -> list[queries.HistoryLine]:
        return queries.list_history(contribution)

    def correct(self, request: HttpRequest, own: Any, by: rules.By, secret: str) -> HttpResponseBase:
        contribution = own.contribution
        try:
            rules.check_move(contribution, Verb.REVISE, by)
        except (rules.NotAllowed, rules.NotPossible) as refusal:
            return self.show(request, own, by, secret, str(refusal))
        form = self.make_form(request, own)
        if attempts.attempt(form, lambda: self.save_form(own, form, by)):
            messages.success(request, self.say_corrected(contribution))
            return redirect(self.find_path(secret))
        status = attempts.status_of(form)
        if status == STALE:
            form.renew_seen(queries.last_number(contribution))
        return self.render_own(request, "revise", own, secret, {"form": form, **self.describe(own)}, status=status)

    def say_corrected(self, contribution: Contribution) -> str:
        if Contribution.objects.filter(pk=contribution.pk, state=State.PUBLISHED, has_waiting_revision=False).exists():
            return _("It says what everybody reads already: no correction waits.")
        return _("Your correction has arrived: a referent reads it.")

    def ask(
        self,
        request: HttpRequest,
        own: Any,
        by: rules.By,
        secret: str,
        *,
        what: str,
        act: Callable[..., object],
        done: str = "",
    ) -> HttpResponseBase:
        """A page that asks, with one button; the press does it. Machines open links, they press no button."""
        if request.method != "POST":
            return self.render_own(request, "ask", own, secret, {"what": what})
        try:
            act(contribution=own.contribution, by=by)
        except rules.NotPossible as refusal:
            return self.show(request, own, by, secret, str(refusal))
        if what == "erase":
            return self.render(request, "erased", {})
        messages.success(request, done % {"yours": self.yours})
        return redirect(self.find_path(secret))

    def find_path(self, secret: str) -> str:
        return reverse(f"{self.room}:follow", args=[secret])

    def render_own(
        self, request: HttpRequest, page: str, own: Any, secret: str, context: dict[str, Any], *, status: int = 200
    ) -> HttpResponse:
        contribution = own.contribution
        known = {
            "own": own,
            "row": contribution,
            "secret": secret,
            "path": self.find_path(secret),
            "question": queries.question(contribution),
            "exercise": contribution.nature not in PUBLIC_NATURES,
        }
        return self.render(request, page, {**known, **context}, status=status)

    def render(self, request: HttpRequest, page: str, context: dict[str, Any], *, status: int = 200) -> HttpResponse:
        template = self.templates.get(page, f"lifecycle/{page}.html")
        room = {"base": f"{self.room}/base.html", "trail": f"{self.room}/trail.html"}
        return standing.render_page(request, template, {"pages": self, **room, **context}, status=status)
