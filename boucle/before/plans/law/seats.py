"""Which members and action cards a Belgian plan lacks. Text alone cannot vouch for them."""

from typing import Any

from boucle.before.plans.entries.presets import ACTIVE_STATES
from boucle.before.plans.interview import model_text
from boucle.before.plans.interview.imported import ImportedPlan, is_role
from boucle.before.plans.models import Card, Plan
from boucle.before.town.enums import Content
from boucle.before.town.models import Role
from boucle.foundation.core.text import fold


def load_model(plan: Plan) -> dict[str, Any]:
    return model_text.load_country(plan.territory)


def find_members(plan: Plan) -> dict[str, Role | None]:
    """Return, by discipline, the row of the person who sits for it.

    That is the holder of the model's role, or else anybody of that discipline who has none of the model's other roles.
    """
    seats = load_model(plan).get("seats", {})
    if not seats:
        return {}
    records = ImportedPlan(plan.territory, {})
    named = [each for each in records.directory if each.contact and each.contact.name and not each.stands_in_for_id]
    modelled = {key: records.find_role(key) for key in model_text.list_roles(records.country)}
    members = {}
    for discipline, key in seats.items():
        others = [each for each in named if each.discipline == discipline and each not in modelled.values()]
        members[discipline] = modelled[key] if modelled[key] in named else next(iter(others), None)
    return members


def list_missing_cards(plan: Plan) -> dict[str, list[str]]:
    """Return, by legal requirement, the roles whose card is missing, or does not say what the law asks of them.

    A plan that the town wrote itself names its roles otherwise, so only its staff can say what its cards cover.
    """
    model = load_model(plan)
    if "card_points" not in model or not plan.sections.filter(is_model=True, content=Content.CARDS).exists():
        return {}
    cards = list(Card.objects.filter(section__plan=plan, section__contribution__state__in=ACTIVE_STATES))

    def has_card(name: str, words: str) -> bool:
        return any(is_role(each.role, name) and words in fold(" ".join(map(str, each.steps))) for each in cards)

    names = {key: role["name"] for key, role in model_text.list_roles(model).items()}
    return {
        code: [names[key] for key, words in needed.items() if not has_card(names[key], words)]
        for code, needed in model["card_points"].items()
    }


def list_unmet_points(plan: Plan) -> set[str]:
    unmet = {code for code, roles in list_missing_cards(plan).items() if roles}
    if None in find_members(plan).values():
        unmet.update(load_model(plan)["seat_points"])
    return unmet
