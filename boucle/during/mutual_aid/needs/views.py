"""Request help: landing page, form, printable slip and a need's private page."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.mutual_aid import registry
from boucle.during.mutual_aid.interest.actions import list_open_calls
from boucle.during.mutual_aid.matching import disclosure
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.matching.private_pages import HelpPages
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.needs import actions, paper
from boucle.during.mutual_aid.needs.forms import RequestHelpForm, ReviseNeedForm, list_time_slots
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import downloads, form_pages
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.forms import VersionedForm
from boucle.foundation.lifecycle.views.blank_forms import cache_blank_form
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.addresses.values import NO_ADDRESS


class NeedPages(HelpPages):
    kind = "need"
    templates = {
        "ask": "mutual_aid/matching/confirm.html",
        "propose": "mutual_aid/needs/ask.html",
        "receipt": "mutual_aid/needs/receipt.html",
        "follow": "mutual_aid/needs/follow.html",
        "revise": "mutual_aid/needs/revise.html",
    }
    my_label = gettext_lazy("my request")
    your_label = gettext_lazy("your request")
    receipt_title = gettext_lazy("Your request has been recorded")
    what_follows = gettext_lazy("We will write to you or call you when a volunteer is found.")

    def get_extra_context(self, own: Need) -> dict[str, Any]:
        return {
            "need": own,
            "matches": disclosure.list_matches_for_requester(own),
            "phone": find_help_phone(own.contribution.territory),
        }

    def build_form(self, request: HttpRequest, own: Need) -> VersionedForm:
        row = own.contribution
        contact = find_author_contact(own.contribution)
        extra = {
            "address": contact.street if contact else "",
            "location": contact.location if contact else NO_ADDRESS,
            "phone": contact.phone if contact else "",
            "has_email": bool(contact and contact.email),
            "due_on": own.due_on,
            "due_time": own.due_time,
            "is_weekly": own.is_weekly,
            "cares": own.sensitivities,
            "theme": row.theme and row.theme.slug,
        }
        time_slots = list_time_slots(own.moments)
        seen = queries.get_version(row)
        initial = {**extra, "text": row.text, "moments": time_slots, "seen": seen}
        return ReviseNeedForm(form_pages.get_post_data(request), territory=row.territory, initial=initial)

    def save_form(self, own: Need, form: ReviseNeedForm, by: rules.Principal) -> None:
        content = form.content(own.contribution.territory)
        actions.revise_need(
            need=own,
            content=content,
            by=by,
            seen=form.cleaned_data["seen"],
            alarm=form.alarm,
            is_declared=form.declares_danger,
            contact=form.contact(),
        )

    def render_receipt(self, request: HttpRequest, made: ProposalResult, context: dict[str, Any]) -> HttpResponseBase:
        row = made.contribution
        contact = find_author_contact(row)
        extra = {
            "phone": find_help_phone(row.territory),
            "is_unplaced": contact is not None and contact.location.is_doubtful,
            "is_reachable": contact is not None and bool(contact.phone or contact.email),
            "has_email": contact is not None and bool(contact.email) and contact.emails.exists(),
        }
        if row.need.owner_id or "rerouted_from" in context:
            return super().render_receipt(request, made, {**context, **extra, "need": row.need})
        need = {"is_urgent": True} if row.need.is_urgent else _describe_deadline(row.need)
        return self.render_shared_receipt(request, made, {**context, **extra, "need": need})


PAGES = NeedPages()
revise_need = accepts_help_requests(PAGES.revise)  # the secret in the URL authorises it


@require_safe
def landing_page(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show the choice between asking for and offering help."""
    territory = layout.enter_territory(request, slug)
    context = {"place": territory, "calls": list_open_calls(territory), "phone": find_help_phone(territory)}
    return layout.cache_if_anonymous(request, layout.render_page(request, "mutual_aid/start.html", context))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
@cache_blank_form
def request_help(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Request help, without an account."""
    territory = layout.get_served_territory_or_404(slug)
    layout.set_page_context(request, territory, None)
    if response := registry.find_response(registry.RESIDENT_FORMS, request, territory):
        return response
    visitor = guard_rules.get_visitor(request)
    draft = request.POST.get("draft")  # text copied from a circle's note; it is posted to keep it out of the URL
    data = form_pages.get_post_data(request) if draft is None else None
    initial = {"text": draft or "", "commune": request.GET.get("commune", "")[:120]}
    form = RequestHelpForm(data, territory=territory, visitor=visitor, initial=initial)

    def save() -> ProposalResult:
        return actions.submit_need(
            territory=form.place,
            content=form.content(),
            contact=form.contact(),
            user=current_user.get_member_or_none(request),
            form_key=form.cleaned_data["key"],
            follow=None
            if visitor.is_blocked
            else PAGES.build_private_path,  # no receipt for a blocked visitor, so that spam triggers no emails
            alarm=form.alarm,
            is_declared=form.declares_danger,
            needs_review=form.needs_review,
        )

    context = {
        "title": _("I need help"),
        "phone": lambda: find_help_phone(territory),  # the receipt has that of the request's commune
        "back": reverse("mutual_aid:start", args=[territory.slug]),
        "back_label": _("Between neighbours"),
    }
    return PAGES.handle_proposal(request, form, save, context)


@require_safe
def download_slip(request: HttpRequest, slug: str) -> HttpResponse:
    """Download a printable A5 form with which residents can request help on paper."""
    territory = layout.enter_territory(request, slug)
    url = build_shared_url(request, reverse("mutual_aid:ask", args=[territory.slug]))
    response = HttpResponse(paper.render_slip_pdf(territory, url), content_type="application/pdf")
    return downloads.as_file(response, "neighbours.pdf", inline=True)


def _describe_deadline(need: Need) -> dict[str, Any]:
    """Return what `mutual_aid/deadline.html` reads from a need, to the minute."""
    due_at = need.announced_due_at
    return {
        "announced_due_at": due_at and due_at.replace(second=0, microsecond=0),
        "is_past_due": need.is_past_due,
        "has_default_deadline": need.has_default_deadline,
        "is_weekly": need.is_weekly,
    }
