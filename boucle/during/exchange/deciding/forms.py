"""The form of the rules: one field for each care, and the themes that need no dispatcher."""

from typing import Any

from django import forms
from django.utils.translation import gettext, gettext_lazy

from boucle.during.exchange.asking.forms import list_themes
from boucle.during.exchange.enums import CARE_TRUST, THEME_CARES, Care, Trust
from boucle.during.exchange.models import HelpRules
from boucle.foundation.core.fields import PhoneField
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.actions import bump_revisions
from boucle.foundation.territories.models import Territory

LABELS = {
    Care.HOME: gettext_lazy("Somebody comes into a home"),
    Care.CHILDREN: gettext_lazy("It is about children"),
    Care.MONEY: gettext_lazy("Money or a payment card changes hands"),
    Care.MEDICINE: gettext_lazy("It is about medicines"),
}


class RulesForm(forms.Form):
    """One field for each `Care`, and the themes that need no dispatcher."""

    phone = PhoneField(
        label=gettext_lazy("Number for residents to call"),
        help_text=gettext_lazy("Public: shown on the pages, in emails and on the paper slip."),
        required=False,
    )
    themes = forms.MultipleChoiceField(
        label=gettext_lazy("Match automatically for"),
        help_text=gettext_lazy("The nearest suitable volunteer is asked at once, except for a possible emergency."),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, *args: Any, rules: HelpRules | None, **options: Any) -> None:
        options["initial"] = read_rules(rules)
        super().__init__(*args, **options)
        names = dict(list_themes())
        for care in Care:
            self.fields[care.value] = forms.TypedChoiceField(
                label=LABELS[care], help_text=_describe_themes(care, names), choices=Trust.choices, coerce=int
            )
        themes = self.fields["themes"]
        assert isinstance(themes, forms.ChoiceField)
        themes.choices = list(names.items())

    @property
    def levels(self) -> list[forms.BoundField]:
        return [self[care.value] for care in Care]

    def save(self, territory: Territory) -> None:
        values = {name: self.cleaned_data[name] for name in (*Care.values, "phone")}
        rules, _is_new = HelpRules.objects.update_or_create(territory=territory, defaults=values)
        rules.themes.set(Theme.objects.filter(slug__in=self.cleaned_data["themes"]))
        # The cached public pages of every commune inside show the number.
        inside = Territory.objects.filter(outward__outside=territory)
        bump_revisions(territory_ids=list(inside.values_list("pk", flat=True)))


def _describe_themes(care: Care, names: dict[str, str]) -> str:
    themes = [names[slug] for slug, cares in THEME_CARES.items() if care in cares and slug in names]
    return gettext("Always applies to: %(themes)s.") % {"themes": ", ".join(themes)}


def read_rules(rules: HelpRules | None) -> dict[str, Any]:
    if rules is None:
        return {care.value: level.value for care, level in CARE_TRUST.items()}
    levels = {care.value: getattr(rules, care.value) for care in Care}
    return {**levels, "phone": rules.phone, "themes": list(rules.themes.values_list("slug", flat=True))}
