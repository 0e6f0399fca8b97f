"""Hooks that other packages register in `ready()`: role membership, role contacts and assignment notifiers."""

from collections.abc import Callable, Sequence

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

RoleCheck = Callable[[Task, AnyUser], bool]
Notifier = Callable[[Task, User | None, int], object]  # (task, assigner, step number)

ContactProvider = Callable[[str, Territory], Sequence[Contact]]

ROLE_CHECKS: dict[str, RoleCheck] = {}
NOTIFIERS: dict[str, Notifier] = {}
CONTACT_PROVIDERS: dict[str, ContactProvider] = {}


def register_role_check(name: str, role_check: RoleCheck) -> None:
    ROLE_CHECKS[name] = role_check


def register_contact_provider(name: str, provider: ContactProvider) -> None:
    CONTACT_PROVIDERS[name] = provider


def list_role_contacts(role: str, territory: Territory) -> list[Contact]:
    return [contact for name in sorted(CONTACT_PROVIDERS) for contact in CONTACT_PROVIDERS[name](role, territory)]


def register_notifier(name: str, notifier: Notifier) -> None:
    NOTIFIERS[name] = notifier


def notify_assignment(task: Task, by: User | None, step: int) -> None:
    """Notify the owner, in the assigning transaction, unless they assigned the task to themselves."""
    if task.owner is not None and task.owner != by:
        for notifier in NOTIFIERS.values():
            notifier(task, by, step)
