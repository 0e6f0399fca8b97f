"""Save a territory's help rules."""

from typing import Any

from django.db import transaction

from boucle.during.exchange.enums import Sensitivity
from boucle.during.exchange.models import HelpRules
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.actions.administration import bump_revisions
from boucle.foundation.territories.models import Territory


@transaction.atomic
def save_rules(*, territory: Territory, form_data: dict[str, Any]) -> None:
    values = {name: form_data[name] for name in (*Sensitivity.values, "phone")}
    rules, _is_new = HelpRules.objects.update_or_create(territory=territory, defaults=values)
    rules.themes.set(Theme.objects.filter(slug__in=form_data["themes"]))
    # The cached public pages of every commune inside show the number.
    inside = Territory.objects.filter(outward__outside=territory)
    bump_revisions(territory_ids=list(inside.values_list("pk", flat=True)))
