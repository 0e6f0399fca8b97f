"""When staff do something, such as opening a shelter, note it on the open tasks that it seems to complete."""

from typing import Any

from django.utils.translation import gettext as _

from boucle.during.crisis.teams import engine
from boucle.during.mutual_aid.models import Campaign
from boucle.foundation.core import clock, formatting
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task


def add_task_evidence(
    *, situation_id: int, act: engine.Act, text: str, name: str = "", is_repeatable: bool = True
) -> None:
    """Add `text` to the evidence of the open tasks that match this action.

    The tasks stay open until a person confirms them: publishing a road closure does not prove that the road is barred.
    """
    for task in Task.objects.open().filter(situation=situation_id, is_rescue=False):
        if engine.matches(act, task.title, name) and (is_repeatable or text not in task.evidence):
            tasks_actions.add_evidence(task=task, evidence=f"{text} ({formatting.format_compact_time(clock.now())})")


def add_calls_evidence(*, campaign: Campaign, **kwargs: Any) -> None:
    assert campaign.situation_id is not None
    text = _("“%(name)s”: everybody was called at least once.") % {"name": campaign.name}
    add_task_evidence(situation_id=campaign.situation_id, act=engine.Act.CALLS, text=text, is_repeatable=False)
