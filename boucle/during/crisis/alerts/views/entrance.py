"""The one entrance to alerts and orders. What residents must do decides which form follows."""

from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.views import get_room_context, render_room, room_view


@require_safe
@room_view
def choose_instruction(request: HttpRequest, number: int) -> HttpResponseBase:
    """Ask whether residents must leave, stay in or only be informed, and offer the plans' prepared messages."""
    ctx = get_room_context(request, number)
    messages = [
        (key, message, initial_data.detect_order_kind(message))
        for key, message in initial_data.list_preset_messages(ctx.room)
    ]
    return render_room(request, ctx, "crisis/alerts/inform.html", {"preset_messages": messages})
