"""Propose an initiative without an account, then manage it through its private link."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.commons.search.fulltext import similarity
from boucle.during.initiatives import enums
from boucle.during.initiatives.actions import proposals
from boucle.during.initiatives.forms import initiative, propose
from boucle.during.initiatives.models import Initiative, PendingProposal
from boucle.during.initiatives.queries import fiche
from boucle.during.initiatives.views.fiche import set_page_context
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages, ids, text
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

MAX_SIMILAR = 3


class InitiativePages(ContributionPages):
    app_name = "initiatives"
    templates = {
        "propose": "initiatives/contribution/propose.html",
        "receipt": "initiatives/contribution/receipt.html",
        "follow": "initiatives/contribution/follow.html",
        "revise": "initiatives/contribution/revise.html",
        "stale": "initiatives/contribution/stale.html",
    }
    my_label = gettext_lazy("my listing")
    your_label = gettext_lazy("your listing")
    receipt_title = gettext_lazy("Thank you, we have received your listing")
    what_follows = gettext_lazy("Referents read it.")

    def find(self, request: HttpRequest, secret: str) -> Initiative | None:
        contribution = fiche.find_by_secret(secret)
        if contribution is None:
            return None
        set_page_context(request, contribution)
        return contribution.initiative

    def get_extra_context(self, own: Initiative) -> dict[str, Any]:
        return {"photo": fiche.get_photo(own.contribution)}

    def list_history(self, contribution: Contribution) -> list[lifecycle_queries.HistoryEntry]:
        return fiche.list_author_history(contribution)

    def build_form(self, request: HttpRequest, own: Initiative) -> propose.ReviseForm:
        contribution = own.contribution
        territory = fiche.get_home_territory(contribution)
        initial = initiative.build_initiative_initial(lifecycle_queries.get_latest_content(contribution), territory)
        initial["seen"] = lifecycle_queries.get_version(contribution)
        form_args = (form_pages.get_post_data(request), request.FILES or None)
        return propose.ReviseForm(*form_args, territory=territory, situation=contribution.situation, initial=initial)

    def save_form(self, own: Initiative, form: propose.ReviseForm, by: lifecycle_rules.Principal) -> None:
        data = form.cleaned_data
        proposals.revise_initiative(
            contribution=own.contribution,
            content=form.content() | ({"photo": ""} if data["without_photo"] else {}),
            by=by,
            note=data["note"],
            seen=data["seen"],
            photo=data["photo"],
            description=data["photo_description"],
        )

    def erase_all(self, *, contribution: Contribution, by: lifecycle_rules.Principal) -> None:
        proposals.erase_initiative(contribution=contribution, by=by)


PAGES = InitiativePages()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def propose_fiche(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Propose a fiche without an account. `situation` selects one other than the current situation."""
    territory = layout.get_served_territory_or_404(slug)
    situation = layout.get_requested_situation(territory, request.GET.get("situation", ""))
    layout.set_page_context(request, territory, situation)
    if request.method != "POST" and situation is not None and situation.is_closed:
        situation = None
    form = propose.ProposeForm(
        form_pages.get_post_data(request),
        request.FILES or None,
        territory=territory,
        situation=situation,
        visitor=guard_rules.get_visitor(request),
        initial=_build_initial(request),
    )

    def save() -> ProposalResult | HttpResponse:
        duplicates = (
            []
            if form.cleaned_data["is_seen"] or form.is_urgent
            else _find_similar(form.home, situation, form.content())
        )
        if duplicates:
            form.replace_value("is_seen", "1")
            return PAGES.render_form(request, form, {"duplicates": duplicates})
        return _submit_proposal(request, form, situation)

    return PAGES.handle_proposal(request, form, save, {})


def _build_initial(request: HttpRequest) -> dict[str, Any]:
    wanted = {"title": request.GET.get("q", ""), "theme": request.GET.get("theme", "")}
    wanted["commune"] = request.GET.get("ou", "")
    initial = {name: text.clean_line(value)[:120] for name, value in wanted.items() if value}
    if (audience := request.GET.get("public")) in enums.PARENTS_FILTERS:
        return {"theme": enums.CHILDREN_THEME, "audiences": ["families", audience], **initial}
    return initial


def _find_similar(
    territory: Territory, situation: Situation | None, content: dict[str, Any]
) -> list[similarity.Similar]:
    point = (content["lat"], content["lon"]) if content.get("lat") is not None else None
    theme = next(iter(situations_queries.list_themes_by_slug([content["theme"]])), None)
    similar_contributions = similarity.list_similar(
        content["title"], content["text"], territory, theme, point, kind="initiative", situation=situation
    )
    return similar_contributions[:MAX_SIMILAR]


def _submit_proposal(
    request: HttpRequest, form: propose.ProposeForm, situation: Situation | None
) -> ProposalResult | HttpResponse:
    """Submit the proposal. If the form has no valid proof of work, store it until it is confirmed by email."""
    data = form.cleaned_data
    common: dict[str, Any] = {
        "territory": form.place,
        "content": form.content(),
        "contact": form.contact(),
        "situation": situation,
        "form_key": data["key"],
        "photo": data["photo"],
        "description": data["photo_description"],
    }
    if form.has_valid_proof:
        return proposals.propose_initiative(
            **common,
            by=lifecycle_rules.Principal(user=current_user.get_member_or_none(request)),
            is_urgent=form.is_urgent,
        )
    proposals.create_pending_proposal(**common)
    return render(request, "initiatives/wait.html", {"title": data["title"]})


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def confirm_pending_proposal(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Confirm a proposal from its emailed link. It takes a POST, because mail scanners open links too."""
    waiting_proposals = PendingProposal.objects.select_related("territory", "situation", "contact")
    pending = waiting_proposals.filter(secret_hash=ids.hash_secret(secret)).first()
    if pending is None:
        return PAGES.render_invalid_link(request)
    layout.set_page_context(request, pending.territory, pending.situation)
    if request.method != "POST":
        return render(request, "initiatives/confirm.html", {"title": pending.content["title"]})
    try:
        result = proposals.confirm_proposal(pending=pending)
    except lifecycle_rules.NotAllowedError as error:
        context = {"title": pending.content["title"], "message": str(error)}
        return render(request, "initiatives/confirm.html", context, status=form_pages.STATUS_INVALID)
    return PAGES.render_receipt(request, result, {"has_email": True})


@require_POST
def similar_fiches(request: HttpRequest, slug: str) -> HttpResponse:
    """Return an HTML fragment of the fiches similar to the one being entered."""
    territory = layout.get_group_or_404(slug)
    situation = layout.get_requested_situation(territory, request.GET.get("situation", ""))
    data = {name: text.clean_line(request.POST.get(name, ""))[:500] for name in ("title", "text", "theme", "point")}
    point = reader.find_point(data["point"], inside=territory) if data["point"] else None
    lat, lon = point or (None, None)
    content = {**data, "lat": lat, "lon": lon}
    duplicates = _find_similar(territory, situation, content) if len(data["title"]) > 3 else []
    return render(request, "initiatives/similar.html", {"duplicates": duplicates})
