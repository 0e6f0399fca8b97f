"""Public pages of the directory: an actor's profile, their map card, how to meet them, and the network chart."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.commons.maps.queries import static_map
from boucle.foundation.accounts.views import current_user
from boucle.foundation.actors.queries import lookups
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.views import layout
from boucle.together.directory import queries
from boucle.together.directory.forms import PrivateLinkForm
from boucle.together.directory.views import base


@require_safe
def actor_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show an actor's public page.

    A merged profile, or a non-standard spelling of the reference, gets a 301 redirect.
    """
    contribution = lifecycle_queries.find_by_reference(reference)
    if (
        contribution is not None
        and contribution.kind == "actor"
        and (contribution.merged_into is not None or contribution.reference != reference)
    ):
        return redirect("directory:actor", lifecycle_queries.resolve_merged(contribution).reference, permanent=True)
    actor = base.get_visible_actor(request, reference)
    row = actor.contribution
    context = {
        "actor": actor,
        "row": row,
        "detail": queries.get_actor_detail(actor),
        "map": static_map.build_detail_map(row.territory, row.lat, row.lon, row.title),
        "is_mine": row.author_id is not None and row.author_id == request.user.pk,
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "directory/actor.html", context))


@require_safe
def actor_card(request: HttpRequest, reference: str) -> HttpResponse:
    """Return an actor's map card as an HTML fragment."""
    actor = base.get_visible_actor(request, reference)
    if not actor.contribution.is_public:
        raise Http404
    response = HttpResponse(render_to_string("directory/card.html", {"actor": actor, "row": actor.contribution}))
    response["X-Robots-Tag"] = "noindex"
    return page_cache.mark_public(response, actor.contribution.territory)


@require_http_methods(["GET", "HEAD", "POST"])
def start_meeting_request(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Ask visitors for their own private link, then redirect them to the meeting request form."""
    actor = base.get_visible_actor(request, reference)
    if not actor.contribution.is_public:
        raise Http404
    form = PrivateLinkForm(form_pages.get_post_data(request))
    about = base.find_subject(request)
    query = f"?about={about.reference}" if about else ""
    own_actors = lookups.list_user_actors(current_user.get_member_or_none(request))

    def find_secret(_data: dict[str, Any]) -> str:
        if lookups.find_by_contribution(lifecycle_queries.find_by_secret(form.secret)) is None:
            raise NotAllowedError(_("This link is not valid. Copy it in full, as it was shown or emailed to you."))
        return form.secret

    response = form_pages.form_page(
        request,
        form,
        save=find_secret,
        next_url=lambda secret: reverse("directory:ask_to_meet", args=[secret, actor.contribution.reference]) + query,
        error_field="link",
        template="directory/meet.html",
        renderer=layout.render_page,
        actor=actor,
        row=actor.contribution,
        mine=[each for each in own_actors if each.pk != actor.pk],
        query=query,
    )
    return page_cache.mark_private(response)


@require_safe
def ties_chart(request: HttpRequest, slug: str) -> HttpResponse | HttpResponseBase:
    """Show the chart of confirmed ties in a territory."""
    territory = layout.enter_group(request, slug)
    context = {"place": territory, "figure": queries.build_ties_figure(territory)}
    return layout.cache_if_anonymous(request, layout.render_page(request, "directory/ties_chart.html", context))
