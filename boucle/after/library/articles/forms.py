"""The article form, with its authors, themes and image."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.library.engine import items, names
from boucle.after.library.enums import OPEN_LICENCE_CHOICES, ArticleType, Licence
from boucle.after.library.models import DEFAULT_REVIEW_MONTHS, MAX_REVIEW_MONTHS
from boucle.foundation.core import images, text
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import (
    DateField,
    EmailField,
    ImageField,
    LineField,
    TextField,
    URLField,
    textarea,
)
from boucle.foundation.core.languages import get_country, get_language_code
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.forms import RevisionForm
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Hazard, Phase
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

MAX_AUTHORS, MAX_THEMES = 20, 6


def _get_default_licence() -> str:
    return get_country().licence.code


class AuthorsField(forms.CharField):
    """Parse one author per line into Citation Style Language (CSL) names.

    An author is `Surname, First name` or an organisation.
    """

    widget = forms.Textarea

    def to_python(self, value: Any) -> Any:
        if isinstance(value, list):
            value = self.prepare_value(value)
        lines = [text.clean_line(line) for line in str(value or "").replace("|", "\n").splitlines()]
        authors = [names.normalize_name(items.parse_name(line)) for line in lines if line]
        return [each for index, each in enumerate(authors) if each and each not in authors[:index]]

    def prepare_value(self, value: Any) -> Any:
        if not isinstance(value, list):
            return value
        return "\n".join(
            each if isinstance(each, str) else names.format_name(names.normalize_name(each)) for each in value
        )

    def run_validators(self, value: Any) -> None:
        if len(value) > MAX_AUTHORS:
            raise forms.ValidationError(_("An article has at most %(limit)s authors.") % {"limit": MAX_AUTHORS})
        if any("@" in names.format_name(each) for each in value):
            raise forms.ValidationError(_("Enter names only: an email address would be visible to everyone."))


class ThemesField(forms.MultipleChoiceField):
    """A list of theme slugs. Also accepts one string of slugs separated by `|`, as in imported files."""

    widget = forms.CheckboxSelectMultiple

    def to_python(self, value: Any) -> list[str]:
        return super().to_python([each for each in value.split("|") if each] if isinstance(value, str) else value)

    def validate(self, value: Any) -> None:
        super().validate(value)
        if len(value) > MAX_THEMES:
            raise forms.ValidationError(_("Tick at most %(limit)s other themes.") % {"limit": MAX_THEMES})


class ImageForm(forms.Form):
    picture = ImageField(
        label=gettext_lazy("An image"),
        help_text=gettext_lazy(
            "No recognisable people without their consent. Hidden data (place, date) is removed. Write ![](image:1) "
            "where the first image should appear; otherwise it appears below the text."
        ),
        required=False,
    )
    picture_description = LineField(
        label=gettext_lazy("Image description"),
        help_text=gettext_lazy("For people who cannot see it: a tap, a key on a hook."),
        required=False,
        max_length=200,
    )

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if data.get("picture") and not data.get("picture_description") and "picture_description" not in self.errors:
            self.add_error("picture_description", _("Briefly describe the image."))
        return data

    @property
    def upload(self) -> tuple[images.EncodedImage, str] | None:
        picture = self.cleaned_data.get("picture")
        return (picture, self.cleaned_data["picture_description"]) if picture else None


# Session reports can only be imported.
MANUAL_TYPE_CHOICES = [choice for choice in ArticleType.choices if choice[0] != ArticleType.SESSION]


COLLAPSED_FIELDS = ("picture", "picture_description", "themes", "keywords", "held_on", "archived_link", "review_months")


class ArticleForm(forms.Form):
    title = LineField(
        label=gettext_lazy("A title"),
        help_text=gettext_lazy("What someone searching for it would type."),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter a title.")},
    )
    variety = forms.ChoiceField(
        label=gettext_lazy("Type"),
        choices=MANUAL_TYPE_CHOICES,
        initial=ArticleType.METHOD,
        error_messages={"required": gettext_lazy("Select the article type: lead, method, reference…")},
    )
    text = TextField(
        label=gettext_lazy("What to know"),
        help_text=gettext_lazy(
            "You can use Markdown, including footnotes: write [^1] in the text and [^1]: with the note below. Do not "
            "name anyone without their consent."
        ),
        max_length=8000,
        widget=textarea(9),
        error_messages={"required": gettext_lazy("Enter the article content.")},
    )
    redo = TextField(
        label=gettext_lazy("How to replicate it"),
        help_text=gettext_lazy("Who is needed, how long it takes, what it costs, what to watch for."),
        required=False,
        max_length=8000,
        widget=textarea(5),
    )
    theme = forms.ChoiceField(label=gettext_lazy("Theme"), required=False)
    themes = ThemesField(
        label=gettext_lazy("It is also about"),
        help_text=gettext_lazy("Up to six, in addition to its theme."),
        required=False,
    )
    phase = forms.ChoiceField(
        label=gettext_lazy("Relevant phase"),
        choices=[("", gettext_lazy("Before, during and after")), *Phase.choices],
        required=False,
    )
    hazard = forms.ChoiceField(
        label=gettext_lazy("Hazard"),
        choices=[("", gettext_lazy("All hazards")), *Hazard.choices],
        required=False,
        widget=HazardSelect,
    )
    keywords = LineField(
        label=gettext_lazy("Keywords"), help_text=gettext_lazy("Separated by commas."), required=False, max_length=300
    )
    held_on = DateField(label=gettext_lazy("Day"), help_text=gettext_lazy("Of the fieldwork, if any."), required=False)
    sources = TextField(
        label=gettext_lazy("Sources"),
        help_text=gettext_lazy("What it is based on: a report, a page, a witness who has agreed."),
        required=False,
        max_length=4000,
        widget=textarea(3),
    )
    link = URLField(label=gettext_lazy("Link to view or download"), required=False, max_length=1000)
    archived_link = URLField(
        label=gettext_lazy("Archived copy"),
        help_text=gettext_lazy("The URL of an archived copy of the page, in case it disappears."),
        required=False,
        max_length=1000,
    )
    licence = forms.ChoiceField(
        label=gettext_lazy("Licence"), choices=OPEN_LICENCE_CHOICES, initial=_get_default_licence, required=False
    )
    authors = AuthorsField(
        label=gettext_lazy("Signed by"),
        help_text=gettext_lazy(
            "Public. One per line: a person as “Surname, First name”, an organisation by its name. Only those who "
            "have agreed."
        ),
        required=False,
        widget=forms.Textarea(attrs={"rows": 2, "autocapitalize": "words"}),
    )
    review_months = forms.IntegerField(
        label=gettext_lazy("Review after (months)"),
        initial=DEFAULT_REVIEW_MONTHS,
        min_value=1,
        max_value=MAX_REVIEW_MONTHS,
        required=False,
    )
    language = forms.CharField(required=False, max_length=5, widget=forms.HiddenInput)
    territory = forms.CharField(required=False, max_length=20, widget=forms.HiddenInput)

    def __init__(self, *args: Any, territory: Territory, situation: Situation | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.place = territory
        self.situation = situation
        theme = self.fields["theme"]
        assert isinstance(theme, forms.ChoiceField)
        offered = situations_queries.build_theme_choices(situations_queries.get_theme_tree())
        theme.choices = [("", _("No theme in particular")), *offered]
        themes = self.fields["themes"]
        assert isinstance(themes, ThemesField)
        themes.choices = [(slug, name.strip()) for slug, name in offered]
        type_field = self.fields["variety"]
        assert isinstance(type_field, forms.ChoiceField)
        if self.initial.get("variety") == ArticleType.SESSION:
            type_field.choices = ArticleType.choices
        licence = self.fields["licence"]
        assert isinstance(licence, forms.ChoiceField)
        if self.initial.get("licence") == Licence.NOT_GIVEN:
            licence.choices = Licence.choices

    def content(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {
            **{name: data[name] for name in ArticleForm.base_fields},
            "themes": [slug for slug in data["themes"] if slug != data["theme"]],
            "licence": data["licence"] or _get_default_licence(),
            "review_months": data["review_months"] or DEFAULT_REVIEW_MONTHS,
            "held_on": data["held_on"].isoformat() if data["held_on"] else None,
            "territory": self.place.code,
            "language": data["language"] or get_language_code(),
        }

    @property
    def has_more(self) -> bool:
        """Whether the collapsed "more" fields should start open, because one has a value or an error."""
        names = [name for name in COLLAPSED_FIELDS if name in self.fields]
        return any(self[name].errors or self.initial.get(name) for name in names)


def get_form_initial(content: dict[str, Any], territory: Territory) -> dict[str, Any]:
    return {name: value for name, value in content.items() if name in ArticleForm.base_fields}


class ProposeForm(ImageForm, ArticleForm, GuardedForm):
    email = EmailField(
        label=gettext_lazy("Email, kept private"),
        help_text=gettext_lazy("To be told of the decision. Never shown."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    consent = forms.BooleanField(
        label=gettext_lazy(
            "I agree to my article being published under the chosen licence, and so does everyone named in it. I can "
            "withdraw it at any time."
        ),
        error_messages={"required": gettext_lazy("Tick this box: nothing is sent without your consent.")},
    )

    def contact(self) -> lifecycle_actions.ContactDetails:
        return lifecycle_actions.ContactDetails(email=self.cleaned_data["email"])


class ReviseForm(RevisionForm, ImageForm, ArticleForm):
    """Revise an article, on the author's initiative or at a moderator's request."""
