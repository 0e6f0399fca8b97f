"""Form for a territory's help rules."""

from typing import Any

from django import forms
from django.utils.translation import gettext, gettext_lazy

from boucle.during.mutual_aid.enums import REQUIRED_TRUST, THEME_SENSITIVITIES, Sensitivity, TrustLevel
from boucle.during.mutual_aid.models import HelpRules
from boucle.during.mutual_aid.needs.forms import list_theme_choices
from boucle.foundation.core.fields import PhoneField

SENSITIVITY_LABELS = {
    Sensitivity.HOME: gettext_lazy("Somebody comes into a home"),
    Sensitivity.CHILDREN: gettext_lazy("It involves children"),
    Sensitivity.MONEY: gettext_lazy("Money or a payment card changes hands"),
    Sensitivity.MEDICINE: gettext_lazy("It involves medicines"),
}


class RulesForm(forms.Form):
    phone = PhoneField(
        label=gettext_lazy("Number for residents to call"),
        help_text=gettext_lazy("Public: shown on the pages, in emails and on the paper slip."),
        required=False,
        allows_short=True,
    )
    themes = forms.MultipleChoiceField(
        label=gettext_lazy("Match automatically for"),
        help_text=gettext_lazy(
            "The nearest suitable volunteer is asked at once, except for a possible emergency. Until a dispatcher has "
            "checked the request’s categories, only those verified enough for every category are asked."
        ),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, *args: Any, rules: HelpRules | None, country: str, **options: Any) -> None:
        options["initial"] = _build_initial(rules)
        super().__init__(*args, **options)
        self.phone_country = country
        names = dict(list_theme_choices())
        for sensitivity in Sensitivity:
            self.fields[sensitivity.value] = forms.TypedChoiceField(
                label=SENSITIVITY_LABELS[sensitivity],
                help_text=_describe_themes(sensitivity, names),
                choices=TrustLevel.choices,
                coerce=int,
            )
        themes = self.fields["themes"]
        assert isinstance(themes, forms.ChoiceField)
        themes.choices = list(names.items())

    @property
    def levels(self) -> list[forms.BoundField]:
        return [self[sensitivity.value] for sensitivity in Sensitivity]


def _describe_themes(sensitivity: Sensitivity, names: dict[str, str]) -> str:
    themes = [
        names[slug]
        for slug, sensitivities in THEME_SENSITIVITIES.items()
        if sensitivity in sensitivities and slug in names
    ]
    return gettext("Always applies to: %(themes)s.") % {"themes": ", ".join(themes)}


def _build_initial(rules: HelpRules | None) -> dict[str, Any]:
    if rules is None:
        return {sensitivity.value: level.value for sensitivity, level in REQUIRED_TRUST.items()}
    levels = {sensitivity.value: getattr(rules, sensitivity.value) for sensitivity in Sensitivity}
    return {**levels, "phone": rules.phone, "themes": list(rules.themes.values_list("slug", flat=True))}
