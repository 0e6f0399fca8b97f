"""Ask for a second factor where the site requires one, and reset that of a member who lost theirs."""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions, queries, rules
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.core.forms import ButtonForm

CHECKED_BY_PROVIDER = "has_provider_factor"  # session key: single sign-on vouched for a second factor


def is_required() -> bool:
    return bool(settings.BOUCLE["REQUIRE_SECOND_FACTOR"])


def is_lacking(request: HttpRequest, user: User) -> bool:
    if not is_required() or request.session.get(CHECKED_BY_PROVIDER):
        return False
    return not queries.select_with_second_factor().filter(pk=user.pk).exists()


@member_view("GET", "POST")
def reset_second_factor(request: MemberRequest, number: int) -> HttpResponse:
    """Remove a member's second factor, after confirmation."""
    member = get_object_or_404(User, pk=number, is_active=True)
    rules.check_reset_factor(request.user, member)
    is_coordinator = queries.list_coordinated_territories(request.user).exists()
    back = reverse("accounts:people" if is_coordinator else "site:administrators")
    return form_page(
        request,
        ButtonForm,
        save=lambda data: actions.reset_second_factor(user=member, by=request.user),
        success=_("%(name)s can now sign in without a second factor, and set up a new one.") % {"name": member},
        next_url=back,
        template="accounts/reset_factor.html",
        member=member,
        cancel_url=back,
    )
