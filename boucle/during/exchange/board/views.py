"""The pages of a dispatcher: the board, a need typed during a call, and one need followed to its end."""

from collections.abc import Callable

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.during.exchange.asking import actions as asking
from boucle.during.exchange.asking.forms import CallForm, CaresForm
from boucle.during.exchange.asking.views import PAGES
from boucle.during.exchange.board import commands, listing
from boucle.during.exchange.board.callbacks import prepare_callbacks
from boucle.during.exchange.deciding.queries import find_least_trust, find_phone, list_cares
from boucle.during.exchange.enums import NO_CARE, RUNNING, Stage, Trust
from boucle.during.exchange.matching import searching
from boucle.during.exchange.matching.actions import PrivateSummary
from boucle.during.exchange.matching.notes import WithheldNote
from boucle.during.exchange.models import Match, Need
from boucle.during.exchange.queries import annotate_warnings, get_unattended_since
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

CALLBACKS_ON_BOARD = 5


def for_dispatcher(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """For somebody who is signed in; kept by no cache."""
    return never_cache(login_required(view))


def get_user(request: HttpRequest) -> User:
    assert isinstance(request.user, User), "behind for_dispatcher"
    return request.user


def enter_board(request: HttpRequest, slug: str) -> Territory:
    """Of a territory that is open or not yet. Raises Http404 for none, PermissionDenied for whoever may not see it."""
    place = territories.by_slug(slug)
    if place is None:
        raise Http404
    accounts.check(request.user, Right.SEE, territory_id=place.pk, theme_id=None)
    standing.stand(request, place, situations.current(place))
    return place


@require_safe
@for_dispatcher
def show_board(request: HttpRequest, slug: str) -> HttpResponseBase:
    place = enter_board(request, slug)
    context = {
        "place": place,
        "page": Paginator(listing.select_board(place, request.user), listing.PAGE_SIZE).get_page(
            request.GET.get("page")
        ),
        "callbacks": Paginator(listing.select_callbacks(place, request.user), CALLBACKS_ON_BOARD).page(1),
        "phone": find_phone(place),
        "over": listing.list_over(place, request.user),
        "shortages": listing.list_shortages(place, request.user),
        "ask_address": request.build_absolute_uri(reverse("exchange:offer_help", args=[place.slug])),
    }
    return render(request, "exchange/board/board.html", context)


@require_safe
@for_dispatcher
def list_callbacks(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, user = enter_board(request, slug), get_user(request)
    page = Paginator(listing.select_callbacks(place, user), listing.PAGE_SIZE).get_page(request.GET.get("page"))
    context = {"place": place, "page": page, "callbacks": prepare_callbacks(page, user)}
    return render(request, "exchange/board/callbacks.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def write_for_caller(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Typed while the person is on the telephone, or from a slip of paper."""
    place = enter_board(request, slug)
    form = CallForm(attempts.typed(request), territory=place)
    made: list[lifecycle.Proposed] = []

    def write() -> None:
        made.append(
            asking.take_need(
                territory=form.place,
                content=form.content(),
                contact=form.contact(),
                user=get_user(request),
                is_by_agent=True,
                follow=PAGES.find_path,
                alarm=form.alarm,
            )
        )

    if attempts.attempt(form, write):
        if made[0].is_new:
            messages.success(request, _("The request is recorded."))
        else:
            messages.info(request, _("This person had asked for the same thing already: here it is."))
        return redirect("exchange:dispatch", made[0].contribution.reference)
    return render(request, "exchange/board/call.html", {"place": place, "form": form}, status=attempts.status_of(form))


def find_need(request: HttpRequest, reference: str) -> tuple[Need, User]:
    """Raises Http404 for none, PermissionDenied for whoever may not follow it."""
    need = Need.objects.select_related("contribution__territory", "contribution__theme").filter(
        contribution__reference=reference
    )
    found = annotate_warnings(need).first()
    if found is None:
        raise Http404
    row = found.contribution
    accounts.check(request.user, Right.SEE, territory_id=row.territory_id, theme_id=row.theme_id)
    standing.dress(request, row.territory)
    return found, get_user(request)


@require_safe
@for_dispatcher
def show_need(request: HttpRequest, reference: str) -> HttpResponseBase:
    erased = Contribution.objects.filter(kind="need", reference=reference).exclude(erased_at=None).first()
    if erased:  # emails to staff still link here
        accounts.check(request.user, Right.SEE, territory_id=erased.territory_id, theme_id=erased.theme_id)
        messages.info(request, _("This request was deleted at its author’s request."))
        return redirect("exchange:board", erased.territory.slug)
    return render(request, "exchange/board/need.html", _build_need_context(request, *find_need(request, reference)))


def _build_need_context(request: HttpRequest, need: Need, user: User) -> dict[str, object]:
    """Contact details take one more press, and are logged; an emergency or a report shows them at once."""
    cares, reference = list_cares(need), need.contribution.reference
    matches = list(need.matches.select_related("offer__contribution__territory").prefetch_related("notes"))
    _name_helpers(matches, user)
    running = next((match for match in matches if match.standing in RUNNING), None)
    reported = [match for match in matches if match.is_reported]
    notifications = list(need.notifications.select_related("letter", "contact", "called_by", "match"))
    context: dict[str, object] = {
        "need": need,
        "row": need.contribution,
        "running": running,
        "reported": reported,
        "past": [match for match in matches if match.ended_at],
        "notifications": notifications,
        "callbacks": prepare_callbacks([each for each in notifications if each.is_callback], user),
        "cares": cares,
        "cares_form": CaresForm(initial={"cares": [] if need.are_cares_unknown and not cares else cares or [NO_CARE]}),
        "least_trust": find_least_trust(need),
        "may_claim": need.owner != user or get_unattended_since(need) is not None,
        "press": f"{reverse('exchange:press', args=[reference])}?seen={len(need.danger_text)}",
    }
    if "who" in request.GET or need.is_urgent or reported:
        helpers = [match.offer_id for match in matches if match.is_reported or match == running]
        helper_contacts = list(Contact.objects.filter(contribution__in=helpers))
        lifecycle.note_reading(contacts=helper_contacts, reader=user)
        contacts = lifecycle.read_contacts(contribution=need.contribution, reader=user)
        context |= {"shows_contacts": True, "contacts": contacts, "helpers": helper_contacts}
    if need.stage == Stage.WAITING and need.is_open:
        candidates, strangers = searching.find_candidates(need), searching.find_strangers(need)
        context |= {"candidates": candidates, "strangers": strangers, "trusts": Trust.choices}
    return context


def _name_helpers(matches: list[Match], reader: User) -> None:
    """A report taken by phone must be filed against the right volunteer."""
    met = [match.offer_id for match in matches if match.agreed_at]
    contacts = {each.contribution_id: each for each in Contact.objects.filter(contribution__in=met)}
    lifecycle.note_reading(contacts=contacts.values(), reader=reader)
    for match in matches:
        match.helper_name = contacts[match.offer_id].name if match.offer_id in contacts else ""


@require_POST
@for_dispatcher
def press(request: HttpRequest, reference: str) -> HttpResponseBase:
    need, user = find_need(request, reference)
    row, name = need.contribution, request.POST.get("do", "")
    accounts.check(user, Right.DECIDE, territory_id=row.territory_id, theme_id=row.theme_id)
    if name not in commands.COMMANDS:
        raise Http404
    seen = request.GET.get("seen", "")
    try:
        commands.run_command(name, request.POST, need, user, seen=seen)
    except PrivateSummary as error:
        context = {**_build_need_context(request, need, user), "summary": request.POST["summary"], "error": str(error)}
        return render(request, "exchange/board/need.html", context, status=attempts.REFUSED)
    except WithheldNote as error:
        messages.error(request, str(error))
        context = {**_build_need_context(request, need, user), "draft": request.POST["text"]}
        return render(request, "exchange/board/need.html", context, status=attempts.REFUSED)
    except NotPossible as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("It is saved."))
    place = territories.by_slug(request.POST.get("callbacks", ""))
    return redirect("exchange:callbacks", place.slug) if place else redirect("exchange:dispatch", reference)
