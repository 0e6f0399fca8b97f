"""Views for visitors to report a fiche, message its author or claim it."""

from collections.abc import Callable
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.initiatives.actions import visitors as initiatives_visitors
from boucle.during.initiatives.forms import visitors
from boucle.during.initiatives.queries import fiche
from boucle.during.initiatives.views.fiche import set_page_context
from boucle.foundation.core import form_pages, text
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.views import layout

Sender = Callable[[Contribution, Any], dict[str, Any]]  # returns the context of the confirmation page


def _process_visitor_form(
    request: HttpRequest,
    contribution: Contribution,
    form_class: type[GuardedForm],
    send: Sender,
    labels: dict[str, str],
    initial: dict[str, Any] | None = None,
) -> HttpResponse:
    """Show or process a visitor's form. `send` saves a valid form; `labels` holds the heading, lede and button text."""
    set_page_context(request, contribution)
    visitor = guard_actions.count_visitor(request)
    context: dict[str, Any] = {
        **labels,
        "row": contribution,
        "exercise": layout.is_exercise_or_test(contribution.nature),
        "back": reverse("initiatives:fiche", args=[contribution.reference]),
        "must_prove": visitor.is_busy and form_class.needs_proof,
    }
    form = form_class(form_pages.get_post_data(request), visitor=visitor, initial=initial)
    if isinstance(form, visitors.ClaimForm):
        form.phone_country = contribution.territory.country

    return form_pages.form_page(
        request,
        form,
        save=lambda data: send(contribution, data | {"form": form}),
        next_url=lambda sent: render(request, "initiatives/sent.html", {**context, "form": form, **sent}),
        template="initiatives/visitor.html",
        **context,
    )


def _get_published_fiche_or_404(reference: str) -> Contribution:
    contribution = fiche.find_by_reference(reference)
    if contribution is None or not contribution.is_public:
        raise Http404
    return contribution


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def report_fiche(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Report a problem with a fiche."""

    def send(contribution: Contribution, data: dict[str, Any]) -> dict[str, Any]:
        initiatives_visitors.create_report(
            contribution=contribution,
            text=data["text"],
            form_key=data["key"],
            is_urgent=data["form"].is_urgent,
            is_closed_today=data["is_closed_today"],
        )
        return {"message": _("Thank you. The referents will read your report and correct or remove the listing.")}

    labels = {"heading": _("Report a problem"), "button": _("Send to the referents")}
    labels["lede"] = _("A wrong time, a closed door, a danger: report it without giving your name.")
    initial = {"text": _("It is closed today"), "is_closed_today": True} if "closed" in request.GET else {}
    return _process_visitor_form(
        request, _get_published_fiche_or_404(reference), visitors.ReportForm, send, labels, initial
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def message_author(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Relay a message to a fiche's author; 404 if the author has no email address."""
    published_fiche = _get_published_fiche_or_404(reference)
    if not published_fiche.contacts.authors().with_email().exists():
        raise Http404
    if "delivery" in request.GET:
        return render(
            request, "initiatives/delivery.html", _build_delivery_context(published_fiche, request.GET["delivery"])
        )

    def send(contribution: Contribution, data: dict[str, Any]) -> dict[str, Any]:
        fields = {
            "contribution": contribution,
            "text": data["text"],
            "email": data["email"],
            "form_key": data["key"],
        }
        if data["form"].is_urgent:
            initiatives_visitors.create_report(**fields, is_urgent=True)
        # A blocked visitor must not be able to flood the author with emails by claiming an emergency.
        if not data["form"].visitor.is_blocked:
            initiatives_visitors.relay_message(**fields)
        return _build_delivery_context(contribution, str(data["key"]))

    labels = {"heading": _("Write a message"), "button": _("Send the message")}
    labels["lede"] = _("It goes to the people who hold this listing. You do not see their address.")
    return _process_visitor_form(request, published_fiche, visitors.MessageForm, send, labels)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def claim_fiche(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Claim a fiche on behalf of the organisation it describes."""
    if _get_published_fiche_or_404(reference).is_managed:
        raise Http404

    def send(contribution: Contribution, data: dict[str, Any]) -> dict[str, Any]:
        initiatives_visitors.create_claim(
            contribution=contribution,
            organisation=data["organisation"],
            reason=data["reason"],
            contact=data["form"].contact(),
            form_key=data["key"],
        )
        return {
            "message": _(
                "We have received your request. Once a referent has checked it, you will get the private link by email."
            )
        }

    labels = {"heading": _("This listing is ours"), "button": _("Claim this listing")}
    labels["lede"] = _("Does your organisation run what this listing describes? Ask to correct and update it yourself.")
    return _process_visitor_form(request, _get_published_fiche_or_404(reference), visitors.ClaimForm, send, labels)


def _build_delivery_context(contribution: Contribution, key: str) -> dict[str, Any]:
    email = OutgoingEmail.objects.filter(dedupe=f"relay:{text.clean_line(key)}").first()
    return {"relay_key": key, "email": email, "phone": contribution.initiative.public_phone}
