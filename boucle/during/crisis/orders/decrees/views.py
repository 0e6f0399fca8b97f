"""List, write and print a room's municipal orders."""

from collections.abc import Mapping
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse

from boucle.during.crisis import rules
from boucle.during.crisis.enums import DecreeKind, ZoneKind
from boucle.during.crisis.models import Decree, Room
from boucle.during.crisis.orders.decrees import actions, exports, queries, wording
from boucle.during.crisis.orders.decrees.forms import DecreeForm, DecreeTextForm
from boucle.during.crisis.views import RoomContext, build_room_renderer, render_room, room_view
from boucle.foundation.core import form_pages, ids
from boucle.foundation.core.params import parse_int


@room_view("GET")
def decree_list(request: HttpRequest, ctx: RoomContext) -> HttpResponse:
    """List the municipal orders of a crisis, and the plan's private resources that can be requisitioned."""
    in_force = list(queries.select_in_force(ctx.room))
    context = {
        "drafts": queries.list_drafts(ctx.room),
        "in_force": in_force,
        "earlier": [each for each in ctx.room.orders.all() if each not in in_force],
        "can_issue": rules.can_publish(ctx.room, ctx.user),
        "requisitionable": queries.select_requisitionable(ctx.room),
    }
    return render_room(request, ctx, "crisis/decrees/list.html", context)


@room_view("GET")
def decree_detail(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponse:
    """Show a municipal order. `?pdf` returns it as a PDF to sign."""
    decree = get_object_or_404(ctx.room.orders, pk=pk)
    if "pdf" in request.GET:
        return HttpResponse(exports.render_decree_pdf(decree), content_type="application/pdf")
    context = {
        "order": decree,
        "order_name": wording.format_name(decree),
        "paragraphs": exports.split_paragraphs(decree),
        "repeal": decree.repealed_by.first(),
        "is_in_force": queries.select_in_force(ctx.room).filter(pk=pk).exists(),
        "can_issue": rules.can_publish(ctx.room, ctx.user),
    }
    return render_room(request, ctx, "crisis/decrees/decree.html", context)


@room_view("GET", "POST")
def create_decree(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Write a municipal order: `?kind=` gives its kind, `?means=` what it requisitions, `?lifts=` what it lifts.

    `?zone=` opens the draft for an evacuation, with its text already written.
    """
    rules.check_publish(ctx.room, ctx.user)
    kind, repeals = _parse_kind(request, ctx.room)
    zone = ctx.room.zones.filter(pk=parse_int(request.GET.get("zone"), 0), kind=ZoneKind.EVACUATED).first()
    initial = queries.build_zone_initial(zone) if zone else _build_initial(request, ctx.room, kind, repeals)
    posted: Mapping[str, Any] | None = form_pages.get_post_data(request)
    if posted is None and zone is not None and initial["commune"]:
        posted = {
            "form_key": ids.uuid7(),
            "signatory": wording.format_authority(ctx.room.situation.territory),
            **initial,
        }
    form = DecreeForm(posted, kind=kind, initial=initial)
    template = "crisis/decrees/form.html"
    context = {"form": form, "kind": kind.label, "repeals": repeals, "step": 1}
    if not form.is_valid() or "back" in request.POST:
        status = form_pages.get_form_status(form) if form.errors else 200
        return render_room(request, ctx, template, context, status=status)
    text = wording.build_text(ctx.room.situation.territory, kind, form.cleaned_data, repeals)
    review = DecreeTextForm(request.POST if "text" in request.POST else None, initial={"text": text})
    facts = form.cleaned_data | {"zone": zone if kind == DecreeKind.EVACUATION else None}
    return form_pages.form_page(
        request,
        review,
        save=lambda data: _issue(ctx, kind, repeals, facts | data),
        next_url=lambda decree: reverse("crisis:order", args=[ctx.room.pk, decree.pk]),
        template=template,
        renderer=build_room_renderer(ctx),
        get_context=lambda: context | {"review": review, "step": 2},
    )


def _parse_kind(request: HttpRequest, room: Room) -> tuple[DecreeKind, Decree | None]:
    if "lifts" in request.GET:
        return DecreeKind.RETURN, get_object_or_404(room.orders, pk=parse_int(request.GET["lifts"], 0), repeals=None)
    kind = request.GET.get("kind", DecreeKind.EVACUATION)
    if kind not in DecreeKind.values or kind == DecreeKind.RETURN:
        raise Http404
    return DecreeKind(kind), None


def _build_initial(request: HttpRequest, room: Room, kind: DecreeKind, repeals: Decree | None) -> dict[str, Any]:
    initial = queries.build_initial(room, kind)
    if repeals is not None:
        return initial | {"subject": repeals.subject, "commune": repeals.commune, "reason": ""}
    if means := queries.select_requisitionable(room).filter(pk=parse_int(request.GET.get("means", ""), 0)).first():
        subject = f"{means.name} ({means.quantity})" if means.quantity else means.name
        return initial | {"subject": subject, "holder": means.holder}
    return initial


def _issue(ctx: RoomContext, kind: DecreeKind, repeals: Decree | None, data: dict[str, Any]) -> Decree:
    draft = actions.DecreeDraft(
        kind=kind,
        repeals=repeals,
        text=data["text"],
        ends_at=data.get("ends_at"),
        **{name: data[name] for name in ("form_key", "commune", "subject", "reason", "signatory", "reference", "zone")},
    )
    return actions.issue_decree(room=ctx.room, user=ctx.user, role=ctx.role, draft=draft)
