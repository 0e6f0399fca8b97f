"""Registry of the checks that decide who may fill a task's role. Higher-level packages provide them."""

from collections.abc import Callable

from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.tasks.models import Task

ROLE_CHECKS: list[Callable[[Task, AnyUser], bool]] = []
