"""Pages of watched sources: what is watched for a territory, a new source, a file of messages."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.during.watch import actions
from boucle.during.watch import queries as rooms
from boucle.during.watch.enums import SourceVariety
from boucle.during.watch.models import Source
from boucle.during.watch.sources import changes, coverage, files, finding, queries, ready, words
from boucle.during.watch.sources.asking import Trouble
from boucle.during.watch.sources.forms import AddressForm, MessagesForm, SourceForm
from boucle.during.watch.sources.rooms import list_open_situations
from boucle.during.watch.views import for_members
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

HEAVIEST = 10 * 1024 * 1024  # bytes


def enter_territory(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    """For the members who see everything in it."""
    place = territories.by_slug(slug)
    if place is None:
        raise Http404
    accounts.check(request.user, Right.SEE, territory_id=place.pk, theme_id=None)
    assert isinstance(request.user, User)
    standing.stand(request, place, None)
    return place, request.user


@require_safe
@for_members
def list_watched(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, user = enter_territory(request, slug)
    sources = queries.list_sources(place)
    context = {
        "place": place,
        "sources": [(each, words.say_trouble(each.trouble), queries.find_page(each)) for each in sources],
        "alerts": queries.list_alerts_in_force(place),
        "stale": [source for source in coverage.get_coverage(place).failing if source.read_at],
        "form": AddressForm(),
        "can_change": accounts.can(user, Right.DECIDE, territory_id=place.pk, theme_id=None),
        "ready": ready.list_ready_sources(place, sources),
        "is_lived": list_open_situations().filter(territory=place).exists(),
    }
    return render(request, "watch/sources/sources.html", context)


@require_POST
@for_members
def look_at_source(request: HttpRequest, slug: str) -> HttpResponseBase:
    """What an address is, and what it would bring; nothing is kept yet."""
    place, user = enter_territory(request, slug)
    changes.check_decides(place, user)
    form = AddressForm(request.POST)
    found = None
    if form.is_valid():
        try:
            found = finding.find_source(form.cleaned_data["address"])
        except Trouble as trouble:
            form.add_error("address", words.say_trouble(trouble.code))
    context: dict[str, Any] = {"place": place, "form": form, "found": found}
    if found is not None:
        given = {name: getattr(found, name) for name in ("name", "address", "variety", "query")}
        context |= {"kept": SourceForm(initial=given), "variety": found.variety.label}
    return render(request, "watch/sources/found.html", context, status=200 if found else attempts.status_of(form))


@require_POST
@for_members
def add_found_source(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, user = enter_territory(request, slug)
    form = SourceForm(request.POST)

    def add() -> None:
        said = form.cleaned_data
        variety = SourceVariety(said.pop("variety"))
        changes.add_source(territory=place, user=user, variety=variety, **said)

    if attempts.attempt(form, add):
        messages.success(request, _("It is watched from now on."))
        return redirect("watch:sources", place.slug)
    context = {"place": place, "form": AddressForm(), "kept": form, "found": None}
    return render(request, "watch/sources/found.html", context, status=attempts.status_of(form))


@require_POST
@for_members
def change_source(request: HttpRequest, number: int) -> HttpResponseBase:
    """One button of the list: `do` is off, on or remove. On again, it is read at once."""
    source = Source.objects.select_related("territory").filter(pk=number).first()
    if source is None:
        raise Http404
    place, user = enter_territory(request, source.territory.slug)
    wanted = request.POST.get("do", "")
    if wanted == "remove":
        changes.remove_source(source=source, user=user)
        messages.success(request, _("It is watched no more. What it brought stays."))
    elif wanted in ("on", "off"):
        changes.switch_source(source=source, user=user, is_on=wanted == "on")
        messages.success(request, _("It is read in a moment.") if wanted == "on" else _("It is left alone."))
    return redirect("watch:sources", place.slug)


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def bring_file(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Messages from a file; the answer says what was taken, and what was not."""
    place, user = enter_territory(request, slug)
    form = MessagesForm(place, attempts.typed(request), request.FILES or None)
    result: dict[str, Any] = {}
    if attempts.attempt(form, lambda: result.update(take_file(form, user))):
        return render(request, "watch/sources/brought.html", {"place": place, **result})
    return render(request, "watch/sources/file.html", {"place": place, "form": form}, status=attempts.status_of(form))


def take_file(form: MessagesForm, user: User) -> dict[str, Any]:
    file, situation = form.cleaned_data["file"], form.cleaned_data["situation"]
    if file.size > HEAVIEST:
        raise NotPossible(
            _("The file weighs more than %(most)s MB: cut it in several.") % {"most": HEAVIEST // 1024**2}
        )
    brought = files.read_messages(file, file.name)
    room = actions.open_room(situation)
    seat = rooms.find_seat(room, user)
    count = files.bring_messages(
        room=room, user=user, role=seat.role if seat else "", name=file.name, drafts=brought.drafts
    )
    return {"room": room, "brought": brought, "count": count, "known": len(brought.drafts) - count}
