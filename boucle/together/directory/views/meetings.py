"""Request an introduction from an actor's private page, and print the agreement that may follow."""

from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.actors.actions import meetings
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups, suggestions
from boucle.foundation.core import form_pages, text
from boucle.foundation.documents.responses import send_document
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory
from boucle.together.directory.agreement import build_agreement
from boucle.together.directory.forms import MeetingRequestForm
from boucle.together.directory.views import base
from boucle.together.directory.views.decorators import with_other_actor


@require_safe
def download_agreement(request: HttpRequest, slug: str, extension: str) -> HttpResponseBase:
    """Print a cooperation agreement, prefilled with two public profiles (`?party=`) and a subject (`?about=`)."""
    place = get_object_or_404(Territory, slug=slug)
    parties = lookups.map_public_actors(map(text.clean_line, request.GET.getlist("party")[:2])).values()
    about = base.find_subject(request)
    document = build_agreement(place, [each.contribution.title for each in parties], about.title if about else "")
    return send_document(document, "convention", extension)


def _get_answer_path(secret: str) -> str:
    return reverse("directory:answer_meeting", args=[secret])


@require_http_methods(["GET", "HEAD", "POST"])
@with_other_actor
def request_meeting(
    request: HttpRequest, actor: Actor, other: Actor, by: rules.Principal, secret: str
) -> HttpResponseBase:
    """Send a meeting request to another actor. Their email stays hidden until they accept."""
    visitor = guard_actions.count_visitor(request)
    about = base.find_subject(request)
    opening = _("Hello, I would like to follow up on “%(title)s”.") % {"title": about.title} if about else ""
    form = MeetingRequestForm(form_pages.get_post_data(request), visitor=visitor, initial={"words": opening})

    def send(data: dict[str, Any]) -> None:
        meetings.request_meeting(
            asker=actor,
            asked=other,
            words=data["words"],
            by=by,
            form_key=data["key"],
            answer=_get_answer_path,
            about=about,
        )

    message = _("Your message to %(name)s is queued. If they accept, each of you gets the other’s address.")
    return form_pages.form_page(
        request,
        form,
        save=send,
        success=message % {"name": other.contribution.title},
        next_url=reverse("directory:follow", args=[secret]),
        template="directory/follow/meet.html",
        renderer=layout.render_page,
        other=other,
        secret=secret,
        must_prove=visitor.is_busy,
        get_context=lambda: {"reasons": suggestions.explain_match(actor, other)},
    )
