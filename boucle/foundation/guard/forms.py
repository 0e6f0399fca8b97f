"""What every form that anybody may send carries: a key against double sending, a stamp, a trap, a proof of work."""

import uuid
from collections.abc import Mapping
from typing import Any

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import clock, tokens
from boucle.foundation.guard import actions, rules

FASTEST = 3  # seconds: nobody reads a form in less
OLDEST = 24 * 60 * 60  # seconds
STAMP = tokens.TokenSigner("boucle.guard.stamp")


def stamp() -> str:
    """The moment at which a form was given out, signed."""
    return STAMP.sign(str(int(clock.now().timestamp())))


def age(stamped: str) -> int | None:
    """Seconds since a form was given out; None when the stamp is not ours."""
    try:
        return int(clock.now().timestamp()) - int(STAMP.unsign(stamped))
    except ValueError:
        return None


class GuardedForm(forms.Form):
    key = forms.UUIDField(widget=forms.HiddenInput, initial=uuid.uuid4, required=False)
    stamp = forms.CharField(widget=forms.HiddenInput, initial=stamp, required=False)
    proof = forms.CharField(widget=forms.HiddenInput, required=False, max_length=2000)
    website = forms.CharField(
        label=gettext_lazy("Leave this empty"),
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "off", "tabindex": "-1"}),
    )

    needs_proof = True  # when the network is warm
    is_proven = True  # False: somebody must still confirm by mail
    needs_review = False  # a request for help that another form's guards might have refused

    def __init__(self, *args: Any, visitor: rules.Visitor, **options: Any) -> None:
        super().__init__(*args, **options)
        self.visitor = visitor

    def clean(self) -> dict[str, Any]:
        typed: dict[str, Any] = super().clean() or self.cleaned_data
        typed["key"] = typed.get("key") or uuid.uuid4()
        if self.is_help_request():
            self._check_help_request(typed)
        else:
            self.check_guards(typed)
        return typed

    def is_help_request(self) -> bool:
        """Override it in a form that only sometimes carries one; `cleaned_data` is available."""
        return False

    @property
    def must_prove(self) -> bool:
        return self.needs_proof and self.visitor.is_warm

    @property
    def error_status(self) -> int:
        return 429 if self.has_error(NON_FIELD_ERRORS, "throttled") else 422

    def _check_help_request(self, data: dict[str, Any]) -> None:
        # Nobody can correct a field that they do not see.
        damaged = [name for name in GuardedForm.base_fields if self.errors.pop(name, None)]
        is_suspect = bool(damaged or data.get("website")) or age(data.get("stamp") or "") is None
        self.needs_review = is_suspect or self.visitor.is_warm or self.visitor.failed_csrf
        if self.visitor.sent >= rules.MAX_HELP_REQUESTS:
            message = _("Your message was not sent: too many came from your network. In danger, call 112.")
            self.add_error(None, forms.ValidationError(message, code="throttled"))

    def check_guards(self, typed: dict[str, Any]) -> None:
        if self.visitor.is_hot:
            message = _("A great many forms came from your network this hour. Send it again in an hour.")
            self.add_error(None, forms.ValidationError(message, code="throttled"))
        elif self.visitor.failed_csrf:
            self.add_error(None, _("This form could not be verified. Allow cookies for this site, then send it again."))
        elif typed.get("website"):
            self.add_error(None, _("A field that people do not see was filled in. Empty it, then send again."))
        else:
            self.check_age(typed.get("stamp") or "")
        if not self.errors and self.must_prove:
            self.check_proof(typed.get("proof") or "")

    def check_age(self, stamped: str) -> None:
        seconds = age(stamped)
        if seconds is None or seconds > OLDEST:
            self.renew("stamp", stamp())
            self.add_error(None, _("This form had been open for more than a day. Read it again, then send it."))
        elif seconds < FASTEST:
            self.add_error(None, _("That was very fast. Read your answers again, then send."))

    def check_proof(self, proof: str) -> None:
        mark = rules.proof_mark(proof) if proof else ""
        self.is_proven = bool(mark) and actions.use_proof(mark=mark)
        self.renew("proof", "")
        if not self.is_proven:
            self.unproven()

    def unproven(self) -> None:
        """What to do without a proof of work: this form waits; others know better."""
        self.add_error(
            None,
            _("Many forms come from your network at this hour, and your browser could not show that you are no robot.")
            + " "
            + _("Turn scripts on, or send it again in an hour."),
        )

    def renew(self, name: str, value: str) -> None:
        """Another value for a hidden field of a form that is shown again."""
        self.data = renewed(self.data, name, value)


class HelpRequestForm(GuardedForm):
    """A report or a request for help. What looks like spam is accepted, with `needs_review` set.

    Decorate its view with `guard.views.accepts_help_requests`."""

    needs_proof = False

    def is_help_request(self) -> bool:
        return True


def renewed(data: Mapping[str, Any], name: str, value: str) -> Mapping[str, Any]:
    """A copy of what was sent with another value for one field."""
    copy: Any = data.copy() if isinstance(data, QueryDict) else dict(data)
    copy[name] = value
    return copy  # type: ignore[no-any-return]  # a QueryDict or a dict, like what was given
