"""Request a panel draw and show its progress and result."""

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, render
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.draw import actions
from boucle.together.consultations.draw import files as draw_files
from boucle.together.consultations.draw.forms import DrawForm
from boucle.together.consultations.enums import DrawState
from boucle.together.consultations.models import Consultation, Draw
from boucle.together.consultations.views.facilitate import layout


@member_view("GET", "POST")
def draw_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List a consultation's draws and request a new one. The same files and seed give the same draw."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    form = DrawForm(form_pages.get_post_data(request), request.FILES or None, initial={"seed": consultation.seed})

    def render_form() -> HttpResponse:
        context = {"form": form, "draws": draw_files.list_draws(consultation)}
        return layout.render_page(request, consultation, "facilitate/draw", context)

    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _queue_draw_from_form(consultation, user, form),
        next_url=lambda draw: _get_draw_url(consultation, draw),
        render_form=render_form,
    )


def _queue_draw_from_form(consultation: Consultation, user: User, form: DrawForm) -> Draw:
    data = form.cleaned_data
    try:
        files = draw_files.parse_draw_files(data["pool"], data["quotas"], size=data["size"])
    except draw_files.InvalidDrawFilesError as error:
        raise NotAllowedError(str(error)) from error
    return actions.queue_draw(consultation=consultation, user=user, files=files, seed=data["seed"])


def _get_draw_url(consultation: Consultation, draw: Draw) -> str:
    return reverse("consultations:panel_drawn", args=[consultation.contribution.reference, draw.pk])


@member_view("GET")
def draw_detail(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Show a draw's result or why it is infeasible. The page polls while the draw runs."""
    consultation, _user = layout.get_facilitated_or_404(request, reference)
    draw = get_object_or_404(consultation.draws, pk=number)
    if request.headers.get("HX-Request"):
        return _render_progress(request, consultation, draw)
    if draw.state == DrawState.DONE:
        return layout.render_page(
            request, consultation, "facilitate/draw_result", {"draw": draw_files.build_draw_result(draw)}
        )
    if draw.state == DrawState.IMPOSSIBLE:
        return layout.render_page(
            request,
            consultation,
            "facilitate/draw_infeasible",
            {"draw": draw, "error_message": draw_files.format_draw_error(draw)},
        )
    return layout.render_page(
        request, consultation, "facilitate/draw_pending", {"draw": draw, "is_stalled": draw_files.is_stalled(draw)}
    )


def _render_progress(request: HttpRequest, consultation: Consultation, draw: Draw) -> HttpResponse:
    context = {"draw": draw, "is_stalled": draw_files.is_stalled(draw)}
    response = render(request, "consultations/facilitate/draw_progress.html", context)
    if draw.is_finished:
        response["HX-Redirect"] = _get_draw_url(consultation, draw)
    return response
