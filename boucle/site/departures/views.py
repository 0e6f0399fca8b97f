"""The page that ends a person's access."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.commons.plugins.registry import Holding
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page
from boucle.site.departures import actions, queries, rules

Summary = list[tuple[Any, list[Any]]]  # a label and the names of its rows


class DepartureForm(forms.Form):
    """Asks only what applies to this person."""

    def __init__(self, *, user: User, by: User, places: queries.Places, has_work: bool, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        if has_work:
            self.fields["successor"] = forms.ModelChoiceField(
                queries.select_successors(user, by, places), label=_("Hand their work over to"), initial=by.pk
            )
        if functions := [each.function for each in queries.select_directory_entries(user, places)]:
            self.fields["leaves_directory"] = forms.BooleanField(
                label=_("Remove them from the plan’s directory: %(functions)s") % {"functions": ", ".join(functions)},
                help_text=_("Otherwise, they are still called when the plan is activated."),
                required=False,
                initial=True,
            )
        if queries.list_shared_links(places):
            self.fields["renews_links"] = forms.BooleanField(
                label=_("Replace the shared links of shelters and field teams"),
                help_text=_("This person may have kept them. You must then give the teams the new links."),
                required=False,
            )


@member_view("GET", "POST")
def end_access(request: MemberRequest, number: int) -> HttpResponse:
    """End a person's access in the coordinator's territories, and hand over their work."""
    by = request.user
    user = get_object_or_404(User, pk=number)
    rules.check_end_access(by, user)
    places = accounts_queries.list_coordinated_territories(by)
    work = _summarize((*queries.list_owned(), queries.TASKS, *queries.FOLLOWED), user, places)
    if role_tasks := [task.title for task in queries.select_role_tasks(user, places)]:
        work.append((_("Tasks of their roles"), role_tasks))
    above = user.scopes.exclude(territory__in=places).filter(territory__inward__inside__in=places).distinct()
    kept = [*map(str, above), *([str(_("Site administration"))] if user.is_staff and not by.is_staff else [])]
    done = _("%(name)s is signed out, but keeps: %(kept)s.") if kept else _("%(name)s no longer has access here.")
    return form_page(
        request,
        DepartureForm,
        form_options={"user": user, "by": by, "places": places, "has_work": bool(work)},
        save=lambda data: actions.end_access(by=by, user=user, **data),
        success=done % {"name": user, "kept": " · ".join(kept)},
        next_url=reverse("accounts:people"),
        cancel_url=reverse("accounts:people"),
        template="site/end_access.html",
        title=_("End access: %(name)s") % {"name": user},
        lede=user.email,
        guards_enter=True,
        kept=kept,
        get_context=lambda: {
            "lists": [(_("Access to revoke"), _list_revoked(user, by, places)), (_("Work to hand over"), work)]
        },
    )


def _summarize(holdings: Iterable[Holding], user: User, places: queries.Places) -> Summary:
    found = [(each.label, list(each.select(user, places).values_list(each.title, flat=True))) for each in holdings]
    return [(label, names) for label, names in found if names]


def _list_revoked(user: User, by: User, places: queries.Places) -> Summary:
    found: Summary = [
        (_("Rights"), list(accounts_queries.list_scopes(user).filter(territory__in=places))),
        (_("Site administration"), [user.email] if user.is_staff and by.is_staff else []),
        *_summarize((queries.SEATS, *queries.list_teams()), user, places),
        (_("Pending invitations"), [each.email for each in queries.select_invitations(user, places)]),
        (_("API keys"), list(queries.select_keys(user, by, places))),
        (_("Situation reports"), list(queries.select_report_readers(user, places))),
    ]
    return [(label, names) for label, names in found if names]
