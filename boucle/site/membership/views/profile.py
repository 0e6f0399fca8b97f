"""The page on which a territory sets its name, logo, legal notice and senders."""

from typing import Any

from django.forms.models import model_to_dict
from django.http import HttpResponse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.queries import profiles
from boucle.site.membership.forms import ProfileForm


@member_view("GET", "POST")
def edit_profile(request: MemberRequest, slug: str) -> HttpResponse:
    """Set a territory's displayed name, logo, legal notice and senders."""
    territory = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, territory.pk)
    profile = profiles.find_profile(territory.pk)

    def save(data: dict[str, Any]) -> None:
        logo = data.pop("logo")
        removes_logo = data.pop("removes_logo", False)
        if logo or removes_logo:
            territories_actions.set_logo(territory=territory, logo=logo or None)
        if "name" in request.POST:  # the released form posts only a logo
            territories_actions.save_profile(territory=territory, **data)

    initial = {**(model_to_dict(profile) if profile else {}), "name": territory.name}
    return form_page(
        request,
        ProfileForm,
        form_options={"territory": territory, "initial": initial},
        save=save,
        next_url=request.path,
        success=_("Change saved."),
        template="site/membership/profile.html",
        title=_("Name and legal notice"),
        lede=_("For your pages, documents and messages. An empty field takes the site's value."),
    )
