"""The page on which a phase is declared or lifted, and its printed form."""

from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis import rules
from boucle.during.crisis.enums import CoordinationPhase
from boucle.during.crisis.models import Room
from boucle.during.crisis.phases import actions, exports, queries
from boucle.during.crisis.views import RoomContext, build_room_renderer, room_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import DateTimeField, LineField, textarea
from boucle.foundation.core.form_keys import FormKeyField


class PhaseForm(forms.Form):
    form_key = FormKeyField()
    phase = forms.ChoiceField(
        label=gettext_lazy("Decision"), choices=CoordinationPhase.choices, widget=forms.RadioSelect
    )
    reason = LineField(label=gettext_lazy("Reason"), max_length=1000, widget=textarea(2))
    at = DateTimeField(label=gettext_lazy("Day and time, if not now"), required=False)

    def __init__(self, *args: Any, room: Room, **options: Any) -> None:
        """The field still takes the current phase, so that a form that is sent twice reaches the action."""
        super().__init__(*args, **options)
        offered = queries.list_next(room)
        self.fields["phase"].widget.choices = [(each.value, each.label) for each in offered]


@room_view("GET", "POST")
def change_phase(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Record that a Belgian crisis's phase is declared, changed or lifted, and list those decisions."""
    room = ctx.room
    if not queries.has_phases(room):
        raise Http404
    return form_pages.form_page(
        request,
        PhaseForm,
        form_options={"room": room},
        save=lambda data: actions.record_phase(room=room, user=ctx.user, **data),
        success=_("It is in the log. Now tell the governor and the 112 centre: Boucle does not."),
        next_url=reverse("crisis:phase", args=[room.pk]),
        template="crisis/phases/phase.html",
        renderer=build_room_renderer(ctx),
        changes=queries.select_changes(room),
        state=queries.describe_phase(room),
        can_record=rules.can_operate(room, ctx.user),
    )


@room_view("GET")
def download_phase_form(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponse:
    """Download a change of phase as a PDF to sign."""
    entry = get_object_or_404(queries.select_changes(ctx.room), number=line)
    return HttpResponse(exports.render_form(entry), content_type="application/pdf")
