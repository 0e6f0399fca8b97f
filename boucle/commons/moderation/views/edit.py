"""Edit a fiche on its author's behalf. The edit uses the kind's own form and creates an ordinary revision."""

from typing import Any

from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _

from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import get_seen
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory


@member_view("GET", "POST")
def edit_item(request: MemberRequest, reference: str) -> HttpResponse:
    """Submit a correction of a fiche as a pending revision."""
    contribution = workspace.get_item_or_404(request, reference)
    by = rules.Principal(user=request.user)
    try:
        rules.check_move(contribution, Verb.REVISE, by)
    except rules.NotAllowedError as error:
        return workspace.render_workspace(
            request, contribution, failure=workspace.DecisionFailure(str(error)), status=409
        )
    form = _build_kind_form(request, contribution)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: lifecycle_actions.revise(
            contribution=contribution, content=form.content(), by=by, seen=get_seen(request)
        ),
        success=_("The correction has been saved and submitted for moderation."),
        next_url=workspace.build_item_url(contribution, workspace.get_tab(request)),
        template="moderation/edit.html",
        get_context=lambda: workspace.set_subpage_context(request, contribution),
        seen=queries.get_version(contribution),
    )


def _build_kind_form(request: HttpRequest, contribution: Contribution) -> Any:
    kind = registry.get_kind(contribution.kind)
    if kind.initial is None or not kind.form_class:
        raise BadRequest(_("Listings of this kind cannot be corrected here."))
    territory = _get_bounding_territory(contribution)
    form_class = import_string(kind.form_class)
    return form_class(
        form_pages.get_post_data(request),
        territory=territory,
        situation=contribution.situation,
        initial=kind.initial(queries.get_latest_content(contribution), territory),
    )


def _get_bounding_territory(contribution: Contribution) -> Territory:
    """Return the territory within which the fiche may be moved.

    This is the territory of the fiche's situation. Without a situation, it is the parent of the fiche's territory.
    """
    return (
        contribution.situation.territory
        if contribution.situation
        else contribution.territory.parent or contribution.territory
    )
