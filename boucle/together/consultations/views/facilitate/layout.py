"""Access checks, navigation tabs and rendering shared by the facilitator's pages."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import NoReverseMatch, reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.together.consultations import rules
from boucle.together.consultations.enums import Access, Method, Stage
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.views import layout

HTTP_UNPROCESSABLE = 422
View = Callable[..., HttpResponseBase]


@dataclass(frozen=True)
class Tab:
    label: Any  # lazy
    url: str
    is_current: bool


TABS: tuple[tuple[str, Any, frozenset[Method]], ...] = (
    ("facilitate", gettext_lazy("Where it stands"), frozenset(Method)),
    ("consent_desk", gettext_lazy("Proposal and objections"), frozenset({Method.CONSENT})),
    ("items", gettext_lazy("What is asked"), frozenset(Method) - {Method.CONSENT}),
    ("rule", gettext_lazy("Rule"), frozenset(Method)),
    ("panel", gettext_lazy("People"), frozenset(Method)),
    ("rounds", gettext_lazy("Rounds"), frozenset(Method) - {Method.CONSENT}),
    ("coding", gettext_lazy("Coding"), frozenset({Method.DELPHI})),
    ("reasons", gettext_lazy("Reasons"), frozenset({Method.DELPHI, Method.VOTE})),
    ("groups", gettext_lazy("Groups"), frozenset({Method.OPINIONS})),
    ("paper", gettext_lazy("Paper sheets"), frozenset(Method) - {Method.CONSENT}),
    ("decision", gettext_lazy("Decision"), frozenset(Method)),
)


CODER_ROUTES = frozenset({"coding", "reasons"})  # open to coders who are not facilitators


def private_login_required(view: View) -> View:
    return never_cache(login_required(view))


def get_facilitated(
    request: HttpRequest, reference: str, check: Callable[[Consultation, Any], None] = rules.check_facilitate
) -> tuple[Consultation, User]:
    """Return the consultation and the user. Raise Http404 if it does not exist, or whatever `check` raises."""
    consultation = layout.get_or_404(reference)
    check(consultation, request.user)
    assert isinstance(request.user, User)
    return layout.set_page_context(request, consultation), request.user


def render_page(
    request: HttpRequest, consultation: Consultation, template: str, extra_context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    context = {**build_layout_context(request, consultation), "Stage": Stage, **extra_context}
    return render(request, f"consultations/facilitate/{template}.html", context, status=status)


def build_layout_context(request: HttpRequest, consultation: Consultation) -> dict[str, Any]:
    can_coordinate = accounts_rules.can_coordinate(request.user, consultation.contribution.territory_id)
    return {"row": consultation, "parts": _list_tabs(request, consultation), "can_coordinate": can_coordinate}


def _list_tabs(request: HttpRequest, consultation: Consultation) -> list[Tab]:
    tabs = []
    is_coder = not rules.can_facilitate(consultation, request.user)
    for route, label, methods in TABS:
        is_available = Method(consultation.method) in methods and (route in CODER_ROUTES or not is_coder)
        url = _get_tab_url(route, consultation) if is_available else ""
        if url and not (
            route == "panel" and consultation.access == Access.PUBLIC and consultation.method == Method.OPINIONS
        ):
            tabs.append(Tab(label, url, request.path == url))
    current_url = max((tab.url for tab in tabs if request.path.startswith(tab.url)), key=len, default="")
    return [Tab(tab.label, tab.url, tab.url == current_url) for tab in tabs]


def _get_tab_url(route: str, consultation: Consultation) -> str:
    try:
        return reverse(f"consultations:{route}", args=[consultation.contribution.reference])
    except NoReverseMatch:
        return ""


def redirect_to_route(route: str, consultation: Consultation) -> HttpResponse:
    return redirect(f"consultations:{route}", consultation.contribution.reference)


def redirect_to_url(url: str) -> HttpResponse:
    return redirect(url)


def flash_saved(request: HttpRequest) -> None:
    messages.success(request, _("It is saved."))
