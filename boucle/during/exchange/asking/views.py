"""Asking for help: the first page, the form, the slip for a stairwell, and the private page of a need."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.exchange.asking import actions, paper
from boucle.during.exchange.asking.forms import AskForm, CorrectNeedForm, list_moments
from boucle.during.exchange.deciding.queries import find_phone
from boucle.during.exchange.interest.actions import list_open_calls
from boucle.during.exchange.matching import pages
from boucle.during.exchange.matching.people import get_contact
from boucle.during.exchange.matching.private_pages import HelpPages
from boucle.during.exchange.models import Need
from boucle.foundation.accounts.views import who
from boucle.foundation.core import downloads
from boucle.foundation.guard import rules as guard
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import Proposed
from boucle.foundation.lifecycle.forms import SeenForm
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories


class NeedPages(HelpPages):
    kind = "need"
    templates = {
        "ask": "exchange/matching/confirm.html",
        "propose": "exchange/asking/ask.html",
        "receipt": "exchange/asking/receipt.html",
        "follow": "exchange/asking/follow.html",
        "revise": "exchange/asking/revise.html",
    }
    mine, yours = gettext_lazy("my request"), gettext_lazy("your request")
    arrived = gettext_lazy("Your request has arrived")
    what_follows = gettext_lazy("We will write to you or call you when a volunteer is found.")

    def describe(self, own: Need) -> dict[str, Any]:
        return {"need": own, "matches": pages.list_for_need(own), "phone": find_phone(own.contribution.territory)}

    def make_form(self, request: HttpRequest, own: Need) -> SeenForm:
        row, contact = own.contribution, get_contact(own.contribution)
        known = {
            "address": contact.street if contact else "",
            "phone": contact.phone if contact else "",
            "has_email": bool(contact and contact.email),
            "due_on": own.due_on,
            "due_time": own.due_time,
            "is_weekly": own.is_weekly,
            "cares": own.cares,
            "theme": row.theme and row.theme.slug,
        }
        moments, seen = list_moments(own.moments), queries.last_number(row)
        initial = {**known, "text": row.text, "moments": moments, "seen": seen}
        return CorrectNeedForm(attempts.typed(request), initial=initial)

    def save_form(self, own: Need, form: CorrectNeedForm, by: rules.By) -> None:
        content = form.content(own.contribution.territory)
        actions.revise_need(
            need=own, content=content, by=by, seen=form.cleaned_data["seen"], alarm=form.alarm, contact=form.contact()
        )

    def give_receipt(self, request: HttpRequest, made: Proposed, context: dict[str, Any]) -> HttpResponseBase:
        row = made.contribution
        contact = get_contact(row)
        known = {
            "need": row.need,
            "phone": find_phone(row.territory),
            "is_reachable": contact is not None and bool(contact.phone or contact.email),
            "has_email": contact is not None and contact.letters.exists(),
        }
        return super().give_receipt(request, made, {**context, **known})


PAGES = NeedPages()
revise_need = accepts_help_requests(PAGES.revise)  # the secret in the URL authorises it


@require_safe
def show_start(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Two doors: to ask, and to offer."""
    place = standing.enter_territory(request, slug)
    context = {"place": place, "calls": list_open_calls(place), "phone": find_phone(place)}
    return standing.share_page(request, standing.render_page(request, "exchange/start.html", context))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def ask_for_help(request: HttpRequest, slug: str) -> HttpResponseBase:
    """One page, no account."""
    place, visitor = standing.enter_territory(request, slug), guard.visitor(request)
    draft = request.POST.get("draft")  # a note from a circle; posted, to keep it out of the URL
    if draft is None:
        form = AskForm(attempts.typed(request), territory=place, visitor=visitor)
    else:
        form = AskForm(territory=place, visitor=visitor, initial={"text": draft})

    def write() -> Proposed:
        return actions.take_need(
            territory=form.place,
            content=form.content(),
            contact=form.contact(),
            user=who.reader(request),
            form_key=form.cleaned_data["key"],
            follow=None if visitor.is_hot else PAGES.find_path,  # a flood of requests sends no flood of emails
            alarm=form.alarm,
            needs_review=form.needs_review,
        )

    context = {
        "title": _("I need a hand"),
        "phone": find_phone(place),
        "back": reverse("exchange:start", args=[place.slug]),
        "back_label": _("Between neighbours"),
    }
    return PAGES.receive_proposal(request, form, write, context)


@require_safe
def print_slip(request: HttpRequest, slug: str) -> HttpResponse:
    """A5, for a stairwell or a bakery: filled in by hand, then typed in by an agent."""
    place = territories.by_slug(slug)
    if place is None:
        raise Http404
    # A commune without its own pages keeps its name and number on the slip, and uses the form of the territory around.
    home = standing.enter_territory(request, territories.open_around(place).slug)
    address = request.build_absolute_uri(reverse("exchange:ask", args=[home.slug]))
    response = HttpResponse(paper.write_slip(place, address), content_type="application/pdf")
    return downloads.as_file(response, "neighbours.pdf", inline=True)
