"""Permission checks: a territory's coordinators manage its lessons, and everyone can read published ones."""

from django.utils.translation import gettext as _

from boucle.after.lessons.models import Lesson, Testimony
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.rules import ForbiddenError


def can_manage(territory_id: int, user: accounts_queries.AnyUser) -> bool:
    return user.is_authenticated and accounts_rules.can_coordinate(user, territory_id)


def check_manage(territory_id: int, user: accounts_queries.AnyUser) -> None:
    if not can_manage(territory_id, user):
        raise ForbiddenError(_("Lessons are managed by this territory’s coordinators."))


def can_see(lesson: Lesson, user: accounts_queries.AnyUser) -> bool:
    contribution = lesson.contribution
    return contribution.is_public or accounts_rules.can(
        user, Right.SEE, territory_id=contribution.territory_id, theme_id=contribution.theme_id
    )


def can_open_event(lesson: Lesson, user: accounts_queries.AnyUser) -> bool:
    return lesson.event is not None and can_manage(lesson.event.territory_id, user)


def can_read_original(testimony: Testimony, user: accounts_queries.AnyUser) -> bool:
    return can_manage(testimony.contribution.territory_id, user)
