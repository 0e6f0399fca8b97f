"""Subscription forms."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import text
from boucle.foundation.messages.enums import Frequency
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


class BaseSubscriptionForm(forms.Form):
    email = forms.EmailField(
        label=gettext_lazy("Your email"),
        help_text=gettext_lazy("Used only for this subscription. We will send a confirmation link first."),
        max_length=254,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    rhythm = forms.ChoiceField(
        label=gettext_lazy("Frequency"), choices=Frequency.choices, initial=Frequency.DAILY, widget=forms.RadioSelect
    )
    website = forms.CharField(
        label=gettext_lazy("Leave this empty"),
        required=False,
        widget=forms.TextInput(attrs={"tabindex": "-1", "autocomplete": "off"}),
    )  # honeypot

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["email"].error_messages["required"] = _("Enter your email address.")


class SubscriptionForm(BaseSubscriptionForm):
    theme = forms.ModelChoiceField(
        label=gettext_lazy("Theme"),
        queryset=Theme.objects.none(),
        required=False,
        to_field_name="slug",
        empty_label=gettext_lazy("All themes"),
    )
    commune = forms.CharField(
        label=gettext_lazy("Commune"),
        help_text=gettext_lazy("Name or postcode. Leave blank for the whole territory."),
        required=False,
        max_length=120,
        widget=forms.TextInput(attrs={"autocomplete": "postal-code"}),
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.territory = territory
        theme = self.fields["theme"]
        assert isinstance(theme, forms.ModelChoiceField)
        offered = [
            branch.theme.pk
            for branch in situations_queries.list_offered_themes(situations_queries.get_current_situation(territory))
        ]
        theme.queryset = Theme.objects.filter(pk__in=offered)
        theme.error_messages["invalid_choice"] = _(
            "This theme is not available in this territory: select one from the list."
        )

    def clean_commune(self) -> Territory:
        query = text.clean_line(self.cleaned_data["commune"])
        if not query:
            return self.territory
        exact = territories_queries.search_places(query, inside=self.territory).best_inside
        if len(exact) == 1:
            return exact[0].territory
        if exact:
            names = ", ".join(
                f"{candidate.territory.name} ({' '.join(candidate.postal_codes[:1])})" for candidate in exact[:5]
            )
            raise forms.ValidationError(_("Several communes match: %(names)s. Add the postcode.") % {"names": names})
        raise forms.ValidationError(
            _("Commune “%(name)s” not found in %(territory)s. Enter its full name or postcode.")
            % {"name": query, "territory": self.territory.name}
        )
