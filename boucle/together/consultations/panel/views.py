"""Manage the panel: groups, invitations, reminders and removals."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation, Group, Panellist
from boucle.together.consultations.panel import actions, emails, turnout
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.consultations.views.facilitate import layout

MAX_FILE_BYTES = 2_000_000
ACCEPTED_EXTENSIONS = ".xlsx,.xls,.ods,.csv,.tsv,.txt"


class GroupField(forms.ModelChoiceField):  # type: ignore[type-arg]  # no type argument at run time
    def __init__(self, **options: Any) -> None:
        none = pgettext_lazy("group", "none")
        super().__init__(Group.objects.none(), required=False, empty_label=none, label=gettext_lazy("Group"), **options)


class InviteForm(forms.Form):
    name = forms.CharField(label=pgettext_lazy("person", "Name"), max_length=80, required=False)
    email = forms.EmailField(
        label=gettext_lazy("Email address"),
        help_text=gettext_lazy("Without one, the invitation is a letter on paper."),
        required=False,
    )
    group = GroupField()

    def __init__(self, *args: Any, consultation: Consultation, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["group"]
        assert isinstance(field, GroupField)
        field.queryset = consultation.groups.all()

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        if not self.errors and not (data.get("name") or data.get("email")):
            self.add_error("name", _("Enter a name or an email address."))
        return data

    def build_contact_details(self) -> ContactDetails:
        return ContactDetails(name=self.cleaned_data["name"], email=self.cleaned_data["email"])


class ImportPeopleForm(forms.Form):
    corrects = forms.BooleanField(
        label=gettext_lazy("This list corrects an earlier one"),
        help_text=gettext_lazy(
            "A new email address replaces that of the person with the same name, and revokes their link."
        ),
        required=False,
    )
    text = forms.CharField(
        label=gettext_lazy("Paste the list"),
        help_text=gettext_lazy("The first line names the columns: name, email, group. One person per line."),
        required=False,
        strip=False,
        widget=forms.Textarea(attrs={"rows": 7}),
    )
    file = forms.FileField(
        label=gettext_lazy("or choose a file: spreadsheet or CSV"),
        required=False,
        widget=forms.FileInput(attrs={"accept": ACCEPTED_EXTENSIONS}),
    )

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        if not self.errors and not (data.get("text", "").strip() or data.get("file")):
            self.add_error("text", _("Paste a list, or choose a file."))
        if data.get("file") and data["file"].size > MAX_FILE_BYTES:
            self.add_error("file", _("This file is larger than 2 MB: split it."))
        return data


class GroupForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("Group"), max_length=80)
    population = forms.IntegerField(
        label=gettext_lazy("Number in the territory"), min_value=1, max_value=10**9, required=False
    )


PAGE_SIZE = 20
MAX_LETTERS = 500  # whose ids fit in a URL
SHARED_EMAIL_WARNING = gettext_lazy(
    "Somebody else on the panel has this email address. Each gets their own link; if they are one person, remove one."
)


@member_view("GET", "POST")
def panel_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List the panellists and handle the form that invites another."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    form = InviteForm(
        form_pages.get_post_data(request), consultation=consultation, initial={"group": request.GET.get("group")}
    )
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _invite_from_form(consultation, user, form),
        next_url=lambda invitation: _redirect_after_invite(request, consultation, invitation),
        render_form=lambda: render_panel(request, consultation, user, form=form),
    )


def _invite_from_form(consultation: Consultation, user: Any, form: InviteForm) -> actions.Invitation:
    return actions.invite_person(
        consultation=consultation, user=user, details=form.build_contact_details(), group=form.cleaned_data["group"]
    )


def _redirect_after_invite(
    request: HttpRequest, consultation: Consultation, invitation: actions.Invitation
) -> HttpResponse:
    contact = invitation.panellist.contact
    name = (contact.name or contact.email) if contact else ""
    if invitation.shares_email:
        messages.warning(request, SHARED_EMAIL_WARNING)
    if not invitation.is_new:
        messages.warning(request, _("%(name)s is invited already: nothing was sent.") % {"name": name})
    elif contact and contact.email:
        message = _("%(name)s is invited: the email is sent when the next round opens.")
        if consultation.stage == Stage.OPEN:
            message = _("%(name)s is invited: the email is queued.")
        messages.success(request, message % {"name": name})
    else:
        messages.success(request, _("%(name)s is invited. Print the letter now.") % {"name": name})
        return redirect(get_letters_url(consultation, [invitation.panellist]))
    return layout.redirect_to_route("panel", consultation)


def get_letters_url(consultation: Consultation, people: list[Panellist]) -> str:
    url = reverse("consultations:letters", args=[consultation.contribution.reference])
    return url + "?who=" + ",".join(str(panellist.pk) for panellist in people[:MAX_LETTERS])


def render_panel(request: HttpRequest, consultation: Consultation, user: User, **forms: Any) -> HttpResponse:
    """Render the panel page, and log that the user viewed the panellists' names and emails."""
    round_ = queries.find_last_round(consultation)
    page = Paginator(turnout.list_panel(consultation, round_), PAGE_SIZE).get_page(request.GET.get("page"))
    people = list(page)
    lifecycle_actions.log_contact_access(
        contacts=[panellist.contact for panellist in people if panellist.contact], reader=user
    )

    context = {
        "form": InviteForm(consultation=consultation),
        "list_form": ImportPeopleForm(),
        "group_form": GroupForm(),
        **forms,
        "current_round": round_,
        "people": turnout.get_display_turnout(consultation, round_),
        "panel": page,
        "deliveries": emails.list_email_statuses(consultation, people),
        "late": turnout.format_nonrespondent_count(consultation),
        "can_remind": _can_remind(consultation),
        "letters": turnout.list_letter_recipients(consultation).count(),
    }
    return layout.render_page(request, consultation, "facilitate/panel", context)


def _can_remind(consultation: Consultation) -> bool:
    round_ = queries.find_open_round(consultation) if consent_rules.expects_responses(consultation) else None
    if round_ is None or consultation.is_anonymous:
        return round_ is not None and consultation.panel.exists()
    return queries.select_nonrespondents(round_).exclude(contact=None).exclude(contact__email="").exists()


@member_view("POST")
def add_group(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add a stakeholder group."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    form = GroupForm(request.POST)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: setup_actions.add_group(consultation=consultation, user=user, **data),
        success=_("Group created."),
        next_url=lambda _saved: layout.redirect_to_route("panel", consultation),
        render_form=lambda: render_panel(request, consultation, user, group_form=form),
    )


@member_view("POST")
def remove_panellist(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Remove a person from the panel; their answers remain."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    panellist = get_object_or_404(turnout.list_panel(consultation, None), pk=number)
    message = _("This person will receive no more emails. Their answers are kept.")
    form_pages.run_with_message(request, message, lambda: actions.remove_panellist(panellist=panellist, user=user))
    return layout.redirect_to_route("panel", consultation)


@member_view("POST")
def renew_panellist_code(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Email a panellist a new access code, or redirect to print their letter."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    panellist = get_object_or_404(turnout.list_panel(consultation, None), pk=number)
    if not (panellist.contact and panellist.contact.email):
        return redirect(get_letters_url(consultation, [panellist]))
    message = _("An email with another link is queued. Earlier links still work.")
    if consultation.opened_at is None:
        message = _("Another link is sent when the first round opens.")
    form_pages.run_with_message(request, message, lambda: actions.issue_extra_code(panellist=panellist, user=user))
    return layout.redirect_to_route("panel", consultation)


@member_view("POST")
def remind_panel(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Remind those who have not answered the open round, at most once a day."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    round_ = queries.find_open_round(consultation)
    if round_ is None:
        messages.error(request, _("No round is open: nobody is late."))
        return layout.redirect_to_route("panel", consultation)
    try:
        count = actions.remind_nonrespondents(round=round_, user=user)
    except NotAllowedError as error:
        messages.error(request, str(error))
        return layout.redirect_to_route("panel", consultation)
    if consultation.is_anonymous:
        messages.success(request, _("Reminders are queued for those who have not answered. Nobody sees who they are."))
        return layout.redirect_to_route("panel", consultation)
    message = ngettext("%(count)s reminder is queued.", "%(count)s reminders are queued.", count) % {"count": count}
    messages.success(request, message if count else _("Everybody was reminded today already, or has answered."))
    return layout.redirect_to_route("panel", consultation)
