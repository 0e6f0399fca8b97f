"""Create the demo plan, choose its legal checklist and make it public."""

from datetime import date

from boucle.before.plans import actions
from boucle.before.plans.law import actions as law_actions
from boucle.demo.plans.context import SeedContext, days_ago, load_data
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

CREATED_DAYS_AGO, OPENED_DAYS_AGO = 410, 400
CHECKLIST_CODE = "pgui"
CHECKLIST_VERSION = date(2019, 7, 7)


def seed_plan(territory: Territory, basin: Territory, coordinator: User, section_owner: User) -> SeedContext:
    content = load_data("sections")
    with clock.freeze(days_ago(CREATED_DAYS_AGO)):
        plan = actions.create_plan(
            territory=territory,
            user=coordinator,
            name=content["name"],
            introduction=content["introduction"],
            shared_with=[basin],
        )
        law_actions.adopt_checklist(plan=plan, user=coordinator, code=CHECKLIST_CODE, version=CHECKLIST_VERSION)
    with clock.freeze(days_ago(OPENED_DAYS_AGO)):
        plan = actions.open_to_public(plan=plan, user=coordinator)
    return SeedContext(plan, coordinator, section_owner)
