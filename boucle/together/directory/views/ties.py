"""Declare and end ties (working relationships between actors). The other actor confirms by an emailed link."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.actors.actions import ties
from boucle.foundation.actors.models import Actor, Tie
from boucle.foundation.core import form_pages, text
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.situations.views import layout
from boucle.together.directory import queries
from boucle.together.directory.forms import TieRequestForm
from boucle.together.directory.views.decorators import with_other_actor
from boucle.together.directory.views.private import with_private_actor

MAX_QUERY_LENGTH = 120


def _get_answer_path(secret: str) -> str:
    return reverse("directory:answer_tie", args=[secret])


@require_safe
@with_private_actor
def search_partners(request: HttpRequest, actor: Actor, by: rules.Principal, secret: str) -> HttpResponseBase:
    """Search the directory for a partner, by name or keywords."""
    q = text.clean_line(request.GET.get("q", ""))[:MAX_QUERY_LENGTH]
    rows = queries.search_other_actors(actor, layout.get_request_territory(request), q)
    return layout.render_page(request, "directory/follow/find.html", {"q": q, "rows": rows, "secret": secret})


@require_http_methods(["GET", "HEAD", "POST"])
@with_other_actor
def request_tie(request: HttpRequest, actor: Actor, other: Actor, by: rules.Principal, secret: str) -> HttpResponseBase:
    """Ask another actor to confirm a working relationship."""
    visitor = guard_actions.count_visitor(request)
    form = TieRequestForm(form_pages.get_post_data(request), visitor=visitor)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: ties.request_tie(
            asker=actor, asked=other, by=by, answer=_get_answer_path, theme=form.selected_theme
        ),
        success=_("%(name)s will be asked to confirm. Nothing is shown before.") % {"name": other.contribution.title},
        next_url=reverse("directory:follow", args=[secret]),
        template="directory/follow/tie.html",
        renderer=layout.render_page,
        other=other,
        secret=secret,
        must_prove=visitor.is_busy,
    )


@require_POST
@with_private_actor
def end_tie(request: HttpRequest, actor: Actor, by: rules.Principal, secret: str, tie: int) -> HttpResponseBase:
    """End a tie, or cancel its request."""
    row = Tie.objects.filter(pk=tie).first()
    if row is not None:
        form_pages.run_with_message(
            request, _("Done: this tie is no longer shown."), lambda: ties.end_tie(tie=row, actor=actor, by=by)
        )
    return redirect("directory:follow", secret)
