"""An alert for the ear and for paper: hear its call before approving it, and print it."""

from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import poster, queries, spoken
from boucle.during.crisis.alerts.subscribers import preview
from boucle.during.crisis.alerts.views.staff import get_alert_or_404
from boucle.during.crisis.views import RoomContext, room_view
from boucle.foundation.core import downloads, form_pages
from boucle.foundation.voice import queries as voice_queries
from boucle.foundation.voice import speech
from boucle.foundation.voice.actions import calls
from boucle.foundation.voice.forms import TestCallForm


@room_view("GET", "POST")
def hear_alert(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Ring a member with the text of an alert's automatic calls, in the provider's own voice."""
    alert = get_alert_or_404(ctx, alert_id)
    if not voice_queries.has_provider():
        raise Http404
    language = alert.texts[0]["language"]
    text = spoken.mark_as_test(preview.write_spoken_example(alert), language)
    territory = ctx.room.situation.territory
    form = TestCallForm(form_pages.get_post_data(request), territory=territory, initial={"number": ctx.user.phone})
    url = reverse("crisis:alert", args=[ctx.room.pk, alert.pk])
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: calls.queue_call(form.build_draft(text, language, ctx.user.pk)),
        success=_("The call is queued."),
        next_url=url,
        title=_("Hear the call on my phone"),
        submit_label=_("Call me"),
        cancel_url=url,
    )


@room_view("GET")
def play_alert(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Play the text of an alert's automatic calls, in the voice of this server."""
    alert = get_alert_or_404(ctx, alert_id)
    try:
        path = speech.render(preview.write_spoken_example(alert), alert.texts[0]["language"])
    except speech.SpeechError as error:
        raise Http404 from error
    return FileResponse(path.open("rb"), content_type="audio/wav")


@room_view("GET")
def print_alert(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Print a published alert as a poster, with a text for a loudspeaker car. One that was replaced has none."""
    alert = get_alert_or_404(ctx, alert_id)
    if not queries.is_printable(alert):
        raise Http404
    response = HttpResponse(poster.render_poster(alert), content_type="application/pdf")
    return downloads.as_file(response, f"alert-{alert.pk}.pdf", inline=True)
