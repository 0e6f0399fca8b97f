"""The plan form, and form fields shared across the package."""

import re
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


class TerritoriesField(forms.CharField):
    widget = textarea(3)

    def to_python(self, value: Any) -> Any:
        raw = super().to_python(value) or ""
        names = [text.clean_line(name) for name in re.split(r"[\n;,]", raw)]
        return [_resolve_territory(name) for name in names if name]

    def validate(self, value: Any) -> None:
        """Accept any value, even an empty list: `to_python` has already rejected unknown names."""


def _resolve_territory(name: str) -> Territory:
    """Return the territory with this name. Raises ValidationError if the name is unknown or ambiguous."""
    exact = territories_queries.find_by_code(name) or Territory.objects.filter(name__iexact=name).first()
    territory = exact or territories_queries.search_places(name, levels=tuple(Level)).only
    if territory is None:
        raise ValidationError(
            _("“%(name)s” is unknown, or several places have this name: enter its code.") % {"name": name}
        )
    return territory


class MemberField(forms.EmailField):
    def clean(self, value: Any) -> Any:
        address = super().clean(value)
        if not address:
            return None
        user = User.objects.filter(email__iexact=address, is_active=True).first()
        if user is None:
            raise ValidationError(
                _("Nobody has an account with the address “%(address)s”: invite them first.") % {"address": address}
            )
        if user.is_observer:
            raise ValidationError(accounts_rules.READ_ONLY_OWNER)
        return user


class PlanForm(forms.Form):
    name = LineField(
        label=pgettext_lazy("plan", "Name"),
        help_text=gettext_lazy("Its official title, followed by the name of the commune."),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter the plan name.")},
    )
    introduction = TextField(
        label=gettext_lazy("Purpose"),
        help_text=gettext_lazy(
            "Audience, risks covered, effective date. Everyone can see this text once the plan is public."
        ),
        max_length=4000,
        required=False,
        widget=textarea(5),
    )
    shared_with = TerritoriesField(
        label=gettext_lazy("Shared with"),
        help_text=gettext_lazy(
            "One territory per line, by name or code. Its staff can read the plan, without contacts or private rows, "
            "and are called out with yours."
        ),
        required=False,
    )
    form_key = FormKeyField()
