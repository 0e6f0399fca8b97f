"""Copy a consultation, and add or remove its co-facilitators."""

from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_keys, form_pages
from boucle.foundation.core.fields import IdField, LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.together.consultations import rules
from boucle.together.consultations.setup import actions
from boucle.together.consultations.views.facilitate import layout


class TeamForm(ButtonForm):
    remove = IdField()
    email = LineField()


@member_view("POST")
def copy_consultation(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Copy a consultation into a new draft, without its people or answers."""
    source, user = layout.get_facilitated_or_404(request, reference)
    form_key = form_keys.derive(form_keys.read(request.POST), source.pk)  # one page offers to copy each
    copy = actions.copy_consultation(source=source, user=user, form_key=form_key)
    messages.success(request, _("The copy is created, without the people and their answers."))
    return layout.redirect_to_route("settings", copy)


@member_view("POST")
def edit_team(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add a co-facilitator by email address, or remove one."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    data = TeamForm.parse(request)
    if data["remove"] is not None:
        coder = get_object_or_404(consultation.coders, pk=data["remove"])
        message = _("This person is no longer a co-facilitator.")
        form_pages.run_with_message(request, message, lambda: actions.remove_coder(coder=coder, user=user))
    else:
        email = data["email"]
        form_pages.run_with_message(
            request,
            _("%(email)s is a co-facilitator. An email with the link to this page is queued.") % {"email": email},
            lambda: actions.add_coder(consultation=consultation, user=user, email=email, is_facilitator=True),
        )
    is_still_allowed = rules.can_facilitate(consultation, user)
    return layout.redirect_to_route("facilitate", consultation) if is_still_allowed else redirect("site:home")
