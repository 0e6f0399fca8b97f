"""The one entrance to alerts and orders. What residents must do decides which form follows."""

from django.http import HttpRequest, HttpResponseBase

from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.views import RoomContext, render_room, room_view


@room_view("GET")
def choose_instruction(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Ask whether residents must leave, stay in or only be informed, and offer the plans' prepared messages."""
    messages = [
        (key, message, initial_data.detect_order_kind(message))
        for key, message in initial_data.list_preset_messages(ctx.room)
    ]
    return render_room(request, ctx, "crisis/alerts/inform.html", {"preset_messages": messages})
