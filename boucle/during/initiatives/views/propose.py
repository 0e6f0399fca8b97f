"""An initiative is proposed on one page, without an account, then followed by its private link."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.commons.search.words import likeness
from boucle.during.initiatives import actions
from boucle.during.initiatives.actions import propose as actions_propose
from boucle.during.initiatives.forms import initiative as initial_forms
from boucle.during.initiatives.forms import propose as forms
from boucle.during.initiatives.models import Initiative, Waiting
from boucle.during.initiatives.queries import fiche as queries
from boucle.during.initiatives.views import frames
from boucle.foundation.accounts.views import who
from boucle.foundation.core import ids, text
from boucle.foundation.guard import rules as guard
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries as contributions
from boucle.foundation.lifecycle import rules as lifecycle
from boucle.foundation.lifecycle.actions import Proposed
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.addresses import finding as addresses
from boucle.foundation.territories.models import Territory

MOST_SIMILAR = 3
REFUSED = 422


class InitiativePages(ContributionPages):
    room = "initiatives"
    templates = {
        "propose": "initiatives/contribution/propose.html",
        "receipt": "initiatives/contribution/receipt.html",
        "follow": "initiatives/contribution/follow.html",
        "revise": "initiatives/contribution/revise.html",
        "stale": "initiatives/contribution/stale.html",
    }
    mine, yours = gettext_lazy("my fiche"), gettext_lazy("your fiche")
    arrived = gettext_lazy("Thank you, your fiche has arrived")
    what_follows = gettext_lazy("Referents read it.")

    def find(self, request: HttpRequest, secret: str) -> Initiative | None:
        contribution = queries.by_secret(secret)
        if contribution is None:
            return None
        place = queries.find_home_of_fiche(contribution)
        standing.stand(request, place, queries.situation(contribution, place))
        return contribution.initiative

    def describe(self, own: Initiative) -> dict[str, Any]:
        return {"photo": queries.photo(own.contribution)}

    def list_history(self, contribution: Contribution) -> list[contributions.HistoryLine]:
        return queries.author_history(contribution)

    def make_form(self, request: HttpRequest, own: Initiative) -> forms.ReviseForm:
        contribution = own.contribution
        place = queries.find_home_of_fiche(contribution)
        initial = initial_forms.fill_initiative_form(contributions.corrected(contribution), place)
        initial["seen"] = contributions.last_number(contribution)
        sent = (attempts.typed(request), request.FILES or None)
        return forms.ReviseForm(*sent, territory=place, situation=contribution.situation, initial=initial)

    def save_form(self, own: Initiative, form: forms.ReviseForm, by: lifecycle.By) -> None:
        typed = form.cleaned_data
        actions_propose.revise_initiative(
            contribution=own.contribution,
            content=form.content() | ({"photo": ""} if typed["without_photo"] else {}),
            by=by,
            note=typed["note"],
            seen=typed["seen"],
            photo=typed["photo"],
            description=typed["photo_description"],
        )

    def erase_all(self, *, contribution: Contribution, by: lifecycle.By) -> None:
        actions.erase(contribution=contribution, by=by)


PAGES = InitiativePages()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@accepts_help_requests
def propose_fiche(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Proposes a fiche on one page, without an account; `situation` names another one than the current."""
    place = standing.open_territory(slug)
    situation = frames.asked_situation(place, request.GET.get("situation", ""))
    standing.stand(request, place, situation)
    if request.method != "POST" and situation is not None and situation.is_closed:
        situation = None
    form = forms.ProposeForm(
        attempts.typed(request),
        request.FILES or None,
        territory=place,
        situation=situation,
        visitor=guard.visitor(request),
        initial=typed_before(request),
    )

    def write() -> Proposed | HttpResponse:
        close = [] if form.cleaned_data["is_seen"] or form.is_urgent else alike(place, situation, form.content())
        if close:
            form.renew("is_seen", "1")
            return PAGES.show_form(request, form, {"close": close})
        return send_fiche(request, form, situation)

    return PAGES.receive_proposal(request, form, write, {})


def typed_before(request: HttpRequest) -> dict[str, str]:
    """What a link may fill in: from an empty search, the words that found nothing."""
    wanted = {"title": request.GET.get("q", ""), "theme": request.GET.get("theme", "")}
    wanted["commune"] = request.GET.get("ou", "")
    return {name: text.clean_line(value)[:120] for name, value in wanted.items() if value}


def alike(place: Territory, situation: Situation | None, content: dict[str, Any]) -> list[likeness.Similar]:
    point = (content["lat"], content["lon"]) if content.get("lat") is not None else None
    theme = next(iter(situations.themes_by_slug([content["theme"]])), None)
    similar_contributions = likeness.list_similar(
        content["title"], content["text"], place, theme, point, kind="initiative", situation=situation
    )
    return similar_contributions[:MOST_SIMILAR]


def send_fiche(request: HttpRequest, form: forms.ProposeForm, situation: Situation | None) -> Proposed | HttpResponse:
    """Without a proof that its sender is no robot, it waits until they open a link sent by mail."""
    typed = form.cleaned_data
    common: dict[str, Any] = {
        "territory": form.place,
        "content": form.content(),
        "contact": form.contact(),
        "situation": situation,
        "form_key": typed["key"],
        "photo": typed["photo"],
        "description": typed["photo_description"],
    }
    if form.is_proven:
        return actions_propose.propose_initiative(
            **common, by=lifecycle.By(user=who.reader(request)), is_urgent=form.is_urgent
        )
    actions_propose.keep_waiting_proposal(**common)
    return render(request, "initiatives/wait.html", {"title": typed["title"]})


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def confirm_fiche(request: HttpRequest, secret: str) -> HttpResponseBase:
    """The link of a mail: a page with one button, for machines open links too; then the receipt."""
    waiting_proposals = Waiting.objects.select_related("territory", "situation", "contact")
    waiting = waiting_proposals.filter(secret_hash=ids.digest(secret)).first()
    if waiting is None:
        return PAGES.say_stale(request)
    standing.stand(request, territories.open_around(waiting.territory), waiting.situation)
    if request.method != "POST":
        return render(request, "initiatives/confirm.html", {"title": waiting.content["title"]})
    try:
        made = actions_propose.confirm_proposal(waiting=waiting)
    except lifecycle.NotPossible as refused:
        context = {"title": waiting.content["title"], "said": str(refused)}
        return render(request, "initiatives/confirm.html", context, status=REFUSED)
    return PAGES.give_receipt(request, made, {"has_email": True})


@require_POST
def similar(request: HttpRequest, slug: str) -> HttpResponse:
    """The fragment beside the form: fiches that look like what is being typed."""
    place = standing.open_territory(slug)
    situation = frames.asked_situation(place, request.GET.get("situation", ""))
    typed = {name: text.clean_line(request.POST.get(name, ""))[:500] for name in ("title", "text", "theme", "point")}
    point = addresses.find_point(typed["point"], inside=place) if typed["point"] else None
    lat, lon = point or (None, None)
    content = {**typed, "lat": lat, "lon": lon}
    close = alike(place, situation, content) if len(typed["title"]) > 3 else []
    return render(request, "initiatives/similar.html", {"close": close})
