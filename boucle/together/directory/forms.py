"""Directory forms: an actor's profile, and requests to other actors."""

import re
from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.actors.enums import Role, Side
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.core.fields import (
    EmailField,
    LineField,
    PhoneField,
    TextField,
    URLField,
    textarea,
)
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.forms import RevisionForm
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories.forms import AddressChoiceForm, PlaceForm
from boucle.foundation.territories.models import Territory

PERSON, ORGANISATION = "person", "organisation"
PLAIN_FIELDS = ("title", "text", "role", "knows", "seeks", "offers", "link", "address")
CONSENT_FIELDS = ("agrees", "is_shared")
THEME_FIELD_BY_SIDE = {side: f"{side.value}_themes" for side in Side}

REFERENCE = re.compile(r"(?:^|/a/|\()(\w{6,8})[/)]?$")


class ThemesField(forms.MultipleChoiceField):
    """Theme checkboxes.

    Any slug in `known` is valid even if it has no checkbox, because imported files use subthemes.
    """

    widget = forms.CheckboxSelectMultiple
    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known


def _build_description_field(label: Any, hint: Any) -> LineField:
    return LineField(label=label, help_text=hint, required=False, max_length=600, widget=textarea(2))


class ProfileForm(PlaceForm):
    who = forms.ChoiceField(
        label=gettext_lazy("You are registering"),
        choices=[(ORGANISATION, gettext_lazy("an organisation, a team, a group")), (PERSON, gettext_lazy("yourself"))],
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Select whether you are registering an organisation or yourself.")},
    )
    title = LineField(
        label=gettext_lazy("Name shown"),
        help_text=gettext_lazy("The organisation’s, or the one under which you agree to appear: a pseudonym will do."),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter the name to display.")},
    )
    role = forms.ChoiceField(
        label=gettext_lazy("Type of actor"),
        choices=[("", "—"), *Role.choices],
        error_messages={"required": gettext_lazy("Select the closest match from the list.")},
    )
    text = TextField(
        label=gettext_lazy("In a few lines"),
        help_text=gettext_lazy("What you do, with whom. No telephone and no email here: this text is public."),
        max_length=2000,
        widget=textarea(4),
        error_messages={"required": gettext_lazy("Introduce yourself in a few words.")},
    )
    knows = _build_description_field(gettext_lazy("What you know"), gettext_lazy("What others may ask you about."))
    knows_themes = ThemesField(label=gettext_lazy("Which themes do you know about?"), required=False)
    seeks = _build_description_field(
        gettext_lazy("What you are looking for"),
        gettext_lazy("An answer, a study site, data, helpers, somebody to talk to."),
    )
    seeks_themes = ThemesField(label=gettext_lazy("Which themes are you looking for help with?"), required=False)
    offers = _build_description_field(
        gettext_lazy("What you offer"), gettext_lazy("A study site, a measurement, training, a room, your time.")
    )
    offers_themes = ThemesField(label=gettext_lazy("On which themes do you offer something?"), required=False)
    link = URLField(label=gettext_lazy("Public web page"), required=False, max_length=300)
    language = forms.CharField(required=False, max_length=5, widget=forms.HiddenInput)

    def __init__(self, *args: Any, territory: Territory, situation: Situation | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.phone_country = territory.country
        self.situation = situation
        tree = situations_queries.get_theme_tree()
        top_level = [(branch.theme.slug, branch.theme.name) for branch in tree]
        names = _get_theme_names(tree)
        for name in THEME_FIELD_BY_SIDE.values():
            field = self.fields[name]
            assert isinstance(field, ThemesField)
            selected = [
                (slug, names[slug]) for slug in self.initial.get(name) or () if slug in names.keys() - dict(top_level)
            ]
            field.choices = [*top_level, *selected]
            field.known = frozenset(names)
            field.error_messages["invalid_choice"] = _("Unknown theme: select from the list.")

    def clean(self) -> dict[str, Any]:
        form_data: dict[str, Any] = super().clean() or self.cleaned_data
        form_data["lat"], form_data["lon"] = self.resolve_place()
        if form_data.get("who") == PERSON:
            self.check_person(form_data)
        if not self.errors and not any(form_data.get(name) for name in (*Side.values, *THEME_FIELD_BY_SIDE.values())):
            self.add_error("knows", _("Enter at least one skill, need or offer, so people can find you."))
        return form_data

    def check_person(self, form_data: dict[str, Any]) -> None:
        """Add a form error if a person gives an address or a point, because homes must never appear on the map."""
        if form_data.get("address") or form_data.get("lat") is not None:
            name = "address" if form_data.get("address") else "point"
            self.add_error(
                name, _("For a person, only the commune is shown. Clear this field, or register an organisation.")
            )

    def content(self) -> dict[str, Any]:
        form_data = self.cleaned_data
        return {
            **{name: form_data[name] for name in PLAIN_FIELDS},
            **{name: sorted(form_data[name]) for name in THEME_FIELD_BY_SIDE.values()},
            "is_person": form_data["who"] == PERSON,
            "lat": form_data["lat"],
            "lon": form_data["lon"],
            "theme": "",
            "territory": self.place.code,
            "language": form_data["language"] or get_language_code(),
        }


def _get_theme_names(branches: Iterable[situations_queries.Branch]) -> dict[str, str]:
    names: dict[str, str] = {}
    for branch in branches:
        names |= {branch.theme.slug: branch.theme.name, **_get_theme_names(branch.children)}
    return names


def build_initial(content: dict[str, Any], territory: Territory) -> dict[str, Any]:
    point = f"{content['lat']}, {content['lon']}" if content.get("lat") is not None else ""
    return {
        **{name: value for name, value in content.items() if name not in {"lat", "lon", "theme", "is_person"}},
        "who": PERSON if content.get("is_person") else ORGANISATION,
        "point": point,
        "territory": "" if content["territory"] == territory.code else content["territory"],
    }


class ActorForm(ProfileForm):
    agrees = forms.BooleanField(
        label=gettext_lazy(
            "I agree to this information being published in the directory. I can withdraw my consent at any time: my "
            "page is removed immediately."
        ),
        required=False,
    )
    is_shared = forms.BooleanField(
        label=gettext_lazy("I also agree to its publication as open data, which anybody may copy."),
        required=False,
    )

    def check_person(self, form_data: dict[str, Any]) -> None:
        super().check_person(form_data)
        if not form_data.get("agrees"):
            self.add_error("agrees", _("A person is shown only if they agree: tick this box."))

    def content(self) -> dict[str, Any]:
        return super().content() | {name: bool(self.cleaned_data[name]) for name in CONSENT_FIELDS}


class SubmitActorForm(AddressChoiceForm, ActorForm, GuardedForm):
    email = EmailField(
        label=gettext_lazy("Your email (private)"),
        help_text=gettext_lazy("To be notified of the outcome, and to be introduced to others. Never shown."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    phone = PhoneField(
        label=gettext_lazy("Your phone number (private)"),
        help_text=gettext_lazy("For the referents only."),
        required=False,
    )

    def clean(self) -> dict[str, Any]:
        form_data = super().clean()
        if not form_data.get("agrees") and "agrees" not in self.errors:
            self.add_error("agrees", _("Tick this box: without your agreement nothing is shown."))
        return form_data

    def contact(self) -> lifecycle_actions.ContactDetails:
        return lifecycle_actions.ContactDetails(email=self.cleaned_data["email"], phone=self.cleaned_data["phone"])


class ReviseForm(AddressChoiceForm, RevisionForm, ProfileForm):
    """Revise an actor's public fields. Consent is changed separately, because it takes effect without moderation."""


class ProfileField(LineField):
    """Takes a public profile's name, URL or reference, since a list could hold thousands. Returns an Actor or None."""

    def __init__(self, **options: Any) -> None:
        options.setdefault("label", gettext_lazy("Profile in the directory"))
        options.setdefault("help_text", gettext_lazy("Its exact name, or the link to its page."))
        super().__init__(required=False, max_length=300, **options)

    def prepare_value(self, value: Any) -> Any:
        return f"{value} ({value.contribution.reference})" if isinstance(value, Actor) else value

    def clean(self, value: Any) -> Actor | None:
        if not (entered := super().clean(value)):
            return None
        found = list(lookups.map_public_actors(REFERENCE.findall(entered)).values())
        found = found or list(lookups.list_public_actors().filter(contribution__title__iexact=entered)[:2])
        if not found:
            raise forms.ValidationError(_("No published profile has this name: paste the link to its page."))
        if found[1:]:
            raise forms.ValidationError(_("Several profiles have this name: paste the link to the right one."))
        return found[0]


class MeetingRequestForm(GuardedForm):
    words = TextField(
        label=gettext_lazy("Your message"),
        help_text=gettext_lazy(
            "Who you are, what you would like to talk about. It is deleted once they have answered."
        ),
        max_length=1000,
        widget=textarea(6),
        error_messages={"required": gettext_lazy("Enter a short introduction.")},
    )


class TieRequestForm(GuardedForm):
    theme = forms.ChoiceField(label=gettext_lazy("On what?"), required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.themes = {each.slug: each for each in situations_queries.list_root_themes()}
        field = self.fields["theme"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [("", _("in general")), *((slug, theme.name) for slug, theme in self.themes.items())]

    @property
    def selected_theme(self) -> Theme | None:
        return self.themes.get(self.cleaned_data["theme"])


class PrivateLinkForm(forms.Form):
    link = LineField(
        label=gettext_lazy("Your private link"),
        help_text=gettext_lazy("It was shown when you registered, and sent to your email address."),
        max_length=300,
        error_messages={"required": gettext_lazy("Paste your private link here.")},
    )

    @property
    def secret(self) -> str:
        return next((part for part in reversed(self.cleaned_data["link"].split("/")) if part), "")
