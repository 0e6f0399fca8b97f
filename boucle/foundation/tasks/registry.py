"""Who may fill a task's role, and where a contact reads their tasks. Higher-level packages provide both."""

from collections.abc import Callable

from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.tasks.models import Task

ROLE_CHECKS: list[Callable[[Task, AnyUser], bool]] = []
# Each returns the path of the page that a contact shares with their team, or "".
TEAM_PATH_FINDERS: list[Callable[[Contact], str]] = []
