"""The staff page that lists field workers and shows their QR code, and the page on which a field worker joins."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.during.exchange.policy.queries import find_help_phone
from boucle.during.watch.models import FieldMember, Room
from boucle.during.watch.views import get_room_context, render_room, room_view
from boucle.during.watch.workspace import queries
from boucle.during.watch.workspace.actions import field_staff
from boucle.during.watch.workspace.forms import JoinForm, LinkForm
from boucle.foundation.core import page_cache, tokens
from boucle.foundation.core.params import get_post_int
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
    if "close" in request.POST:
        field_staff.close_link(room=room, user=ctx.user)
    elif member := room.field_members.filter(pk=get_post_int(request, "remove")).first():
        field_staff.remove_member(member=member, user=ctx.user)
    form = LinkForm(
        request.POST if "phone" in request.POST and "close" not in request.POST else None,
        country=territory.country,
        initial={"phone": room.field_phone or find_help_phone(territory) or ctx.user.phone},
    )
    is_saved = form_actions.run_form_action(
        form, lambda: field_staff.open_link(room=room, user=ctx.user, phone=form.cleaned_data["phone"])
    )
    if is_saved or (request.method == "POST" and not form.is_bound):
        return redirect("watch:field_staff", number)
    members = list(room.field_members.select_related("contact"))
    lifecycle_actions.log_contact_access(contacts=[member.contact for member in members], reader=ctx.user)
    is_open = room.join_key and not room.situation.is_closed
    link = build_shared_url(request, reverse("watch:join", args=[number, room.join_key])) if is_open else ""
    context = {"form": form, "members": members, "link": link}
    return render_room(
        request, ctx, "watch/workspace/field_staff.html", context, status=form_actions.get_form_status(form)
    )


@csrf_exempt  # the secret URL authenticates the user, whose browser may not keep cookies
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_field_staff(request: HttpRequest, number: int, key: str) -> HttpResponseBase:
    """Join a team without an account. A phone that has already joined goes straight to its tasks."""
    room = Room.objects.select_related("situation__territory").filter(pk=number).first() if number < 2**63 else None
    if room is None or room.situation.is_closed or not constant_time_compare(room.join_key, key):
        return page_cache.mark_private(render(request, "watch/workspace/join_closed.html", status=404))
    known = tasks_queries.find_contact_by_token(request.COOKIES.get(COOKIE, ""))
    if known is not None and room.field_members.filter(contact=known).exists():
        return redirect(tasks_queries.build_contact_path(known))
    layout.set_page_context(request, room.situation.territory, room.situation)
    form = JoinForm(form_actions.get_post_data(request), country=room.situation.territory.country)
    joined: list[FieldMember] = []
    if form_actions.run_form_action(form, lambda: joined.append(field_staff.join(room=room, **form.cleaned_data))):
        response = redirect(tasks_queries.build_contact_path(joined[0].contact))
        tokens.set_device_cookie(response, COOKIE, tasks_queries.SIGNER.sign(joined[0].contact_id), path=request.path)
        return response
    context = {"form": form, "roles": queries.list_roles(room)}
    return page_cache.mark_private(
        render(request, "watch/workspace/join.html", context, status=form_actions.get_form_status(form))
    )
