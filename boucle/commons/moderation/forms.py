"""Forms of referents and coordinators."""

from collections.abc import Sequence
from typing import Any, cast

from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.moderation.actions.situation import Invitee
from boucle.commons.moderation.enums import Tab
from boucle.commons.moderation.queries.situation import HandOver, ThemeGroup
from boucle.foundation.core import clock, text
from boucle.foundation.core.fields import DateField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.lifecycle.enums import Reason, Verb
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import INSTRUCTION_LANGUAGES, Nature, Phase
from boucle.foundation.situations.models import Situation, Theme

SINGLE_ITEM_VERBS = (Verb.PUBLISH, Verb.RETURN, Verb.REJECT, Verb.VERIFY, Verb.ARCHIVE, Verb.RESTORE)
NO_REASON = ("", gettext_lazy("Choose a reason"))

MAX_DELAY_HOURS, MAX_REVIEW_DAYS, MAX_LINES, MAX_LINE_LENGTH = 720, 730, 12, 300
OPTIONAL_FIELD_LABELS = {
    "hours": gettext_lazy("Opening hours"),
    "access": gettext_lazy("Access: steps, door width, parking"),
    "audiences": gettext_lazy("For whom"),
    "ends_on": gettext_lazy("Last day"),
    "organisation": gettext_lazy("Organisation"),
}


class DecisionForm(forms.Form):
    """A moderation decision on one contribution.

    `seen` is the contribution's version on the page, to detect a stale form. `vue` is the queue tab to return to.
    """

    verb = forms.ChoiceField(choices=[(verb.value, verb.label) for verb in SINGLE_ITEM_VERBS], widget=forms.HiddenInput)
    seen = forms.IntegerField(min_value=0, widget=forms.HiddenInput)
    vue = forms.ChoiceField(choices=Tab.choices, required=False, widget=forms.HiddenInput)
    question = forms.CharField(
        label=gettext_lazy("Your question to the author"),
        required=False,
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 4}),
        error_messages={"max_length": gettext_lazy("The question must be 1,000 characters or fewer.")},
    )
    reason = forms.ChoiceField(
        label=gettext_lazy("Reason, shown to the author"),
        choices=[NO_REASON, *Reason.choices],
        required=False,
        error_messages={"invalid_choice": gettext_lazy("Choose one of the reasons of the charter.")},
    )
    note = forms.CharField(
        label=gettext_lazy("Explanation"),
        required=False,
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 2}),
        error_messages={"max_length": gettext_lazy("The explanation must be 1,000 characters or fewer.")},
    )

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        if cleaned.get("verb") == Verb.RETURN and not cleaned.get("question") and "question" not in self.errors:
            self.add_error("question", gettext_lazy("Enter your question to the author."))
        if cleaned.get("verb") == Verb.REJECT and not cleaned.get("reason") and "reason" not in self.errors:
            self.add_error("reason", gettext_lazy("Select a reason from the charter: the author will read it."))
        return cleaned


class BulkForm(forms.Form):
    HOLD = "hold"
    verb = forms.ChoiceField(
        choices=[
            (HOLD, gettext_lazy("Claim")),
            *((verb.value, verb.label) for verb in (Verb.PUBLISH, Verb.REJECT, Verb.ARCHIVE)),
        ],
        error_messages={
            "required": gettext_lazy("Choose what to do with them."),
            "invalid_choice": gettext_lazy("Choose what to do."),
        },
    )
    reason = forms.ChoiceField(
        label=gettext_lazy("Reason, shown to the authors"), choices=[NO_REASON, *Reason.choices], required=False
    )
    reason.is_conditional = True  # type: ignore[attr-defined]  # hides “optional”: a rejection needs it
    vue = forms.ChoiceField(choices=Tab.choices, required=False)

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        if cleaned.get("verb") == Verb.REJECT and not cleaned.get("reason"):
            self.add_error("reason", gettext_lazy("Select a reason from the charter: the authors will read it."))
        return cleaned


class LinesField(forms.CharField):
    """A textarea whose cleaned value is the list of its non-empty lines."""

    widget = forms.Textarea

    def prepare_value(self, value: Any) -> Any:
        return "\n".join(value) if isinstance(value, list) else value

    def clean(self, value: Any) -> Any:
        raw = super().clean(value)
        lines = [line for line in map(text.clean_line, raw.splitlines()) if line]
        if len(lines) > MAX_LINES:
            raise ValidationError(_("At most %(count)d lines: shorten the list.") % {"count": MAX_LINES})
        too_long = next((line for line in lines if len(line) > MAX_LINE_LENGTH), None)
        if too_long:
            raise ValidationError(_("“%(line)s…” is too long: 300 characters at most.") % {"line": too_long[:40]})
        return lines


class ThemesField(forms.MultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def clean(self, value: Any) -> Any:
        return queries.list_themes_by_slug(super().clean(value))


class TextsForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("Name of the situation"), max_length=120)
    banner = forms.CharField(
        label=gettext_lazy("Banner"),
        help_text=gettext_lazy("One sentence under the name, on every page of the territory."),
        max_length=200,
        required=False,
    )
    introduction = forms.CharField(
        label=gettext_lazy("Introduction"),
        help_text=gettext_lazy("Two or three sentences on the home page."),
        max_length=4000,
        required=False,
        widget=textarea(4),
    )
    instructions = LinesField(
        label=gettext_lazy("What to do now"),
        help_text=gettext_lazy("One short instruction per line, the most urgent first. **Bold** is written like this."),
        required=False,
        widget=textarea(6),
    )
    common_searches = LinesField(
        label=gettext_lazy("Frequent searches"),
        help_text=gettext_lazy("One search per line."),
        required=False,
        widget=textarea(4),
    )
    themes = ThemesField(label=gettext_lazy("Themes"), help_text=gettext_lazy("Used on the form and the home page."))
    asked_fields = forms.MultipleChoiceField(
        label=gettext_lazy("Additional form fields"),
        choices=list(OPTIONAL_FIELD_LABELS.items()),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    decision_hours = forms.IntegerField(
        label=gettext_lazy("Hours to decide"),
        help_text=gettext_lazy("After this time, a listing is escalated one level."),
        min_value=1,
        max_value=MAX_DELAY_HOURS,
    )
    review_days = forms.IntegerField(
        label=gettext_lazy("Days between two checks"),
        help_text=gettext_lazy("A published listing is then checked again, or archived."),
        min_value=1,
        max_value=MAX_REVIEW_DAYS,
    )
    end_review_on = DateField(
        label=gettext_lazy("End review"),
        help_text=gettext_lazy("The day on which you decide whether it goes on. You will be reminded."),
    )
    seen = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        themes = self.fields["themes"]
        assert isinstance(themes, ThemesField)
        themes.choices = [(theme.slug, theme.name) for theme in queries.list_root_themes()]
        themes.error_messages["required"] = _("Tick at least one theme: the form needs it.")
        self.fields["name"].error_messages["required"] = _("Give the situation a name that people will recognise.")

    def clean_end_review_on(self) -> Any:
        day = self.cleaned_data["end_review_on"]
        if "end_review_on" in self.changed_data and day < clock.today():
            raise ValidationError(_("The end review is in the past: choose today or a later day."))
        return day

    def get_situation_fields(self) -> queries.SituationFields:
        values = {
            name: value for name, value in self.cleaned_data.items() if name in queries.SituationFields.__annotations__
        }
        return cast(queries.SituationFields, values)


class TranslatedTextsForm(TextsForm):
    def __init__(self, *args: Any, situation: Situation, **options: Any) -> None:
        super().__init__(*args, **options)
        self.saved = situation.translations
        for code, name in INSTRUCTION_LANGUAGES.items():
            saved = self.saved.get(code)
            is_outdated = saved is not None and saved["of"] != situation.instructions
            self.fields[f"instructions_{code}"] = LinesField(
                label=name,
                help_text=_("Hidden from the public: the instructions have changed since. Edit it.")
                if is_outdated
                else "",
                initial=saved["lines"] if saved else [],
                required=False,
                widget=forms.Textarea(attrs={"rows": 3, "lang": code, "dir": "auto"}),
            )

    def list_translation_fields(self) -> list[forms.BoundField]:
        return [self[f"instructions_{code}"] for code in INSTRUCTION_LANGUAGES]

    def get_situation_fields(self) -> queries.SituationFields:
        """Return the situation's fields, including the translations of its instructions.

        Each translation stores its source text under the key "of", so that outdated translations can be
        detected. A translation that was not edited keeps its old source text.
        """
        translations = {}
        for code in INSTRUCTION_LANGUAGES:
            if lines := self.cleaned_data[f"instructions_{code}"]:
                is_unchanged = lines == self.saved.get(code, {}).get("lines")
                translations[code] = (
                    self.saved[code] if is_unchanged else {"lines": lines, "of": self.cleaned_data["instructions"]}
                )
        return {**super().get_situation_fields(), "translations": translations}


class GuestsField(forms.CharField):
    """The referents to invite, one a line. Its value is a list of `Invitee`."""

    def __init__(self) -> None:
        super().__init__(
            label=gettext_lazy("Referents to invite"),
            help_text=gettext_lazy(
                "One address per line. For one theme only, add a semicolon and the theme: lea@example.org; Getting care"
            ),
            required=False,
            widget=textarea(4),
        )

    def clean(self, value: Any) -> Any:
        lines = [line for line in super().clean(value).splitlines() if line.strip()]
        themes = [theme for branch in queries.get_theme_tree() for theme in branch.list_themes()] if lines else []
        themes_by_name = {text.fold(name): theme for theme in themes for name in (theme.name_fr, theme.name_en)}
        return [_parse_invitee(line, themes_by_name) for line in lines]


class ActivateForm(TextsForm):
    """The fields that the released page of templates posted. The page that starts a crisis has replaced it."""

    nature = forms.TypedChoiceField(coerce=Nature, label=gettext_lazy("Nature"), choices=Nature.choices)
    guests = GuestsField()
    form_key = FormKeyField()


def _parse_invitee(line: str, themes_by_name: dict[str, Theme]) -> Invitee:
    address, _separator, theme_name = (part.strip() for part in line.partition(";"))
    try:
        validate_email(address)
    except ValidationError as error:
        message = _("“%(line)s” does not begin with an email address: correct it or remove the line.")
        raise ValidationError(message % {"line": text.truncate(line)}) from error
    if not theme_name:
        return Invitee(address.lower())
    theme = themes_by_name.get(text.fold(theme_name))
    if theme is None:
        message = _("“%(name)s” is not a theme: write it as in the help directory, or remove it.")
        raise ValidationError(message % {"name": text.truncate(theme_name)})
    return Invitee(address.lower(), theme)


def build_initial_texts(situation: Situation) -> dict[str, Any]:
    names = [name for name in TextsForm.base_fields if name not in {"themes", "seen"}]
    return {name: getattr(situation, name) for name in names} | {
        "themes": list(situation.themes.values_list("slug", flat=True))
    }


class PhaseForm(forms.Form):
    phase = forms.ChoiceField(label=gettext_lazy("Phase"), choices=Phase.choices, widget=forms.RadioSelect)


class EndReviewForm(forms.Form):
    day = DateField(label=gettext_lazy("New end review"))


class IdSetField(forms.MultipleChoiceField):
    """Checkboxes that return the submitted ids as a set. Unknown ids, such as those of deleted rows, are ignored."""

    widget = forms.CheckboxSelectMultiple

    def clean(self, value: Any) -> Any:
        return frozenset(int(number) for number in value or () if self.valid_value(number))


class CloseForm(forms.Form):
    themes = IdSetField(required=False)
    fiches = IdSetField(required=False)

    def __init__(self, *args: Any, theme_groups: Sequence[ThemeGroup], **options: Any) -> None:
        super().__init__(*args, **options)
        themes = self.fields["themes"]
        fiches = self.fields["fiches"]
        assert isinstance(themes, IdSetField)
        assert isinstance(fiches, IdSetField)
        themes.choices = [(group.key, str(group.theme or "")) for group in theme_groups]
        fiches.choices = [
            (contribution.pk, contribution.title) for group in theme_groups for contribution in group.rows
        ]

    def get_hand_over(self) -> HandOver:
        return HandOver(self.cleaned_data["themes"], self.cleaned_data["fiches"])
