"""Apply a moderation decision to one item or to many."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from boucle.commons.opendata.queries import imports
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution

HOLD = "hold"  # the bulk action that claims items instead of deciding on them


@dataclass(frozen=True)
class Outcome:
    """The result of a bulk decision for one contribution. `error` is empty if the decision succeeded."""

    row: Contribution
    error: str = ""


def decide_item(
    *,
    contribution: Contribution,
    verb: str,
    user: User,
    seen: int | None = None,
    question: str = "",
    reason: str = "",
    note: str = "",
) -> Contribution:
    """Apply a lifecycle verb, such as publish or reject, as `user`.

    `seen` is the contribution's version on the user's page. StaleError is raised if it has changed since.
    """
    arguments_by_verb: dict[Verb, dict[str, str]] = {
        Verb.RETURN: {"question": question},
        Verb.REJECT: {"reason": reason, "note": note},
        Verb.ARCHIVE: {"reason": reason, "note": note},
    }
    verbs: dict[Verb, Callable[..., Contribution]] = {
        Verb.PUBLISH: lifecycle_actions.publish,
        Verb.RETURN: lifecycle_actions.return_to_author,
        Verb.REJECT: lifecycle_actions.reject,
        Verb.VERIFY: lifecycle_actions.verify,
        Verb.ARCHIVE: lifecycle_actions.archive,
        Verb.RESTORE: lifecycle_actions.restore,
    }
    wanted = Verb(verb)
    extra: dict[str, Any] = arguments_by_verb.get(wanted, {"note": note})
    return verbs[wanted](contribution=contribution, by=rules.Principal(user=user), seen=seen, **extra)


def decide_many(
    *, contributions: Sequence[Contribution], seen: Sequence[int | None], verb: str, user: User, reason: str = ""
) -> list[Outcome]:
    """Apply a verb to each item in its own transaction; one failure does not stop the others.

    `seen` holds the version of each item on the user's page, in the same order as `contributions`.
    """
    return [
        _try_decide(contribution, verb=verb, user=user, seen=number, reason=reason)
        for contribution, number in zip(contributions, seen, strict=True)
    ]


def _try_decide(contribution: Contribution, *, verb: str, user: User, seen: int | None, reason: str) -> Outcome:
    try:
        if verb == HOLD:
            return Outcome(lifecycle_actions.claim(contribution=contribution, user=user))
        if verb == Verb.PUBLISH and (warning := imports.get_review_warning(contribution)):
            return Outcome(contribution, warning + " " + _("Open it to decide."))
        return Outcome(decide_item(contribution=contribution, verb=verb, user=user, seen=seen, reason=reason))
    except (rules.ForbiddenError, rules.NotAllowedError) as error:
        return Outcome(contribution, str(error))
