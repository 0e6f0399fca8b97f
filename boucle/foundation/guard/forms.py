"""Base forms for anonymous submissions: idempotency key, signed timestamp, honeypot and proof of work."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import clock, tokens
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.guard import actions, rules

MIN_FORM_AGE_SECONDS = 3  # nobody reads a form faster
MAX_FORM_AGE_SECONDS = 24 * 60 * 60
TIMESTAMP_SIGNER = tokens.TokenSigner("boucle.guard.stamp")


def sign_timestamp() -> str:
    return TIMESTAMP_SIGNER.sign(str(int(clock.now().timestamp())))


def _get_form_age(signed: str) -> int | None:
    """Return the seconds since the form was rendered; None if the signature is invalid."""
    try:
        return int(clock.now().timestamp()) - int(TIMESTAMP_SIGNER.unsign(signed))
    except ValueError:
        return None


class GuardedForm(forms.Form):
    key = FormKeyField()
    stamp = forms.CharField(widget=forms.HiddenInput, initial=sign_timestamp, required=False)
    proof = forms.CharField(widget=forms.HiddenInput, required=False, max_length=2000)
    website = forms.CharField(
        label=gettext_lazy("Leave this empty"),
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "off", "tabindex": "-1"}),
    )

    needs_proof = True  # a proof is required only from networks that submit many forms
    has_valid_proof = True  # if False, the submission must be confirmed by email
    needs_review = False  # True for a request for help that looks like spam but was accepted

    def __init__(self, *args: Any, visitor: rules.Visitor, **options: Any) -> None:
        super().__init__(*args, **options)
        self.visitor = visitor

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if self.is_help_request():
            self._check_help_request(data)
        else:
            self.check_guards(data)
        return data

    def is_help_request(self) -> bool:
        """Return whether this submission asks for help. Subclasses may decide from `cleaned_data`."""
        return False

    @property
    def requires_proof(self) -> bool:
        return self.needs_proof and self.visitor.is_busy

    def _check_help_request(self, data: dict[str, Any]) -> None:
        # Ignore errors in the hidden fields, because the user cannot correct them.
        damaged = [name for name in GuardedForm.base_fields if self.errors.pop(name, None)]
        is_suspect = bool(damaged or data.get("website")) or _get_form_age(data.get("stamp") or "") is None
        self.needs_review = is_suspect or self.visitor.is_busy or self.visitor.failed_csrf
        if self.visitor.sent >= rules.MAX_HELP_REQUESTS:
            message = _("Your message was not sent: too many came from your network. In danger, call 112.")
            self.add_error(None, forms.ValidationError(message, code="throttled"))

    def check_guards(self, data: dict[str, Any]) -> None:
        if self.visitor.is_blocked:
            message = _("Too many forms were sent from your network in the last hour. Try again in an hour.")
            self.add_error(None, forms.ValidationError(message, code="throttled"))
        elif self.visitor.failed_csrf:
            self.add_error(None, _("This form could not be verified. Allow cookies for this site, then send it again."))
        elif data.get("website"):
            self.add_error(None, _("A hidden field was filled in. Clear it, then submit again."))
        else:
            self.check_age(data.get("stamp") or "")
        if not self.errors and self.requires_proof:
            self.check_proof(data.get("proof") or "")

    def check_age(self, signed: str) -> None:
        seconds = _get_form_age(signed)
        if seconds is None or seconds > MAX_FORM_AGE_SECONDS:
            self.replace_value("stamp", sign_timestamp())
            self.add_error(None, _("This form was open for more than a day. Check it, then submit it."))
        elif seconds < MIN_FORM_AGE_SECONDS:
            self.add_error(None, _("That was very fast. Check your answers, then submit."))

    def check_proof(self, proof: str) -> None:
        proof_id = rules.verify_proof(proof) if proof else ""
        self.has_valid_proof = bool(proof_id) and actions.consume_proof(proof_id=proof_id)
        self.replace_value("proof", "")
        if not self.has_valid_proof:
            self.handle_missing_proof()

    def handle_missing_proof(self) -> None:
        self.add_error(
            None,
            _(
                "Many forms are coming from your network right now, and your browser could not show that you are "
                "not a robot."
            )
            + " "
            + _("Enable JavaScript, or submit again in an hour."),
        )

    def replace_value(self, name: str, value: str) -> None:
        self.data = copy_with_value(self.data, name, value)


class HelpRequestForm(GuardedForm):
    """Base form for reports and requests for help. It accepts suspected spam, and sets `needs_review` instead.

    Decorate its view with `guard.views.accepts_help_requests`.
    """

    needs_proof = False

    def is_help_request(self) -> bool:
        return True


def copy_with_value(data: Mapping[str, Any], name: str, value: str) -> Mapping[str, Any]:
    copy: Any = data.copy() if isinstance(data, QueryDict) else dict(data)
    copy[name] = value
    return copy  # type: ignore[no-any-return]  # same type as `data`
