"""View for editing a territory's help rules."""

from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.board.access import get_board_territory
from boucle.during.mutual_aid.policy.actions import save_rules
from boucle.during.mutual_aid.policy.forms import RulesForm
from boucle.during.mutual_aid.policy.queries import find_rules
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages


@member_view("GET", "POST")
def edit_rules(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Edit the required verification levels and the automatically matched themes."""
    territory = get_board_territory(request, slug)
    accounts_rules.check_right(request.user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
    return form_pages.form_page(
        request,
        RulesForm,
        form_options={"rules": find_rules(territory), "country": territory.country},
        save=lambda data: save_rules(territory=territory, form_data=data),
        success=_("Your changes are saved."),
        next_url=reverse("mutual_aid:board", args=[slug]),
        template="mutual_aid/policy/rules.html",
        title=_("Mutual aid rules"),
        lede=_("They apply to %(name)s, and to each of its communes that has none of its own.")
        % {"name": territory.name},
        submit_label=_("Save the rules"),
        cancel_url=reverse("mutual_aid:board", args=[slug]),
    )
