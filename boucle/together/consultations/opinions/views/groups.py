"""The facilitator's pages to set, change and delete the names of opinion groups."""

from dataclasses import dataclass
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, formatting
from boucle.together.consultations import queries
from boucle.together.consultations.enums import Method, Stage
from boucle.together.consultations.models import Consultation, GroupName
from boucle.together.consultations.opinions import actions, charts, forms, group_names, labels, maps
from boucle.together.consultations.results import access
from boucle.together.consultations.views.facilitate import layout


@dataclass(frozen=True)
class NamedGroup:
    profile: charts.GroupProfile
    size: str
    given: GroupName | None
    form: forms.GroupNameForm


@member_view("GET", "POST")
def group_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List and name the opinion groups. Names that no longer match a group are listed too."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.OPINIONS)
    if request.method != "POST":
        return _render_groups(request, consultation, None)
    bound_form = forms.GroupNameForm(request.POST, consultation=consultation)
    return form_pages.form_page(
        request,
        bound_form,
        save=lambda _data: _name_group_from_form(consultation, user, bound_form),
        success=_("The group is named. It keeps the name as long as it stays similar."),
        next_url=lambda _saved: layout.redirect_to_route("groups", consultation),
        render_form=lambda: _render_groups(request, consultation, bound_form),
    )


def _name_group_from_form(consultation: Consultation, user: User, form: forms.GroupNameForm) -> None:
    data = form.cleaned_data
    actions.name_group(
        consultation=consultation, user=user, name=data["name"], sentence=data["sentence"], leans=data["seen"]
    )


def _render_groups(
    request: HttpRequest, consultation: Consultation, bound_form: forms.GroupNameForm | None
) -> HttpResponse:
    opinion_map = _get_public_map(consultation)
    names = (
        group_names.match_group_names(consultation, opinion_map)
        if opinion_map is not None
        else group_names.GroupNames({}, [])
    )
    context: dict[str, Any] = {
        "opinion_map": opinion_map,
        "is_shown": access.are_results_public(consultation),
        "why": labels.explain_no_groups(opinion_map)
        if opinion_map is not None and not opinion_map.clustering.count
        else "",
        "groups": _list_named_groups(consultation, opinion_map, names, bound_form) if opinion_map is not None else [],
        "orphaned_names": names.orphaned,
        "form": bound_form,
        "may_name": consultation.opened_at is not None and consultation.stage != Stage.DECIDED,
    }
    return layout.render_page(request, consultation, "facilitate/groups", context)


def _get_public_map(consultation: Consultation) -> maps.OpinionMap | None:
    """Return the map, or None if it is not public yet. Even a facilitator may not see it earlier."""
    if (
        consultation.opened_at is None
        or not access.are_results_public(consultation)
        or queries.count_respondents(consultation) < consultation.minimum_cell
    ):
        return None
    return maps.get_or_compute_map(consultation)


def _list_named_groups(
    consultation: Consultation,
    opinion_map: maps.OpinionMap,
    names: group_names.GroupNames,
    bound_form: forms.GroupNameForm | None,
) -> list[NamedGroup]:
    items = {item.number: item for item in consultation.items.all()}
    profiles = charts.build_group_profiles(group_names.apply_group_names(opinion_map, names), items)
    return [
        NamedGroup(
            profile,
            formatting.format_people_count(profile.size),
            names.by_group.get(group),
            bound_form
            if bound_form is not None and bound_form.data.get("letter") == profile.letter
            else _build_name_form(consultation, profile.letter, leans, names.by_group.get(group)),
        )
        for group, (profile, leans) in enumerate(zip(profiles, group_names.list_profiles(opinion_map), strict=True))
    ]


def _build_name_form(
    consultation: Consultation, letter: str, leans: Any, group_name: GroupName | None
) -> forms.GroupNameForm:
    initial = {"letter": letter, "seen": forms.sign_profile(consultation, leans)}
    if group_name is not None:
        initial |= {"name": group_name.name, "sentence": group_name.sentence}
    return forms.GroupNameForm(initial=initial, consultation=consultation, auto_id=f"id_{letter}_%s")


@member_view("POST")
def delete_group_name(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Delete a group's name, so that only its letter identifies it."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.OPINIONS)
    message = _("The name is removed.")
    form_pages.run_with_message(
        request,
        message,
        lambda: actions.delete_group_name(consultation=consultation, user=user, number=number),
    )
    return layout.redirect_to_route("groups", consultation)
