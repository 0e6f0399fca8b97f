"""The page where a territory decides its rules of help."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.during.exchange.board.views import enter_board, for_dispatcher
from boucle.during.exchange.deciding.forms import RulesForm
from boucle.during.exchange.deciding.queries import find_rules
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.views import attempts


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def decide_rules(request: HttpRequest, slug: str) -> HttpResponseBase:
    """How well helpers must be known, and which themes neighbours settle themselves."""
    place = enter_board(request, slug)
    accounts.check(request.user, Right.DECIDE, territory_id=place.pk, theme_id=None)
    form = RulesForm(attempts.typed(request), rules=find_rules(place))
    if attempts.attempt(form, lambda: form.save(place)):
        messages.success(request, _("It is saved."))
        return redirect("exchange:board", place.slug)
    context = {"place": place, "form": form}
    return render(request, "exchange/deciding/rules.html", context, status=attempts.status_of(form))
