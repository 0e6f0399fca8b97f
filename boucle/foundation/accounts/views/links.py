"""The link that signs a member in without a mail: whoever runs the site prints it with `boucle link`."""

from allauth.account.utils import perform_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts import actions, forms, rules
from boucle.foundation.accounts.views.space import status_of


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sign_in_by_link(request: HttpRequest, secret: str) -> HttpResponse:
    """Signs its member in, once; they may choose a password there."""
    found = rules.user_of_link(secret)
    if found is None:
        return closed(request)
    posted = request.POST if request.method == "POST" else None
    form = forms.JoinForm(posted, email=found.email, initial={"name": found.name, "phone": found.phone})
    if not form.is_valid():
        return render(request, "accounts/link.html", {"member": found, "form": form}, status=status_of(form))
    data = form.cleaned_data
    user = actions.use_link(secret=secret, name=data["name"], password=data["password"] or None, phone=data["phone"])
    if user is None:
        return closed(request)
    answer: HttpResponse = perform_login(request, user, email_verification="none")
    return answer


def closed(request: HttpRequest) -> HttpResponse:
    return render(request, "accounts/link_closed.html", status=410)
