"""The staff page that lists field workers and shows their QR code, and the page on which a field worker joins."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.models import FieldMember, Room
from boucle.during.crisis.team import queries
from boucle.during.crisis.team.actions import field_staff
from boucle.during.crisis.team.forms import FieldStaffCommandForm, JoinForm, LinkForm
from boucle.during.crisis.views import RoomContext, build_page_context, get_room_context, room_view
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import page_cache, tokens
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout
from boucle.foundation.tasks import queries as tasks_queries

COOKIE = "field_member"


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def field_staff_list(request: HttpRequest, number: int) -> HttpResponseBase:
    """List the field staff and show the QR code of their join link. A POST manages the link or removes somebody."""
    ctx = get_room_context(request, number)
    room, territory = ctx.room, ctx.room.situation.territory
    command = FieldStaffCommandForm.parse(request)
    if command["close"]:
        field_staff.close_link(room=room, user=ctx.user)
    elif member := room.field_members.filter(pk=command["remove"]).first():
        field_staff.remove_member(member=member, user=ctx.user)
    if request.method == "POST" and (command["close"] or not command["phone"]):
        return redirect("crisis:field_staff", number)
    phone = room.field_phone or find_help_phone(territory) or ctx.user.phone
    return form_actions.form_page(
        request,
        LinkForm,
        form_options={"country": territory.country, "initial": {"phone": phone}},
        save=lambda data: field_staff.open_link(room=room, user=ctx.user, phone=data["phone"]),
        next_url=request.path,
        template="crisis/team/field_staff.html",
        get_context=lambda: _build_context(request, ctx),
    )


def _build_context(request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    room = ctx.room
    members = list(room.field_members.select_related("contact"))
    lifecycle_actions.log_contact_access(contacts=[member.contact for member in members], reader=ctx.user)
    is_open = room.join_key and not room.situation.is_closed
    link = build_shared_url(request, reverse("crisis:join", args=[room.pk, room.join_key])) if is_open else ""
    return {**build_page_context(ctx), "members": members, "link": link}


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_field_staff(request: HttpRequest, number: int, key: str) -> HttpResponseBase:
    """Join a team without an account. A phone that has already joined goes straight to its tasks."""
    room = Room.objects.select_related("situation__territory").filter(pk=number).first() if number < 2**63 else None
    if room is None or room.situation.is_closed or not constant_time_compare(room.join_key, key):
        return page_cache.mark_private(render(request, "crisis/team/join_closed.html", status=404))
    known = tasks_queries.find_contact_by_token(request.COOKIES.get(COOKIE, ""))
    if known is not None and room.field_members.filter(contact=known).exists():
        return redirect(tasks_queries.build_contact_path(known))
    layout.set_page_context(request, room.situation.territory, room.situation)
    response = form_actions.form_page(
        request,
        JoinForm,
        form_options={"country": room.situation.territory.country},
        save=lambda data: field_staff.join(room=room, **data),
        next_url=lambda member: _redirect_to_tasks(request, member),
        template="crisis/team/join.html",
        roles=queries.list_roles(room),
    )
    return page_cache.mark_private(response)


def _redirect_to_tasks(request: HttpRequest, member: FieldMember) -> HttpResponse:
    response = redirect(tasks_queries.build_contact_path(member.contact))
    tokens.set_device_cookie(response, COOKIE, tasks_queries.SIGNER.sign(member.contact_id), path=request.path)
    return response
