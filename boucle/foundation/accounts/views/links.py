"""Sign-in without email, through a link printed by `boucle link`."""

from allauth.account.utils import perform_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts import actions, forms, rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_pages
from boucle.foundation.core.form_pages import get_post_data


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sign_in_by_link(request: HttpRequest, secret: str) -> HttpResponse:
    """Sign in with a single-use link, optionally setting a password."""
    link_user = rules.find_link_user(secret)
    if link_user is None:
        return render(request, "accounts/link_closed.html", status=410)
    is_first_administrator = link_user.is_staff and link_user.last_login is None
    form = forms.JoinForm(
        get_post_data(request),
        email=link_user.email,
        needs_password=is_first_administrator and not link_user.has_usable_password(),  # email is not set up yet
        initial={"name": link_user.name, "phone": link_user.phone},
    )

    def sign_in(user: User | None) -> HttpResponse:
        if user is None:
            return render(request, "accounts/link_closed.html", status=410)
        next_url = reverse("site:setup") if is_first_administrator else None
        response: HttpResponse = perform_login(request, user, email_verification="none", redirect_url=next_url)
        return response

    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.redeem_sign_in_link(
            secret=secret, name=data["name"], password=data["password"] or None, phone=data["phone"]
        ),
        next_url=sign_in,
        template="accounts/link.html",
        member=link_user,
    )
