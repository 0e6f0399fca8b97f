"""The pages of a circle: open, join, read, ask, leave."""

from pathlib import Path
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.during.exchange.circles import actions
from boucle.during.exchange.models import Circle, CircleNote, Member
from boucle.foundation.core import ids, ready, tokens
from boucle.foundation.core.fields import LineField
from boucle.foundation.documents import engine as documents
from boucle.foundation.documents import exports
from boucle.foundation.guard import rules as guard
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing

NOTES_PER_PAGE = 50
POSTER = Path(__file__).parents[1] / "templates" / "exchange" / "poster.typ"


class JoinForm(GuardedForm):
    nickname = LineField(
        label=gettext_lazy("What your neighbours call you"),
        max_length=40,
        widget=forms.TextInput(attrs={"autocomplete": "nickname"}),
        error_messages={"required": gettext_lazy("Choose a name that your neighbours know.")},
    )


class OpenForm(JoinForm):
    name = LineField(
        label=gettext_lazy("Which building, street or village?"),
        help_text=gettext_lazy("As on the letter boxes: “12 rue du Lavoir”."),
        max_length=80,
        error_messages={"required": gettext_lazy("Say which building, street or village it is for.")},
    )
    field_order = ("name", "nickname")


def find_circle(request: HttpRequest, code: str) -> Circle:
    circle = Circle.objects.select_related("territory").filter(code=ids.clean_code(code)).first()
    if circle is None:
        raise Http404
    standing.dress(request, circle.territory)
    return circle


def find_member(request: HttpRequest, circle: Circle) -> Member | None:
    secret = request.COOKIES.get(f"boucle_circle_{circle.code}", "")
    return circle.members.filter(secret_hash=ids.digest(secret)).first() if secret else None


def remember(circle: Circle, secret: str) -> HttpResponse:
    """Their device opens the circle from then on."""
    address = reverse("exchange:circle", args=[circle.code])
    response = redirect(address)
    tokens.set_device_cookie(response, f"boucle_circle_{circle.code}", secret, path=address)
    return response


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def open_circle(request: HttpRequest, slug: str) -> HttpResponseBase:
    place = standing.enter_territory(request, slug)
    form = OpenForm(attempts.typed(request), visitor=guard.visitor(request))
    made: list[tuple[Circle, str]] = []

    def create() -> None:
        typed = form.cleaned_data
        made.append(actions.open_circle(territory=place, name=typed["name"], nickname=typed["nickname"]))

    if attempts.attempt(form, create):
        return remember(*made[0])
    context = {"place": place, "form": form, "title": _("Open a circle"), "button": _("Open the circle")}
    context["must_prove"] = form.visitor.is_warm
    return ready.private(
        standing.render_page(request, "exchange/circles/join.html", context, status=attempts.status_of(form))
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def type_code(request: HttpRequest) -> HttpResponseBase:
    """For whoever reads the poster."""
    typed = ids.clean_code(request.POST.get("code", ""))
    if typed and Circle.objects.filter(code=typed).exists():
        return redirect("exchange:circle", typed)
    sentence = _("No circle has this code: look at the poster once more.") if request.method == "POST" else ""
    context = {"typed": request.POST.get("code", "")[:20], "sentence": sentence}
    return render(request, "exchange/circles/code.html", context, status=422 if sentence else 200)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_circle(request: HttpRequest, code: str) -> HttpResponseBase:
    """Joins, then shows what neighbours ask and say."""
    circle = find_circle(request, code)
    member = find_member(request, circle)
    if member is None:
        form = JoinForm(attempts.typed(request), visitor=guard.visitor(request))
        joined: list[str] = []
        if attempts.attempt(
            form,
            lambda: joined.append(actions.join_circle(circle=circle, nickname=form.cleaned_data["nickname"])),
        ):
            return remember(circle, joined[0])
        context: dict[str, Any] = {
            "place": circle.territory,
            "form": form,
            "title": circle.name,
            "button": _("Join the circle"),
        }
        context["must_prove"] = form.visitor.is_warm
        page = standing.render_page(request, "exchange/circles/join.html", context, status=attempts.status_of(form))
        return ready.private(page)
    notes = _select_threads(member).select_related("member", "need").prefetch_related("replies__member")
    context = {
        "circle": circle,
        "member": member,
        "notes": Paginator(notes.order_by("is_settled", "-pk"), NOTES_PER_PAGE).get_page(request.GET.get("page")),
        "members": circle.members.all(),
        "count": circle.members.filter(is_pending=False).count(),
        "place": circle.territory,
    }
    template = "exchange/circles/pending.html" if member.is_pending else "exchange/circles/circle.html"
    return ready.private(standing.render_page(request, template, context))


def _select_threads(member: Member) -> QuerySet[CircleNote]:
    """Only what was written since they joined: its authors knew who would read it."""
    return member.circle.notes.filter(answers=None, at__gte=member.joined_at)


def find_member_or_404(request: HttpRequest, code: str) -> Member:
    member = find_member(request, find_circle(request, code))
    if member is None or member.is_pending:
        raise Http404
    return member


@never_cache
@require_POST
def write(request: HttpRequest, code: str) -> HttpResponseBase:
    """A note of a member, or an answer to one."""
    member = find_member_or_404(request, code)
    number = request.POST.get("answers", "")
    answers = (
        _select_threads(member).filter(pk=int(number)).first() if number.isdecimal() and len(number) < 16 else None
    )
    attempts.act(
        request, "", lambda: actions.write_note(member=member, text=request.POST.get("text", ""), answers=answers)
    )
    return redirect("exchange:circle", member.circle.code)


@never_cache
@require_POST
def settle(request: HttpRequest, code: str, number: int) -> HttpResponseBase:
    member = find_member_or_404(request, code)
    note = CircleNote.objects.filter(circle=member.circle, pk=number).first()
    if note is not None:
        attempts.act(request, _("It is saved."), lambda: actions.settle_note(note=note, member=member))
    return redirect("exchange:circle", member.circle.code)


@never_cache
@require_POST
def manage_member(request: HttpRequest, code: str, number: int) -> HttpResponseBase:
    keeper = find_member_or_404(request, code)
    member = get_object_or_404(keeper.circle.members, pk=number)
    action = actions.approve_member if request.POST.get("do") == "approve" else actions.remove_member
    attempts.act(request, _("It is saved."), lambda: action(member=member, by=keeper))
    return redirect("exchange:circle", keeper.circle.code)


@never_cache
@require_POST
def quit_circle(request: HttpRequest, code: str) -> HttpResponseBase:
    member = find_member_or_404(request, code)
    actions.leave_circle(member=member)
    return redirect("exchange:start", standing.find_place(request).slug)


@require_safe
def print_poster(request: HttpRequest, code: str) -> HttpResponse:
    """For the stairwell."""
    circle = find_member_or_404(request, code).circle
    address = request.build_absolute_uri(reverse("exchange:circle", args=[circle.code]))
    content = {
        "language": (get_language() or "fr")[:2],
        "name": circle.name,
        "code": circle.code,
        "address": request.build_absolute_uri(reverse("exchange:circle_code")).partition("://")[2],
        "words": {
            "title": _("Neighbours, let us help one another"),
            "how": _("Scan, or type the code. A nickname is enough."),
            "what": _("Ask for a hand, lend a tool, look after one another during the cuts."),
        },
    }
    pdf = exports.pdf(POSTER, content, {"code.svg": documents.qr_picture(address).encode()})
    return ready.private(HttpResponse(pdf, content_type="application/pdf"))
