"""Save a territory's help rules."""

from functools import partial
from typing import Any

from django.db import transaction

from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Role
from boucle.during.mutual_aid.enums import Sensitivity
from boucle.during.mutual_aid.models import HelpRules
from boucle.during.mutual_aid.policy.queries import find_rules
from boucle.foundation.core import phones
from boucle.foundation.core.columns import fit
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


def follow_directory(*, entries: list[Role], changed: dict[str, Any], verb: EntryVerb, **kwargs: Any) -> None:
    """Correct the residents' number with the directory's row that had it. A separate helpline is left alone."""
    if verb != EntryVerb.CHANGED or not changed.get("public_phone"):
        return
    role = entries[0]
    rules = HelpRules.objects.filter(territory=role.town_id).exclude(phone="").first()
    numbers = phones.split(role.public_phone)
    if rules is None or not numbers:
        return
    display = partial(phones.format_for_display, country=rules.territory.country)
    former = set(map(display, phones.split(changed["public_phone"][0])))
    if display(rules.phone) in former - set(map(display, numbers)):
        set_help_phone(territory=rules.territory, phone=fit(HelpRules, "phone", numbers[0]))
