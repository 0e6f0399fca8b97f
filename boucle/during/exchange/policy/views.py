"""View for editing a territory's help rules."""

from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.during.exchange.board.access import get_board_territory
from boucle.during.exchange.policy.actions import save_rules
from boucle.during.exchange.policy.forms import RulesForm
from boucle.during.exchange.policy.queries import find_rules
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.lifecycle.views import form_actions


@member_view("GET", "POST")
def edit_rules(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Edit the required verification levels and the automatically matched themes."""
    territory = get_board_territory(request, slug)
    accounts_rules.check_right(request.user, Right.DECIDE, territory_id=territory.pk, theme_id=None)
    form = RulesForm(form_actions.get_post_data(request), rules=find_rules(territory), country=territory.country)
    if form_actions.run_form_action(form, lambda: save_rules(territory=territory, form_data=form.cleaned_data)):
        messages.success(request, _("Your changes are saved."))
        return redirect("exchange:board", territory.slug)
    context = {"place": territory, "form": form}
    return render(request, "exchange/policy/rules.html", context, status=form_actions.get_form_status(form))
