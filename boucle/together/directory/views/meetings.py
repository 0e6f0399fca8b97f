"""Request an introduction from an actor's private page."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.foundation.actors.actions import meetings
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import suggestions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout
from boucle.together.directory.forms.requests import MeetingRequestForm
from boucle.together.directory.views import base
from boucle.together.directory.views.decorators import with_other_actor


def _get_answer_path(secret: str) -> str:
    return reverse("directory:answer_meeting", args=[secret])


@require_http_methods(["GET", "HEAD", "POST"])
@with_other_actor
def request_meeting(
    request: HttpRequest, actor: Actor, other: Actor, by: rules.Principal, secret: str
) -> HttpResponseBase:
    """Send a meeting request to another actor. Their email stays hidden until they accept."""
    visitor, form_data = base.record_submission(request)
    form = MeetingRequestForm(form_data, visitor=visitor)

    def send() -> None:
        meetings.request_meeting(
            asker=actor,
            asked=other,
            words=form.cleaned_data["words"],
            by=by,
            form_key=form.cleaned_data["key"],
            answer=_get_answer_path,
        )

    if form_actions.run_form_action(form, send):
        message = _("Your message to %(name)s is queued. If they accept, each of you gets the other’s address.")
        messages.success(request, message % {"name": other.contribution.title})
        return redirect("directory:follow", secret)
    context = {"form": form, "other": other, "secret": secret, "must_prove": visitor.is_busy}
    context["reasons"] = suggestions.explain_match(actor, other)
    return layout.render_page(request, "directory/follow/meet.html", context, status=form_actions.get_form_status(form))
