"""Shared views to submit a contribution and, through its private link, follow, revise, withdraw or erase it."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.decorators import method_decorator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import form_pages, ids, page_cache
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions, queries, rules
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import blank_forms
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.views import layout

# Placeholders in a blank receipt. They are random, so that no other text on the page can contain them.
BLANK_REFERENCE, BLANK_SECRET = ids.generate_secret(), ids.generate_secret()

# A kind that was written from the guide of an earlier release sets these.
FORMER_NAMES = {"room": "app_name", "mine": "my_label", "yours": "your_label", "arrived": "receipt_title"}

require_form_methods = method_decorator(require_http_methods(["GET", "HEAD", "POST"]))


class ContributionPages(ABC):
    """Base class for the pages of one kind: its submission form, and the author's private pages.

    Each kind subclasses it with its labels, form and templates. The default templates are in `lifecycle/`. In the
    methods, `own` is the contribution's row in the kind's table.
    """

    app_name = ""  # the app that provides `base.html`, `trail.html` and the `follow` route
    templates: Mapping[str, str] = {}  # overrides by page name; `propose` is required
    my_label: Any = ""  # lazy: "my note"
    your_label: Any = ""  # lazy: "your note"
    receipt_title: Any = ""  # lazy: the receipt's title
    what_follows: Any = ""  # lazy: the next steps, on the receipt
    verbs: tuple[Verb, ...] = (Verb.REVISE, Verb.VERIFY, Verb.WITHDRAW, Verb.RESTORE)  # offered to the author
    is_reviewed = True  # moderated before publication
    has_title = True  # False: the title only repeats the start of the text
    invalid_link_status = 410

    def __init_subclass__(cls) -> None:
        for former, name in FORMER_NAMES.items():
            if former in vars(cls):
                setattr(cls, name, vars(cls)[former])

    @abstractmethod
    def find(self, request: HttpRequest, secret: str) -> Any:
        """Return the kind's row (such as an Initiative) that a link opens, or None. Also set the page's territory."""

    def get_extra_context(self, own: Any) -> dict[str, Any]:
        return {}

    @abstractmethod
    def build_form(self, request: HttpRequest, own: Any) -> VersionedForm:
        """Return the revision form, bound or with its initial data."""

    @abstractmethod
    def save_form(self, own: Any, form: Any, by: rules.Principal) -> object:
        """Save a valid revision form."""

    # Submission.

    def handle_proposal(
        self,
        request: HttpRequest,
        form: GuardedForm,
        write: Callable[[], actions.ProposalResult | HttpResponse],
        context: dict[str, Any],
    ) -> HttpResponseBase:
        """Handle the submission form: show it, or call `write` with a valid form and show the receipt.

        `write` may return a response to show an intermediate step. `context` holds `title`, `back`, `back_label` and
        whatever the kind's template needs.
        """
        if form.is_bound:
            guard_actions.record_submission(network=form.visitor.network)
        if not (saved := form_pages.run_form_action(form, write)):
            return self.render_form(request, form, context, status=form_pages.get_form_status(form))
        if isinstance(saved.result, HttpResponse):
            return saved.result
        return self.render_receipt(request, saved.result, {**context, "has_email": bool(form.cleaned_data["email"])})

    def render_form(
        self, request: HttpRequest, form: GuardedForm, context: dict[str, Any], *, status: int = 200
    ) -> HttpResponse:
        context = {"form": form, "must_prove": form.requires_proof, **context}
        return self.render(request, "propose", context, status=status)

    def render_receipt(
        self, request: HttpRequest, result: actions.ProposalResult, context: dict[str, Any]
    ) -> HttpResponseBase:
        """Render the receipt. It includes the private link only on the first submission of the form."""
        row = result.contribution
        context = {**context, "row": row, "exercise": row.nature not in PUBLIC_NATURES}
        context["is_decided"] = self.is_reviewed and row.state != State.PROPOSED  # the form was sent again later
        return page_cache.mark_private(self._render_receipt_page(request, result.secret, context))

    def render_shared_receipt(
        self, request: HttpRequest, result: actions.ProposalResult, context: dict[str, Any]
    ) -> HttpResponseBase:
        """Like `render_receipt`, but write the reference and the private link into a cached blank receipt.

        The template cannot read the contribution. `context` is the cache key, so it must hold plain values only.
        """
        row = result.contribution
        secret = BLANK_SECRET if result.secret else ""
        context = {**context, "row": {"reference": BLANK_REFERENCE}, "exercise": row.nature not in PUBLIC_NATURES}
        blank = blank_forms.get_blank_receipt(
            request, {**context, "secret": secret}, lambda: self._render_receipt_page(request, secret, context).text
        )
        html = blank.replace(BLANK_REFERENCE, row.reference).replace(BLANK_SECRET, result.secret)
        return page_cache.mark_private(HttpResponse(html))

    def _render_receipt_page(self, request: HttpRequest, secret: str, context: dict[str, Any]) -> HttpResponse:
        path = self.build_private_path(secret) if secret else ""
        link = request.build_absolute_uri(path) if path else ""
        return self.render(request, "receipt", {**context, "path": path, "link": link})

    # Views behind the private link.

    @method_decorator(require_safe)
    def follow(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Show a contribution's status, available actions and history to its author."""
        return self.dispatch_private(request, secret, self.show)

    @require_form_methods
    def revise(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Revise a contribution or answer a referent; published content changes only after review."""
        return self.dispatch_private(request, secret, self.handle_revision)

    @require_form_methods
    def verify(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Confirm that a contribution is still true."""
        done = gettext_lazy("Thank you: %(yours)s is marked as checked today.")
        return self.dispatch_private(
            request, secret, self.handle_confirmation, what="verify", act=actions.verify, done=done
        )

    @require_form_methods
    def withdraw(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Withdraw a contribution."""
        done = gettext_lazy("Done: %(yours)s is no longer visible.")
        return self.dispatch_private(
            request, secret, self.handle_confirmation, what="withdraw", act=actions.withdraw, done=done
        )

    @require_form_methods
    def restore(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Restore a withdrawn or archived contribution."""
        done = gettext_lazy("Done: %(yours)s has been restored.")
        return self.dispatch_private(
            request, secret, self.handle_confirmation, what="restore", act=actions.restore, done=done
        )

    @require_form_methods
    def erase(self, request: HttpRequest, secret: str) -> HttpResponseBase:
        """Erase a contribution after confirmation."""
        return self.dispatch_private(request, secret, self.handle_confirmation, what="erase", act=self.erase_all)

    def erase_all(self, *, contribution: Contribution, by: rules.Principal) -> None:
        actions.erase(contribution=contribution, by=by)

    # Shared steps.

    def dispatch_private(
        self, request: HttpRequest, secret: str, view: Callable[..., HttpResponseBase], **options: Any
    ) -> HttpResponseBase:
        """Call `view` with the private link's contribution, or show the "invalid link" page.

        The response is not cached.
        """
        own = self.find(request, secret)
        if own is None:
            return self.render_invalid_link(request)
        return page_cache.mark_private(view(request, own, self.find_author(request, secret), secret, **options))

    def find_author(self, request: HttpRequest, secret: str) -> rules.Principal:
        return rules.Principal(secret=secret)

    def render_invalid_link(self, request: HttpRequest) -> HttpResponseBase:
        return page_cache.mark_private(self.render(request, "stale", {}, status=self.invalid_link_status))

    def show(
        self, request: HttpRequest, own: Any, by: rules.Principal, secret: str, error_message: str = ""
    ) -> HttpResponse:
        contribution = own.contribution
        context = {
            "may": {verb.value: rules.can_move(contribution, verb, by) for verb in self.verbs},
            "history": self.list_history(contribution),
            "public_path": queries.build_detail_path(contribution.kind, contribution.reference),
            "error_message": error_message,
            **self.get_extra_context(own),
        }
        return self.render_with_row(
            request, "follow", own, secret, context, status=form_pages.STATUS_CONFLICT if error_message else 200
        )

    def list_history(self, contribution: Contribution) -> list[queries.HistoryEntry]:
        return queries.list_history(contribution)

    def handle_revision(self, request: HttpRequest, own: Any, by: rules.Principal, secret: str) -> HttpResponseBase:
        contribution = own.contribution
        try:
            rules.check_move(contribution, Verb.REVISE, by)
        except (rules.ForbiddenError, rules.NotAllowedError) as error:
            return self.show(request, own, by, secret, str(error))
        form = self.build_form(request, own)

        def finish(_saved: object) -> HttpResponse:
            if warning := self.get_revision_warning(form):
                messages.warning(request, warning)
            return redirect(self.build_private_path(secret))

        def render_form() -> HttpResponse:
            status = form_pages.get_form_status(form)
            if status == form_pages.STATUS_CONFLICT:
                form.set_seen_version(queries.get_version(contribution))
            return self.render_with_row(
                request, "revise", own, secret, {"form": form, **self.get_extra_context(own)}, status=status
            )

        return form_pages.form_page(
            request,
            form,
            save=lambda _data: self.save_form(own, form, by),
            success=lambda _saved: self.get_revised_message(contribution),
            next_url=finish,
            render_form=render_form,
        )

    def get_revision_warning(self, form: Any) -> str:
        """Say what part of an accepted form was not saved, if any."""
        return ""

    def get_revised_message(self, contribution: Contribution) -> str:
        if Contribution.objects.filter(pk=contribution.pk, state=State.PUBLISHED, has_waiting_revision=False).exists():
            return _("This text is already published: no correction is pending.")
        return _("We have received your correction: a referent will review it.")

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
        """Ask for confirmation on GET, and call `act` on POST. GET must not act, because mail scanners open links."""
        if request.method != "POST":
            return self.render_with_row(request, "ask", own, secret, {"what": what})
        try:
            act(contribution=own.contribution, by=by)
        except rules.NotAllowedError as error:
            return self.show(request, own, by, secret, str(error))
        if what == "erase":
            return self.render(request, "erased", {})
        messages.success(request, done % {"yours": self.your_label})
        return redirect(self.build_private_path(secret))

    def build_private_path(self, secret: str) -> str:
        return reverse(f"{self.app_name}:follow", args=[secret])

    def render_with_row(
        self, request: HttpRequest, page: str, own: Any, secret: str, context: dict[str, Any], *, status: int = 200
    ) -> HttpResponse:
        contribution = own.contribution
        base_context = {
            "own": own,
            "row": contribution,
            "secret": secret,
            "path": self.build_private_path(secret),
            "question": queries.get_open_question(contribution),
            "exercise": contribution.nature not in PUBLIC_NATURES,
        }
        return self.render(request, page, {**base_context, **context}, status=status)

    def render(self, request: HttpRequest, page: str, context: dict[str, Any], *, status: int = 200) -> HttpResponse:
        template = self.templates.get(page, f"lifecycle/{page}.html")
        bases = {"base": f"{self.app_name}/base.html", "trail": f"{self.app_name}/trail.html"}
        return layout.render_page(request, template, {"pages": self, **bases, **context}, status=status)
