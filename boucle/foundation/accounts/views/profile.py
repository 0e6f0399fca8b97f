"""The user's own account: profile, scopes, absence and deletion."""

from allauth.mfa.utils import is_mfa_enabled
from django.contrib import messages
from django.contrib.auth import logout
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions, forms, queries
from boucle.foundation.accounts.views import sign_in
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock
from boucle.foundation.core.shortcuts import get_form_status


@member_view("GET")
def account_detail(request: MemberRequest) -> HttpResponse:
    """Show the user's scopes, absence and security settings."""
    user = request.user
    scopes = list(queries.list_scopes(user))
    away = max((scope.absent_until for scope in scopes if scope.absent_until), default=None)
    context = {
        "scopes": scopes,
        "coordinates": any(scope.post == "coordinator" for scope in scopes),
        "away": away if away and away >= clock.today() else None,
        "second_factor": is_mfa_enabled(user),
        "has_password": user.has_usable_password(),
    }
    return render(request, "accounts/space.html", context)


@member_view("GET", "POST")
def edit_profile(request: MemberRequest) -> HttpResponse:
    """Edit the user's name and phone number."""
    user = request.user
    form = forms.ProfileForm(request.POST or None, initial={"name": user.name, "phone": user.phone})
    if form.is_valid():
        actions.update_profile(user=user, **form.cleaned_data)
        messages.success(request, _("Your name and phone number are saved."))
        return redirect("accounts:space")
    return render(request, "accounts/name.html", {"form": form}, status=get_form_status(form))


@member_view("GET", "POST")
def edit_absence(request: MemberRequest) -> HttpResponse:
    """Set or end the user's absence."""
    user = request.user
    held = queries.list_scopes(user).filter(absent_until__gte=clock.today()).first()
    form_data = request.POST if request.method == "POST" else None
    form = forms.AbsenceForm(form_data, initial={"until": held and held.absent_until})
    if form.is_valid():
        actions.set_absence(user=user, until=form.cleaned_data["until"])
        messages.success(
            request,
            _("Your absence has been recorded.")
            if form.cleaned_data["until"]
            else _("Your absence has been cancelled."),
        )
        return redirect("accounts:space")
    return render(request, "accounts/absence.html", {"form": form}, status=get_form_status(form))


@member_view("GET", "POST")
def delete_account(request: MemberRequest) -> HttpResponse:
    """Erase the user's account after confirmation."""
    user = request.user
    form_data = request.POST if request.method == "POST" else None
    form = forms.DeleteAccountForm(form_data)
    if form.is_valid():
        actions.erase_account(user=user)
        logout(request)
        return sign_in.clear_site_data(request, render(request, "accounts/deleted.html"))
    context = {"form": form, "orphans": queries.list_solely_coordinated(user)}
    return render(request, "accounts/delete.html", context, status=get_form_status(form))
