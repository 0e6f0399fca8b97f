"""Keep the room's verdict at the top of each project's task, whether the vote or the task came first."""

from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.steps.board import load_board
from boucle.together.workshops.steps.tallies import Tally

MARKER = "> "  # begins the verdict's paragraph; those of the sheet begin with a criterion
MAX_LENGTH = 400


def update_tasks(workshop: Workshop) -> None:
    """Call this after anything that may change a closed consent vote."""
    board = load_board(workshop)
    for task in Task.objects.filter(card__step__workshop=workshop).select_related("card"):
        detail = prepend_verdict(task.detail, board.verdicts.get(task.card.pk))
        if detail != task.detail:
            tasks_actions.set_detail(task=task, detail=detail)


@site_language()
def prepend_verdict(detail: str, verdict: Tally | None) -> str:
    """Return a task's description with this verdict in place of any earlier one."""
    if detail.startswith(MARKER):
        detail = detail.partition("\n\n")[2]
    if verdict is not None:
        line = _("Workshop’s verdict: %(verdict)s") % {"verdict": text.clean_line(" ".join(verdict.verdict_lines))}
        detail = f"{MARKER}{text.truncate(line, MAX_LENGTH)}\n\n{detail}".strip()
    return fit(Task, "detail", detail)
