"""The panel: its groups, its people, one invited or many, those who are late, those who stop."""

import io
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation, Group, Panellist
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import letters, lists, turnout
from boucle.together.consultations.preparing import actions as preparing_actions
from boucle.together.consultations.queries import finding
from boucle.together.consultations.views.facilitate import frame

LARGEST_FILE = 2_000_000  # bytes
SHEETS = ".xlsx,.xls,.ods,.csv,.tsv,.txt"
LARGEST_SEED = 2**31 - 1  # of the column


class GroupField(forms.ModelChoiceField):  # type: ignore[type-arg]  # no type argument at run time
    """A family of stakeholders of one consultation, or none."""

    def __init__(self, **options: Any) -> None:
        none = pgettext_lazy("group", "none")
        super().__init__(Group.objects.none(), required=False, empty_label=none, label=gettext_lazy("Group"), **options)


class InviteForm(forms.Form):
    name = forms.CharField(label=pgettext_lazy("person", "Name"), max_length=80, required=False)
    email = forms.EmailField(
        label=gettext_lazy("E-mail address"),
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
            self.add_error("name", _("Give a name, or an e-mail address."))
        return data

    def details(self) -> ContactDetails:
        return ContactDetails(name=self.cleaned_data["name"], email=self.cleaned_data["email"])


class ListForm(forms.Form):
    """Pasted, or in a file."""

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
        widget=forms.FileInput(attrs={"accept": SHEETS}),
    )

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        if not self.errors and not (data.get("text", "").strip() or data.get("file")):
            self.add_error("text", _("Paste a list, or choose a file."))
        if data.get("file") and data["file"].size > LARGEST_FILE:
            self.add_error("file", _("This file weighs more than 2 MB: cut it in two."))
        return data


class GroupForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("Group"), max_length=80)
    population = forms.IntegerField(
        label=gettext_lazy("How many there are in the territory"), min_value=1, max_value=10**9, required=False
    )


class DrawForm(forms.Form):
    pool = forms.FileField(
        label=gettext_lazy("Who can be drawn (pool.csv)"),
        help_text=gettext_lazy("Columns: id, then one for each category; name and email to invite."),
        widget=forms.FileInput(attrs={"accept": SHEETS}),
    )
    quotas = forms.FileField(
        label=gettext_lazy("The quotas (quotas.csv)"),
        help_text=gettext_lazy("Columns: category, value, min, max."),
        widget=forms.FileInput(attrs={"accept": SHEETS}),
    )
    seed = forms.IntegerField(
        label=gettext_lazy("Public seed"),
        help_text=gettext_lazy("A number that nobody here chose: a lottery result, a date announced beforehand."),
        min_value=0,
        max_value=LARGEST_SEED,
    )
    size = forms.IntegerField(
        label=gettext_lazy("People to draw"),
        help_text=gettext_lazy("Empty: the middle of what the quotas allow."),
        min_value=1,
        max_value=2000,
        required=False,
    )

    def clean_pool(self) -> Any:
        return check_file_size(self.cleaned_data["pool"])

    def clean_quotas(self) -> Any:
        return check_file_size(self.cleaned_data["quotas"])


def check_file_size(file: Any) -> Any:
    if file.size > LARGEST_FILE:
        raise ValidationError(_("This file weighs more than 2 MB: cut it in two."))
    return file


SHOWN = 500


@require_http_methods(["GET", "HEAD", "POST"])
@frame.for_facilitator
def show_panel(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Everybody who is invited, and the form that invites one more."""
    consultation, user = frame.find_facilitated(request, reference)
    form = InviteForm(attempts.typed(request), consultation=consultation, initial={"group": request.GET.get("group")})
    made: list[panel_actions.Invitation] = []
    if attempts.attempt(form, lambda: made.append(invite_typed_person(consultation, user, form))):
        return show_invited(request, consultation, made[0])
    return render_panel(request, consultation, user, form=form)


def invite_typed_person(consultation: Consultation, user: Any, form: InviteForm) -> panel_actions.Invitation:
    return panel_actions.invite_person(
        consultation=consultation, user=user, details=form.details(), group=form.cleaned_data["group"]
    )


def show_invited(request: HttpRequest, consultation: Consultation, made: panel_actions.Invitation) -> HttpResponse:
    """Whoever has no address is led to their letter."""
    name = str(made.panellist.contact.name or made.panellist.contact.email) if made.panellist.contact else ""
    if not made.is_new:
        messages.warning(request, _("%(name)s is invited already: nothing was sent.") % {"name": name})
    elif made.panellist.contact and made.panellist.contact.email:
        sentence = _("%(name)s is invited: the mail leaves when the next round opens.")
        if consultation.stage == Stage.OPEN:
            sentence = _("%(name)s is invited: the email is queued.")
        messages.success(request, sentence % {"name": name})
    else:
        messages.success(request, _("%(name)s is invited. Print the letter now.") % {"name": name})
        return redirect(find_letters_page(consultation, [made.panellist]))
    return frame.return_to("panel", consultation)


def find_letters_page(consultation: Consultation, people: list[Panellist]) -> str:
    address = reverse("consultations:letters", args=[consultation.contribution.reference])
    return address + "?who=" + ",".join(str(panellist.pk) for panellist in people[:SHOWN])


def render_panel(request: HttpRequest, consultation: Consultation, user: User, **forms: Any) -> HttpResponse:
    """Names and addresses are on it: that they were read is noted."""
    here = finding.find_last_round(consultation)
    people = list(turnout.list_panel(consultation, here)[:SHOWN])
    lifecycle.note_reading(contacts=[panellist.contact for panellist in people if panellist.contact], reader=user)
    is_wrong = any(form.is_bound for form in forms.values())
    context = {
        "form": InviteForm(consultation=consultation),
        "list_form": ListForm(),
        "group_form": GroupForm(),
        **forms,
        "here": here,
        "people": turnout.describe_turnout(consultation, here),
        "panel": people,
        "deliveries": letters.list_deliveries(consultation, people),
        "late": turnout.say_late_count(consultation),
        "can_remind": can_remind(consultation),
        "letters": turnout.on_paper(consultation).count(),
    }
    return frame.render_desk_page(request, consultation, "panel", context, status=frame.REFUSED if is_wrong else 200)


def can_remind(consultation: Consultation) -> bool:
    """Whether somebody has an address and did not send the open round; where anonymity is set, whether one is open."""
    here = finding.find_open_round(consultation) if consent_rules.asks_people(consultation) else None
    if here is None or consultation.is_anonymous:
        return here is not None and consultation.panel.exists()
    return finding.select_late(here).exclude(contact=None).exclude(contact__email="").exists()


@require_POST
@frame.for_facilitator
def add_group(request: HttpRequest, reference: str) -> HttpResponseBase:
    consultation, user = frame.find_facilitated(request, reference)
    form = GroupForm(request.POST)
    if attempts.attempt(
        form, lambda: preparing_actions.add_group(consultation=consultation, user=user, **form.cleaned_data)
    ):
        messages.success(request, _("The group is there."))
        return frame.return_to("panel", consultation)
    return render_panel(request, consultation, user, group_form=form)


@require_POST
@frame.for_facilitator
def import_people(request: HttpRequest, reference: str) -> HttpResponseBase:
    """A list, pasted or in a file: each row is invited, there already, or set aside with its reason."""
    consultation, user = frame.find_facilitated(request, reference)
    form = ListForm(request.POST, request.FILES)
    taken: list[lists.InvitedRow] = []
    if not (form.is_valid() and attempts.attempt(form, lambda: taken.extend(take_list(consultation, user, form)))):
        return render_panel(request, consultation, user, list_form=form)
    fresh = [row.panellist for row in taken if row.is_new and row.panellist]
    paper = [panellist for panellist in fresh if not (panellist.contact and panellist.contact.email)]
    context = {
        "taken": taken,
        "fresh": len(fresh),
        "doubles": sum(1 for row in taken if row.panellist and not row.is_new),
        "wrong": sum(1 for row in taken if row.person.problem),
        "paper": len(paper),
        "letters_url": find_letters_page(consultation, paper) if paper else "",
    }
    return frame.render_desk_page(request, consultation, "report", context)


def take_list(consultation: Consultation, user: Any, form: ListForm) -> list[lists.InvitedRow]:
    """Raises NotPossible for a file that is no list."""
    file = form.cleaned_data["file"]
    source = io.BytesIO(file.read()) if file else lists.read_pasted(form.cleaned_data["text"])
    try:
        people = lists.read_people(source)
    except lists.UnreadableList as error:
        raise NotPossible(str(error)) from error
    return lists.invite_many(consultation=consultation, user=user, people=people)


def find_panel_member(consultation: Consultation, number: int) -> Panellist:
    panellist = turnout.list_panel(consultation, None).filter(pk=number).first()
    if panellist is None:
        raise Http404
    return panellist


@require_POST
@frame.for_facilitator
def remove_panellist(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    consultation, user = frame.find_facilitated(request, reference)
    somebody = find_panel_member(consultation, number)
    sentence = _("They receive no letter any more. What they sent stays.")
    attempts.act(request, sentence, lambda: panel_actions.strike_panellist(panellist=somebody, user=user))
    return frame.return_to("panel", consultation)


@require_POST
@frame.for_facilitator
def renew_panellist_code(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Another code: by mail, or on a letter to be printed now."""
    consultation, user = frame.find_facilitated(request, reference)
    somebody = find_panel_member(consultation, number)
    if not (somebody.contact and somebody.contact.email):
        return redirect(find_letters_page(consultation, [somebody]))
    sentence = _("An email with another link is queued. Earlier links still work.")
    if consultation.opened_at is None:
        sentence = _("Another link leaves when the first round opens.")
    attempts.act(request, sentence, lambda: panel_actions.renew_code(panellist=somebody, user=user))
    return frame.return_to("panel", consultation)


@require_POST
@frame.for_facilitator
def remind_panel(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Those who have not answered, and nobody else; once a day."""
    consultation, user = frame.find_facilitated(request, reference)
    here = finding.find_open_round(consultation)
    if here is None:
        messages.error(request, _("No round is open: nobody is late."))
        return frame.return_to("panel", consultation)
    try:
        count = panel_actions.remind_late(round=here, user=user)
    except NotPossible as refusal:
        messages.error(request, str(refusal))
        return frame.return_to("panel", consultation)
    if consultation.is_anonymous:
        messages.success(request, _("Reminders are queued for those who have not answered. Nobody sees who they are."))
        return frame.return_to("panel", consultation)
    sentence = ngettext("%(count)s reminder is queued.", "%(count)s reminders are queued.", count) % {"count": count}
    messages.success(request, sentence if count else _("Everybody was reminded today already, or has answered."))
    return frame.return_to("panel", consultation)
