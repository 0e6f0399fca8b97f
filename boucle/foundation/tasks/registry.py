"""Registry of the checks that higher-level packages provide to decide who may fill a task's role."""

from collections.abc import Callable

from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.tasks.models import Task

ROLE_CHECKS: list[Callable[[Task, AnyUser], bool]] = []
