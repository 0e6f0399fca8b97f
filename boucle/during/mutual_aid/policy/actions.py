"""Save a territory's help rules."""

from typing import Any

from django.db import transaction

from boucle.during.mutual_aid.enums import Sensitivity
from boucle.during.mutual_aid.models import HelpRules
from boucle.during.mutual_aid.policy.queries import find_rules
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.actions.administration import bump_revision
from boucle.foundation.territories.models import Territory


@transaction.atomic
def save_rules(*, territory: Territory, form_data: dict[str, Any]) -> None:
    values = {name: form_data[name] for name in (*Sensitivity.values, "phone")}
    rules, _is_new = HelpRules.objects.update_or_create(territory=territory, defaults=values)
    rules.themes.set(Theme.objects.filter(slug__in=form_data["themes"]))
    bump_revision(territory_id=territory.pk)  # public pages show the phone number


def set_help_phone(*, territory: Territory, phone: str) -> None:
    """Set the phone number that residents can call, without changing the territory's other help rules."""
    inherited = find_rules(territory)
    levels = {name: getattr(inherited or HelpRules(), name) for name in Sensitivity.values}
    themes = list(inherited.themes.values_list("slug", flat=True)) if inherited else []
    save_rules(territory=territory, form_data={**levels, "phone": phone, "themes": themes})
