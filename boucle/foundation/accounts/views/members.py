"""Coordinators' views of members, their scopes (rights on a territory and theme) and pending invitations."""

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions, forms, queries, rules
from boucle.foundation.accounts.models import Invitation, Scope
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.errors import NotAllowedError

PAGE_SIZE = 100


@member_view("GET")
def member_list(request: MemberRequest) -> HttpResponse:
    """List the members and pending invitations of the coordinator's territories."""
    user = request.user
    slug = request.GET.get("territoire", "")
    place = queries.list_coordinated_territories(user).filter(slug=slug).first() if slug else None
    if not place and (slug or not queries.list_coordinated_territories(user).exists()):
        raise PermissionDenied(_("This page is for the coordinators of this territory."))
    scopes = queries.list_territory_scopes(place.pk) if place else queries.list_coordinated_scopes(user)
    context = {
        "place": place,
        "rows": Paginator(scopes, PAGE_SIZE).get_page(request.GET.get("page")),
        "invitations": queries.list_pending_invitations(user, place),
        "outsiders": queries.list_outsiders(user, place),
        "today": clock.today(),
        "protected": set(queries.select_with_second_factor().values_list("pk", flat=True)),
    }
    return render(request, "accounts/people.html", context)


@member_view("GET", "POST")
def edit_scope(request: MemberRequest, number: int) -> HttpResponse:
    """Change a scope's rights, or remove it."""
    user = request.user
    scope = get_object_or_404(Scope.objects.select_related("user", "territory", "theme"), pk=number)
    rules.check_coordinate(user, scope.territory_id)
    if "remove" in request.POST:
        actions.remove_scope(by=user, scope=scope)
        messages.success(request, _("The scope has been removed."))
        return redirect("accounts:people")
    has_others = queries.list_coordinated_scopes(user).filter(user=scope.user).count() > 1

    def save(data: dict[str, Any]) -> None:
        try:
            actions.update_scope(by=user, scope=scope, rights=frozenset(data["rights"]), is_deputy=data["is_deputy"])
        except PermissionDenied as error:
            raise NotAllowedError(str(error)) from error

    return form_pages.form_page(
        request,
        forms.RightsForm,
        form_options={"initial": forms.RightsForm.build_initial(scope)},
        save=save,
        success=_("The rights have changed."),
        next_url=reverse("accounts:people"),
        error_field="rights",
        template="accounts/scope.html",
        scope=scope,
        has_factor=queries.select_with_second_factor().filter(pk=scope.user_id).exists(),
        may_reset=rules.can_reset_factor(user, scope.user),
        may_remove=has_others and rules.can_remove_scope(user, scope),
    )


@member_view("POST")
def withdraw_invitation(request: MemberRequest, number: int) -> HttpResponse:
    """Withdraw an invitation."""
    actions.withdraw_invitation(by=request.user, invitation=get_object_or_404(Invitation, pk=number))
    messages.success(request, _("The invitation has been withdrawn: its link no longer works."))
    return redirect("accounts:people")


@member_view("POST")
def resend_invitation(request: MemberRequest, number: int) -> HttpResponse:
    """Replace an invitation with a new one and email it."""
    old = get_object_or_404(Invitation, pk=number, accepted_at=None)
    try:
        actions.invite(
            by=request.user,
            email=old.email,
            offer=actions.build_offer(old),
            phone=old.phone,
            name=old.name,
        )
    except ValidationError as error:
        messages.error(request, " ".join(error.messages))
    else:
        messages.success(request, _("The invitation is renewed: its previous link no longer works."))
    return redirect("accounts:people")
