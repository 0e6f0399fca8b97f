"""Views to send and accept invitations."""

from typing import Any

from allauth.account.utils import perform_login
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts import actions, forms, queries, rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.form_pages import get_post_data


@member_view("GET", "POST")
def create_invitation(request: MemberRequest) -> HttpResponse:
    """Invite somebody to a scope by email; coordinators only."""
    user = request.user
    places = queries.list_coordinated_territories(user)
    own = queries.list_scopes(user).filter(post="coordinator").first()
    if own is None:
        raise PermissionDenied(_("Only a coordinator can invite."))
    form = forms.InviteForm(get_post_data(request), user=user, initial={"territory": own.territory.name})
    context: dict[str, Any] = {
        "places": places.order_by("name", "code")[: forms.MAX_SUGGESTED_PLACES],
        "title": _("Invite somebody"),
        "lede": _(
            "They get a link that works once, for seven days. If the site cannot email it, you pass it on yourself."
        ),
        "submit_label": _("Send the invitation"),
        "cancel_url": reverse("accounts:people"),
    }
    if rules.can(user, Right.SEE, territory_id=own.territory_id, theme_id=None):
        context |= {"territory": own.territory, "candidates": queries.list_uninvited(own.territory, user)}
    created = _("The invitation for %(email)s is created. Check below that its email is sent.")

    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.invite(
            by=user, email=data["email"], offer=form.build_offer(), phone=data["phone"], name=data["name"]
        ),
        success=lambda _invitation: created % form.cleaned_data,
        next_url=reverse("accounts:people"),
        error_field="email",
        template="accounts/invite.html",
        **context,
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def invitation_detail(request: HttpRequest, secret: str) -> HttpResponse:
    """Accept an invitation: sign up, or add the scope to the signed-in invitee's account."""
    invitation = queries.find_invitation(secret)
    if invitation is None or not rules.is_invitation_open(invitation):
        return render(
            request, "accounts/invitation_closed.html", {"used": invitation and invitation.accepted_at}, status=410
        )
    if rules.is_invitee(invitation, request.user):
        return _accept_as_member(request, invitation)
    has_account = User.objects.filter(email=invitation.email).exists()
    if request.user.is_authenticated or has_account:
        return render(request, "accounts/invitation_sign_in.html", _build_context(invitation))
    return sign_up(request, invitation, needs_password=queries.is_fallback_secret(secret))


def _accept_as_member(request: HttpRequest, invitation: Invitation) -> HttpResponse:
    user = current_user.get_member(request)
    phone = user.phone or queries.get_invitee_details(invitation)["phone"]
    context = _build_context(invitation)

    def accept(data: dict[str, Any]) -> None:
        actions.update_profile(user=user, name=user.name, phone=data["phone"] or phone)
        actions.accept_invitation(invitation_id=invitation.pk, user=user)

    return form_pages.form_page(
        request,
        forms.PhoneForm,
        form_options={"initial": {"phone": phone}},
        save=accept,
        success=_("This scope has been assigned to you."),
        next_url=reverse("moderation:queue" if context["joined_group"] else "accounts:account"),
        template="accounts/invitation.html",
        get_context=lambda: context,
    )


def sign_up(request: HttpRequest, invitation: Invitation, *, needs_password: bool) -> HttpResponse:
    known = queries.get_invitee_details(invitation)
    return form_pages.form_page(
        request,
        forms.JoinForm,
        form_options={"email": invitation.email, "needs_password": needs_password, "initial": known},
        save=lambda data: actions.sign_up_with_invitation(
            invitation_id=invitation.pk,
            name=data["name"],
            password=data["password"] or None,
            phone=data["phone"] or known["phone"],
        ),
        next_url=lambda user: perform_login(request, user, email_verification="none"),
        template="accounts/join.html",
        get_context=lambda: _build_context(invitation),
    )


def _build_context(invitation: Invitation) -> dict[str, object]:
    return {"invitation": invitation, "joined_group": queries.find_joined_group(invitation)}
