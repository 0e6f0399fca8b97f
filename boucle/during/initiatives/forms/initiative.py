"""The form that validates an initiative's content."""

from collections.abc import Iterable, Iterator
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.initiatives import enums
from boucle.during.initiatives.forms import hours
from boucle.during.initiatives.forms.hours import HoursForm
from boucle.foundation.core.fields import (
    DateField,
    EmailField,
    LineField,
    PhoneField,
    TextField,
    URLField,
    textarea,
)
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories.forms import PlaceForm
from boucle.foundation.territories.models import Territory

PLAIN_FIELDS = (
    "title",
    "text",
    "theme",
    "address",
    "variety",
    "side",
    "access",
    "organisation",
    "audiences",
    "is_full",
)
PUBLIC_CONTACT_FIELDS = ("public_phone", "public_email", "public_url")


class ThemeField(forms.ChoiceField):
    """A choice of theme that accepts any slug in `known`, even one that is not displayed. Imports may use subthemes."""

    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known


class InitiativeForm(PlaceForm, HoursForm):
    title = LineField(
        label=gettext_lazy("A short title"),
        help_text=gettext_lazy("For example: hot soup, village hall."),
        max_length=120,
    )
    text = TextField(
        label=gettext_lazy("Description of the help"),
        help_text=gettext_lazy("Public text: no names or phone numbers."),
        max_length=8000,
        widget=textarea(4),
    )
    theme = ThemeField(label=gettext_lazy("Theme"))
    variety = forms.ChoiceField(
        label=gettext_lazy("Type of listing"),
        choices=enums.InitiativeType.choices,
        required=False,
        widget=forms.RadioSelect,
    )
    side = forms.ChoiceField(
        label=gettext_lazy("This listing is for someone who says"),
        choices=enums.Side.choices,
        required=False,
        widget=forms.RadioSelect,
    )
    audiences = forms.MultipleChoiceField(
        label=gettext_lazy("For whom"),
        help_text=gettext_lazy("Tick nothing when it is for everybody. For children, tick their ages."),
        choices=[(audience.name.lower(), audience.label) for audience in enums.Audience],
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    starts_on = DateField(label=gettext_lazy("First day"), required=False)
    ends_on = DateField(label=gettext_lazy("Last day"), required=False)
    access = LineField(
        label=gettext_lazy("Access"),
        help_text=gettext_lazy("Steps, width of the door, toilets, parking."),
        required=False,
        max_length=500,
        widget=textarea(2),
    )
    organisation = LineField(
        label=gettext_lazy("Organisation"),
        help_text=gettext_lazy("Its name is shown. Leave it empty if you act on your own."),
        required=False,
        max_length=120,
        widget=forms.TextInput(attrs={"autocomplete": "organization"}),
    )
    public_phone = PhoneField(label=gettext_lazy("Public phone number"), required=False, allows_short=True)
    public_email = EmailField(label=gettext_lazy("Public email address"), required=False)
    public_url = URLField(label=gettext_lazy("Public web page"), required=False, max_length=300)
    is_full = forms.BooleanField(label=gettext_lazy("Enough helpers for now, thank you"), required=False)
    language = forms.CharField(required=False, max_length=5, widget=forms.HiddenInput)
    field_order = ("title", "theme", "text", "variety", "side", "audiences", "address", "commune", "point")

    def __init__(self, *args: Any, territory: Territory, situation: Situation | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.home = self.place = territory
        self.phone_country = territory.country
        self.situation = situation
        theme = self.fields["theme"]
        assert isinstance(theme, ThemeField)
        choices, theme.known = _build_theme_choices(
            territory,
            situation,
            current=str(self.initial.get("theme") or ""),
            submitted=str(self["theme"].value() or ""),
        )
        theme.choices = [("", "—"), *choices]
        theme.error_messages.update(
            invalid_choice=_("This theme does not exist here: select one from the list."),
            required=_("Select a theme."),
        )
        self.fields["title"].error_messages["required"] = _("Enter a short title.")
        self.fields["text"].error_messages["required"] = _("Briefly describe the help offered.")

    @property
    def is_more_expanded(self) -> bool:
        return self.should_expand("side", "variety", "audiences", "is_full", "photo", "photo_description")

    @property
    def is_details_expanded(self) -> bool:
        return self.should_expand("starts_on", "ends_on", "point", "access")

    @property
    def is_hours_expanded(self) -> bool:
        return self.should_expand("opens", "closes", "always", "hours")

    @property
    def is_public_contact_expanded(self) -> bool:
        return self.should_expand("organisation", "public_email", "public_url")

    def should_expand(self, *names: str) -> bool:
        """Return whether to show these fields unfolded.

        Unfold them if any field has a value or an error, or is in the situation's `asked_fields`.
        """
        asked_fields = set(self.situation.asked_fields) if self.situation else set()
        known = [name for name in names if name in self.fields]
        return bool(asked_fields & set(known)) or any(self[name].value() or self[name].errors for name in known)

    def clean(self) -> dict[str, Any]:
        submitted: dict[str, Any] = super().clean() or self.cleaned_data
        submitted["lat"], submitted["lon"] = self.resolve_place()
        submitted["hours"] = self.build_expression()
        starts = submitted.get("starts_on")
        ends = submitted.get("ends_on")
        if starts and ends and ends < starts:
            self.add_error("ends_on", _("The last day comes before the first day. Correct one of the two."))
        return submitted

    def content(self) -> dict[str, Any]:
        submitted = self.cleaned_data
        return {
            **{name: submitted[name] for name in (*PLAIN_FIELDS, *PUBLIC_CONTACT_FIELDS, "lat", "lon", "hours")},
            "variety": submitted["variety"] or enums.InitiativeType.INITIATIVE.value,
            "side": submitted["side"] or enums.Side.NEED.value,
            "starts_on": submitted["starts_on"].isoformat() if submitted["starts_on"] else None,
            "ends_on": submitted["ends_on"].isoformat() if submitted["ends_on"] else None,
            "territory": self.place.code,
            "language": submitted["language"] or get_language_code(),
        }


def _build_theme_choices(
    territory: Territory, situation: Situation | None, *, current: str, submitted: str
) -> tuple[list[tuple[str, str]], frozenset[str]]:
    """Return the theme choices to display, and the larger set of slugs to accept.

    If the situation has themes, only those and their descendants are accepted. The fiche's current theme is always
    accepted and displayed. The submitted theme is displayed if it is accepted.
    """
    chosen = situations_queries.get_chosen_theme_ids(situation) if situation else set()
    shown: list[tuple[str, str]] = []
    known: set[str] = set()
    for path in _iter_theme_paths(situations_queries.get_theme_tree(territory), ()):
        theme = path[-1]
        if chosen and theme.slug != current and not chosen & {above.pk for above in path}:
            continue
        known.add(theme.slug)
        if (theme.pk in chosen if chosen else len(path) == 1) or theme.slug in {current, submitted}:
            shown.append((theme.slug, theme.name))
    return shown, frozenset(known)


def _iter_theme_paths(
    branches: Iterable[situations_queries.Branch], above: tuple[Theme, ...]
) -> Iterator[tuple[Theme, ...]]:
    """Yield the path from the root to each theme, depth first."""
    for branch in branches:
        yield (*above, branch.theme)
        yield from _iter_theme_paths(branch.children, (*above, branch.theme))


def build_initiative_initial(content: dict[str, Any], territory: Territory) -> dict[str, Any]:
    is_whole_territory = content["territory"] == territory.code
    point = f"{content['lat']}, {content['lon']}" if content.get("lat") is not None else ""
    return {
        **{name: value for name, value in content.items() if name not in {"hours", "lat", "lon"}},
        **hours.build_hours_initial(content.get("hours", "")),
        "point": point,
        "territory": "" if is_whole_territory else content["territory"],
    }
