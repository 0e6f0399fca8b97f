"""Asking to be introduced: a message, from the private page of whoever asks."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.foundation.actors.actions import meet as actions_meet
from boucle.foundation.actors.models import Actor
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing
from boucle.together.directory.forms.asking import MeetForm
from boucle.together.directory.queries import private
from boucle.together.directory.views import frames
from boucle.together.directory.views.questions import asking


def answer_path(secret: str) -> str:
    return reverse("directory:answer_meeting", args=[secret])


@require_http_methods(["GET", "HEAD", "POST"])
@asking
def ask_to_meet(request: HttpRequest, actor: Actor, other: Actor, by: rules.By, secret: str) -> HttpResponseBase:
    """A short message to somebody whose address stays unknown until they accept."""
    visitor, typed = frames.sender(request)
    form = MeetForm(typed, visitor=visitor)

    def send() -> None:
        actions_meet.ask_meeting(
            asker=actor,
            asked=other,
            words=form.cleaned_data["words"],
            by=by,
            form_key=form.cleaned_data["key"],
            answer=answer_path,
        )

    if form.is_bound and attempts.attempt(form, send):
        sentence = _("Your message to %(name)s is queued. If they accept, each of you gets the other’s address.")
        messages.success(request, sentence % {"name": other.contribution.title})
        return redirect("directory:follow", secret)
    context = {"form": form, "other": other, "secret": secret, "must_prove": visitor.is_warm}
    context["reasons"] = private.reasons(actor, other)
    return standing.render_page(request, "directory/follow/meet.html", context, status=attempts.status_of(form))
