"""The people who were not found and the doors that were not visited, during an evacuation and after it."""

from functools import partial

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.cases import queries
from boucle.during.crisis.orders.actions import returns
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.forms.cases import ReleaseForm
from boucle.during.crisis.views import RoomContext, build_page_context, room_view
from boucle.foundation.core import form_pages

MAX_ROWS = 200


@room_view("GET", "POST")
def unaccounted_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List who is not accounted for. After the return, take unvisited doors off the list, with a reason."""
    situation = ctx.room.situation
    streets = queries.select_unchecked_doors(situation).order_by("street").values_list("street", flat=True).distinct()
    load = partial(access.load_and_log_unaccounted, situation=situation, user=ctx.user, limit=MAX_ROWS)
    return form_pages.form_page(
        request,
        ReleaseForm,
        form_options={"streets": list(streets)},
        save=lambda data: returns.release_doors(room=ctx.room, user=ctx.user, **data),
        success=_format_release,
        next_url=reverse("crisis:unaccounted", args=[ctx.room.pk]),
        template="crisis/people/unaccounted.html",
        title=_("Not accounted for"),
        get_context=lambda: {"found": load()},
        **build_page_context(ctx),
    )


def _format_release(count: int) -> str:
    text = ngettext("%(count)d door is off the list.", "%(count)d doors are off the list.", count)
    return text % {"count": count}
