"""The page on which a commune chooses what its group may do."""

from typing import Any

from django import forms
from django.http import Http404, HttpResponseBase
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess

MEANINGS = {
    GroupAccess.FIGURES: gettext_lazy(
        "The state of your plan and, in a crisis, your totals, zones, shelters and team’s numbers."
    ),
    GroupAccess.NAMES: gettext_lazy("Also read your crisis room and your lists of people, without health notes."),
    GroupAccess.ACT: gettext_lazy("Also alert your residents, edit your plan and invite members, as your staff do."),
}


def _list_choices() -> list[tuple[int, str]]:
    markup = '<strong>{}</strong><br><span class="field__hint">{}</span>'
    return [(access.value, format_html(markup, access.label, meaning)) for access, meaning in MEANINGS.items()]


class AccessForm(forms.Form):
    access = forms.TypedChoiceField(
        label=gettext_lazy("Its staff may"),
        help_text=gettext_lazy(
            "In every case, they read an emergency that nobody here answers, and the history of a person "
            "whom both your rooms follow, health notes included."
        ),
        choices=_list_choices,
        coerce=int,
        widget=forms.RadioSelect,
    )


@member_view("GET", "POST")
def edit_group_access(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Choose whether the group sees the commune's figures, sees its names, or acts for it."""
    commune = layout.enter_territory(request, slug)
    accounts_rules.check_speak_for(request.user, commune.pk)
    if not territories_queries.is_hosted(commune):
        raise Http404

    def save(data: dict[str, Any]) -> None:
        territories_actions.set_group_access(commune=commune, access=GroupAccess(data["access"]))

    return form_page(
        request,
        AccessForm,
        form_options={"initial": {"access": commune.group_access}},
        save=save,
        next_url=reverse("moderation:queue"),
        success=_("Change saved."),
        title=_("Rights of the group"),
        lede=territories_queries.find_group(commune).name,
        submit_label=_("Save"),
    )
