"""Forms for profiles, absences, invitations and rights."""

from typing import Any

from django import forms
from django.contrib.auth import password_validation
from django.core.exceptions import PermissionDenied, ValidationError
from django.utils.translation import gettext_lazy as _

from boucle.foundation.accounts import queries, rules
from boucle.foundation.accounts.enums import OBSERVER, Post, Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock, text
from boucle.foundation.core.fields import DateField, PhoneField
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

MAX_SUGGESTED_PLACES = 60  # keeps the page small; any other place can be entered


class PhoneForm(forms.Form):
    phone = PhoneField(
        label=_("Phone number for emergencies"),
        help_text=_("For SMS about crises, and for colleagues when an email cannot be sent. The public never sees it."),
        required=False,
    )


class ProfileForm(PhoneForm):
    field_order = ("name", "phone")
    name = forms.CharField(
        label=_("Display name"),
        help_text=_("Your first name and surname. The public never sees them."),
        max_length=80,
        error_messages={"required": _("Enter the name your colleagues know you by.")},
        widget=forms.TextInput(attrs={"autocomplete": "name"}),
    )

    def clean_name(self) -> str:
        return text.clean_line(self.cleaned_data["name"])


class JoinForm(ProfileForm):
    password = forms.CharField(
        label=_("Password"),
        help_text=_("At least ten characters. Without a password, you get a code by email each time you sign in."),
        required=False,
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}, render_value=True),
    )

    def __init__(self, *args: Any, email: str, needs_password: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.email = email
        if needs_password:
            self.fields["password"].required = True
            self.fields["password"].help_text = _("Ten characters at least. Sign-in codes may not reach you by email.")

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.get("password"):
            try:
                password_validation.validate_password(
                    data["password"], User(email=self.email, name=data.get("name", ""))
                )
            except ValidationError as error:
                self.add_error("password", error)
        return data


class AbsenceForm(forms.Form):
    until = DateField(
        label=_("Last day away"),
        help_text=_("Until this date, your deputies or the level above take over. Leave empty if you are available."),
        required=False,
        error_messages={"invalid": _("Enter a date, for example 2027-01-31.")},
    )

    def clean_until(self) -> Any:
        until = self.cleaned_data["until"]
        if until and until < clock.today():
            raise ValidationError(_("This day has passed: choose today or a later day, or leave it empty."))
        return until


class RightsForm(forms.Form):
    rights = forms.TypedMultipleChoiceField(
        label=_("Rights"),
        choices=[
            (Right.SEE, _("See what is not public, contacts included")),
            (Right.OPERATE, _("Operate the crisis room: log, calls, people, tasks")),
            (Right.DECIDE, _("Decide: publish, correct, return, reject, archive, merge (includes operating)")),
            (Right.EDIT, _("Correct listings, even without deciding")),
            (Right.EXPORT, _("Export what is not public")),
        ],
        help_text=_("With the first right alone, a referent only reads, and their work goes to you."),
        coerce=Right,
        initial=[Right.SEE, Right.DECIDE],
        error_messages={"required": _("Choose at least one right.")},
        widget=forms.CheckboxSelectMultiple,
    )
    is_deputy = forms.BooleanField(
        label=_("Deputy: asked only when the others are away"),
        required=False,
    )

    @staticmethod
    def build_initial(scope: Scope) -> dict[str, Any]:
        held = [right for right in Right if getattr(scope, f"can_{right.value}")]
        return {"rights": held, "is_deputy": scope.is_deputy}


class InviteForm(PhoneForm, RightsForm):
    email = forms.EmailField(
        label=_("Email address"),
        error_messages={
            "required": _("Enter the email address of the person to invite."),
            "invalid": _("Invalid email address. Example: name@example.org."),
        },
        widget=forms.EmailInput(attrs={"autocomplete": "off"}),
    )
    name = forms.CharField(
        label=_("First name and surname"),
        help_text=_("As in the plan, which gives each person their role in the crisis team."),
        max_length=80,
        required=False,
    )
    post = forms.ChoiceField(
        label=_("Access"),
        choices=[
            (Post.REFERENT, _("Crisis team member (referent)")),
            (Post.COORDINATOR, _("Coordinator: also activates the plan and invites")),
            (OBSERVER, _("Observer: read-only, with names but no health notes (councillor, prefecture)")),
        ],
        initial=Post.REFERENT,
        widget=forms.RadioSelect,
    )
    territory = forms.CharField(
        label=_("Territory"),
        help_text=_("Name or code of a place that you coordinate."),
        error_messages={"required": _("Enter the name or code of a territory.")},
        widget=forms.TextInput(attrs={"list": "places", "autocomplete": "off"}),
    )
    theme = forms.ModelChoiceField(
        Theme.objects.order_by("rank", "slug"),
        label=_("Theme"),
        required=False,
        help_text=_("Only for a moderator of one theme, who is then not in the crisis team."),
    )
    field_order = ("name", "email", "phone", "post", "territory", "theme", "rights", "is_deputy")
    advanced = ("theme", "rights", "is_deputy")

    def __init__(self, *args: Any, user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.user = user
        roots = Theme.objects.filter(parent=None)  # those that residents choose from; a posted subtheme is still valid
        self.fields["theme"].widget.choices = [("", _("All themes")), *((theme.pk, theme.name) for theme in roots)]
        rights = self.fields["rights"]
        rights.required = False
        rights.initial = []
        rights.help_text = _("Nothing ticked: a coordinator gets all your rights, and a referent all but exporting.")

    @property
    def uses_advanced(self) -> bool:
        return any(self[name].value() or self[name].errors for name in self.advanced)

    def clean_territory(self) -> Territory:
        query = text.clean_line(self.cleaned_data["territory"])
        territories = queries.search_coordinated_territories(self.user, query)
        if not territories:
            message = _("“%(query)s” is not a place that you coordinate: check the name, or write its code.")
            raise ValidationError(message, params={"query": query})
        if len(territories) > 1 and territories[0].code.lower() != query.lower():
            candidates = ", ".join(f"{place.name} ({place.code})" for place in territories)
            raise ValidationError(
                _("Several places have this name. Write one of these codes: %(places)s."),
                params={"places": candidates},
            )
        return territories[0]

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.get("post") == Post.COORDINATOR and data.get("theme"):
            self.add_error("theme", _("A coordinator has every theme of the territory."))
        if data.get("post") == OBSERVER and set(data.get("rights", ())) - {Right.SEE, Right.EXPORT}:
            self.add_error("rights", _("An observer can only see and export."))
        if not self.errors:
            try:
                rules.check_offer(self.user, self.build_offer())
            except PermissionDenied as error:
                self.add_error("rights", str(error))
        return data

    def build_offer(self) -> rules.ScopeOffer:
        data = self.cleaned_data
        if data["post"] == OBSERVER:
            return rules.ScopeOffer(data["territory"], data["theme"], rights=frozenset({Right.SEE, *data["rights"]}))
        usual = Right if data["post"] == Post.COORDINATOR else (Right.SEE, Right.OPERATE, Right.DECIDE)
        held = (each for each in usual if rules.can(self.user, each, territory_id=data["territory"].pk, theme_id=None))
        return rules.ScopeOffer(
            data["territory"],
            data["theme"],
            Post(data["post"]),
            frozenset(data["rights"] or held),
            data["is_deputy"],
        )


class DeleteAccountForm(forms.Form):
    sure = forms.BooleanField(
        label=_("Yes, delete my account"),
        error_messages={"required": _("Tick this box to confirm.")},
    )
