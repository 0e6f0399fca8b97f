"""The field with which staff point to a profile of the directory."""

import re
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.core.fields import LineField

REFERENCE = re.compile(r"(?:^|/a/|\()(\w{6,8})[/)]?$")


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
