"""Pass an access request on to the other rooms that handled the person's case."""

from collections.abc import Sequence
from datetime import timedelta
from uuid import NAMESPACE_URL, uuid5

from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.personal_data import elsewhere, queries
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.territories.models import Territory

ANSWER_WITHIN = timedelta(days=21)  # leaves a week of the month that the law allows


@site_language()
def pass_on_access_request(*, territory: Territory, chosen: Sequence[queries.Result]) -> list[Territory]:
    """Give each of them a task, at most once a day, and return them. They know the person, whom they handled."""
    keys = sorted(each.key for each in chosen if each.details)
    places = list(elsewhere.find(territory, keys))
    who = next((each.summary for each in chosen if each.details and each.source.crisis), "")
    detail = _("%(who)s asked %(commune)s for their data. Find them under “Personal data”, and send them their page.")
    for place in places:
        draft = tasks_actions.TaskDraft(
            title=_("Answer a request for personal data, passed on by %(commune)s") % {"commune": territory.name},
            role=_("Coordination"),
            owner=next(iter(accounts_queries.list_nearest_coordinators(place.pk)), None),
            due_at=clock.now() + ANSWER_WITHIN,
            detail=detail % {"who": escape_markdown(who), "commune": territory.name},
            form_key=uuid5(NAMESPACE_URL, f"boucle:access:{place.pk}:{keys}:{clock.today()}"),
        )
        tasks_actions.create_task(territory=place, draft=draft, by=None)
    return places
