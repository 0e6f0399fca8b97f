"""Views of circles: private groups of neighbours, whose members are recognised by a cookie instead of an account."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.during.mutual_aid.circles import actions
from boucle.during.mutual_aid.models import Circle, CircleNote, Member
from boucle.foundation.core import form_pages, ids, page_cache, tokens
from boucle.foundation.core.fields import FlagField, IdField, LineField, TextField
from boucle.foundation.core.forms import ButtonForm, CommandForm
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.situations.views import layout

NOTES_PER_PAGE = 20
POSTER_TEMPLATE = Path(__file__).parents[1] / "templates" / "mutual_aid" / "poster.typ"


class JoinForm(GuardedForm):
    nickname = LineField(
        label=gettext_lazy("Your first name or nickname"),
        max_length=40,
        widget=forms.TextInput(attrs={"autocomplete": "nickname"}),
        error_messages={"required": gettext_lazy("Choose a name that your neighbours know.")},
    )


class CreateCircleForm(JoinForm):
    name = LineField(
        label=gettext_lazy("Which building, street or village?"),
        help_text=gettext_lazy("As on the letter boxes: “12 rue du Lavoir”."),
        max_length=80,
        error_messages={"required": gettext_lazy("Enter the building, street or village.")},
    )
    field_order = ("name", "nickname")


class NoteForm(ButtonForm):
    answers = IdField()
    text = TextField()
    danger = FlagField()


def _get_circle_or_404(request: HttpRequest, code: str) -> Circle:
    circle = get_object_or_404(Circle.objects.select_related("territory"), code=ids.normalize_code(code))
    layout.set_page_territory(request, circle.territory)
    return circle


def _find_member(request: HttpRequest, circle: Circle) -> Member | None:
    secret = request.COOKIES.get(f"boucle_circle_{circle.code}", "")
    return circle.members.filter(secret_hash=ids.hash_secret(secret)).first() if secret else None


def _redirect_with_member_cookie(circle: Circle, secret: str) -> HttpResponse:
    url = reverse("mutual_aid:circle", args=[circle.code])
    response = redirect(url)
    tokens.set_device_cookie(response, f"boucle_circle_{circle.code}", secret, path=url)
    return response


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_circle(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Create a circle of neighbours."""
    territory = layout.enter_territory(request, slug)
    return _join_page(
        request,
        CreateCircleForm,
        lambda data: actions.create_circle(territory=territory, name=data["name"], nickname=data["nickname"]),
        place=territory,
        title=_("Create a circle"),
        button=_("Create the circle"),
    )


def _join_page(
    request: HttpRequest,
    form_class: type[JoinForm],
    save: Callable[[dict[str, Any]], tuple[Circle, str]],
    **context: Any,
) -> HttpResponseBase:
    visitor = guard_actions.count_visitor(request)
    response = form_pages.form_page(
        request,
        form_class,
        form_options={"visitor": visitor},
        save=save,
        next_url=lambda joined: _redirect_with_member_cookie(*joined),
        template="mutual_aid/circles/join.html",
        renderer=layout.render_page,
        must_prove=visitor.is_busy,
        **context,
    )
    return page_cache.mark_private(response)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def circle_detail(request: HttpRequest, code: str) -> HttpResponseBase:
    """Show a circle's notes to a member, or the join form to anybody else."""
    circle = _get_circle_or_404(request, code)
    member = _find_member(request, circle)
    if member is None:
        return _join_page(
            request,
            JoinForm,
            lambda data: (circle, actions.join_circle(circle=circle, nickname=data["nickname"])),
            place=circle.territory,
            title=circle.name,
            button=_("Join the circle"),
        )
    notes = _select_threads(member).select_related("member", "need").prefetch_related("replies__member")
    context = {
        "circle": circle,
        "member": member,
        "notes": Paginator(notes.order_by("is_settled", "-pk"), NOTES_PER_PAGE).get_page(request.GET.get("page")),
        "members": circle.members.all(),
        "count": circle.members.filter(is_pending=False).count(),
        "place": circle.territory,
    }
    template = "mutual_aid/circles/pending.html" if member.is_pending else "mutual_aid/circles/circle.html"
    return page_cache.mark_private(layout.render_page(request, template, context))


def _select_threads(member: Member) -> QuerySet[CircleNote]:
    """Return the threads started since the member joined. Older threads are hidden to protect their authors."""
    return member.circle.notes.filter(answers=None, at__gte=member.joined_at)


def _get_member_or_404(request: HttpRequest, code: str) -> Member:
    member = _find_member(request, _get_circle_or_404(request, code))
    if member is None or member.is_pending:
        raise Http404
    return member


@never_cache
@require_POST
def post_note(request: HttpRequest, code: str) -> HttpResponseBase:
    """Post a note or a reply in a circle."""
    member = _get_member_or_404(request, code)
    data = NoteForm.parse(request)
    answers = _select_threads(member).filter(pk=data["answers"]).first()
    text = data["text"]
    is_danger = data["danger"]
    form_pages.run_with_message(
        request, "", lambda: actions.post_note(member=member, text=text, answers=answers, declares_danger=is_danger)
    )
    return redirect("mutual_aid:circle", member.circle.code)


@never_cache
@require_POST
def resolve_or_delete_note(request: HttpRequest, code: str, number: int) -> HttpResponseBase:
    """Mark one's own note as settled or, as moderator, delete another member's."""
    member = _get_member_or_404(request, code)
    note = CircleNote.objects.filter(circle=member.circle, pk=number).first()
    if note is not None:
        form_pages.run_with_message(
            request, _("Your changes are saved."), lambda: actions.resolve_or_delete_note(note=note, member=member)
        )
    return redirect("mutual_aid:circle", member.circle.code)


@never_cache
@require_POST
def manage_member(request: HttpRequest, code: str, number: int) -> HttpResponseBase:
    """Approve or remove a member of a circle."""
    moderator = _get_member_or_404(request, code)
    member = get_object_or_404(moderator.circle.members, pk=number)
    action = actions.approve_member if CommandForm.parse(request)["do"] == "approve" else actions.remove_member
    form_pages.run_with_message(request, _("Your changes are saved."), lambda: action(member=member, by=moderator))
    return redirect("mutual_aid:circle", moderator.circle.code)


@never_cache
@require_POST
def leave_circle(request: HttpRequest, code: str) -> HttpResponseBase:
    """Leave a circle, which deletes the member's notes."""
    member = _get_member_or_404(request, code)
    actions.leave_circle(member=member)
    return redirect("mutual_aid:start", layout.get_request_territory(request).slug)


@require_safe
def download_poster(request: HttpRequest, code: str) -> HttpResponse:
    """Download the circle's poster, with its code, as a PDF."""
    circle = _get_member_or_404(request, code).circle
    url = build_shared_url(request, reverse("mutual_aid:circle", args=[circle.code]))
    content = {
        "language": get_language_code(),
        "name": circle.name,
        "code": circle.code,
        "address": build_shared_url(request, reverse("site:circle_code")).partition("://")[2],
        "words": {
            "title": _("Neighbours, let’s help each other"),
            "how": _("Scan, or type the code. A nickname is enough."),
            "what": _("Ask for a hand, lend a tool, look after one another during the cuts."),
        },
    }
    pdf = exports.render_pdf(POSTER_TEMPLATE, content, {"code.svg": documents_engine.render_qr_svg(url).encode()})
    return page_cache.mark_private(HttpResponse(pdf, content_type="application/pdf"))
