"""What a visitor sends about a fiche: a problem, a message, a claim."""

from collections.abc import Callable
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.initiatives import actions
from boucle.during.initiatives.forms import visitors as forms
from boucle.during.initiatives.queries import fiche as queries
from boucle.foundation.core import text
from boucle.foundation.guard import actions as guard
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import Letter
from boucle.foundation.situations.views import standing

Sender = Callable[[Contribution, Any], dict[str, Any]]  # returns the context of the confirmation page


def run_visitor_form(
    request: HttpRequest, contribution: Contribution, form_class: type[GuardedForm], send: Sender, words: dict[str, str]
) -> HttpResponse:
    """A short form about a fiche; once it is sent, a sentence that says what happens next."""
    place = queries.find_home_of_fiche(contribution)
    standing.stand(request, place, queries.situation(contribution, place))
    visitor = guard_rules.visitor(request)
    context: dict[str, Any] = {
        **words,
        "row": contribution,
        "exercise": standing.is_trial(contribution.nature),
        "back": reverse("initiatives:fiche", args=[contribution.reference]),
        "must_prove": visitor.is_warm and form_class.needs_proof,
    }
    if request.method != "POST":
        return render(request, "initiatives/visitor.html", {**context, "form": form_class(visitor=visitor)})
    guard.count_sending(network=visitor.network)
    form = form_class(request.POST, visitor=visitor)
    if not form.is_valid():
        return render(request, "initiatives/visitor.html", {**context, "form": form}, status=form.error_status)
    return render(
        request,
        "initiatives/sent.html",
        {**context, "form": form, **send(contribution, form.cleaned_data | {"form": form})},
    )


def find_published_fiche(reference: str) -> Contribution:
    contribution = queries.by_reference(reference)
    if contribution is None or not contribution.is_public:
        raise Http404
    return contribution


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def report(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Says that a fiche has a problem."""

    def send(contribution: Contribution, typed: dict[str, Any]) -> dict[str, Any]:
        actions.report(
            contribution=contribution, text=typed["text"], form_key=typed["key"], is_urgent=typed["form"].is_urgent
        )
        return {"said": _("Thank you. The referents read your report and correct the fiche, or take it away.")}

    words = {"heading": _("Report a problem"), "button": _("Send to the referents")}
    words["lede"] = _("A wrong time, a closed door, a danger: say it, nobody needs to know who you are.")
    return run_visitor_form(request, find_published_fiche(reference), forms.ReportForm, send, words)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def message(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Passes a message on to those who hold a fiche; 404 where nobody can be written to."""
    published_fiche = find_published_fiche(reference)
    if not published_fiche.contacts.filter(purpose=Purpose.AUTHOR).exclude(email="").exists():
        raise Http404
    if "delivery" in request.GET:
        return render(
            request, "initiatives/delivery.html", _describe_delivery(published_fiche, request.GET["delivery"])
        )

    def send(contribution: Contribution, typed: dict[str, Any]) -> dict[str, Any]:
        fields = {
            "contribution": contribution,
            "text": typed["text"],
            "email": typed["email"],
            "form_key": typed["key"],
        }
        if typed["form"].is_urgent:
            actions.report(**fields, is_urgent=True)
        if not typed["form"].visitor.is_hot:  # claiming danger is no way to flood a mailbox
            actions.relay(**fields)
        return _describe_delivery(contribution, str(typed["key"]))

    words = {"heading": _("Write a message"), "button": _("Send the message")}
    words["lede"] = _("It goes to the people who hold this fiche. You do not see their address.")
    return run_visitor_form(request, published_fiche, forms.MessageForm, send, words)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def claim(request: HttpRequest, reference: str) -> HttpResponseBase:
    """An organisation asks for the fiche that describes what it holds."""

    def send(contribution: Contribution, typed: dict[str, Any]) -> dict[str, Any]:
        actions.claim(
            contribution=contribution,
            organisation=typed["organisation"],
            reason=typed["reason"],
            contact=typed["form"].contact(),
            form_key=typed["key"],
        )
        return {"said": _("Your request has arrived. A referent checks it; the private link then comes by mail.")}

    words = {"heading": _("This fiche is ours"), "button": _("Ask for this fiche")}
    words["lede"] = _("Your organisation holds what this fiche describes: ask to correct it and keep it true yourself.")
    return run_visitor_form(request, find_published_fiche(reference), forms.ClaimForm, send, words)


def _describe_delivery(contribution: Contribution, key: str) -> dict[str, Any]:
    email = Letter.objects.filter(dedupe=f"relay:{text.clean_line(key)}").first()
    return {"relay_key": key, "email": email, "phone": contribution.initiative.public_phone}
