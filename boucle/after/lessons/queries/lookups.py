"""Look up and list lessons, testimonies and events."""

from django.db.models import Count, OuterRef, Q, QuerySet, Subquery

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Decision, Lesson, Move, Testimony
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet, Link
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

MAX_EVENTS = 30
OPEN_STATES = (State.PROPOSED, State.RETURNED, State.PUBLISHED)


def select_lessons() -> KindQuerySet[Lesson]:
    lessons = Lesson.objects.select_related("contribution__territory", "contribution__theme", "event")
    return lessons.defer("raw")


def find_lesson(reference: str) -> Lesson | None:
    contribution = lifecycle_queries.find_by_reference(reference)
    joined = ("contribution__territory", "contribution__theme", "event__territory", "review__territory")
    lessons = Lesson.objects.select_related(*joined)
    return (
        lessons.filter(pk=contribution.pk).first()
        if contribution is not None and contribution.kind == "lesson"
        else None
    )


def build_visibility_filter(user: accounts_queries.AnyUser) -> Q:
    drafts = accounts_queries.build_permission_filter(
        user, Right.SEE, territory="contribution__territory", theme="contribution__theme", of_few=True
    )
    return Q(contribution__state=State.PUBLISHED) | (Q(contribution__state__in=OPEN_STATES) & drafts)


def select_testimonies() -> QuerySet[Testimony]:
    return Testimony.objects.select_related("contribution__territory", "event")


def find_testimony(reference: str) -> Testimony | None:
    return find_contribution_testimony(lifecycle_queries.find_by_reference(reference))


def find_contribution_testimony(contribution: Contribution | None) -> Testimony | None:
    if contribution is None or contribution.kind != "testimony":
        return None
    return select_testimonies().filter(pk=contribution.pk).first()


def list_public_lessons(place: Territory) -> QuerySet[Lesson]:
    last = Decision.objects.filter(lesson=OuterRef("pk")).order_by("-id")
    lessons = _select_territory_lessons(place).published()
    return lessons.annotate(
        last_verdict=Subquery(last.values("verdict")[:1]), last_reason=Subquery(last.values("reason")[:1])
    )


def count_by_stage(place: Territory) -> dict[str, int]:
    lessons = _select_territory_lessons(place).published().order_by()
    return dict(lessons.values_list("stage").annotate(n=Count("pk")))


def _select_territory_lessons(place: Territory) -> KindQuerySet[Lesson]:
    inside = territories_queries.list_descendant_ids(place)
    return select_lessons().filter(contribution__territory__in=inside).order_by("-observed_on", "-pk")


def list_open_lessons(place: Territory) -> QuerySet[Lesson]:
    is_readable = Q(territories_queries.match_granting([place.pk], GroupAccess.NAMES, "contribution__territory"))
    lessons = _select_territory_lessons(place).filter(is_readable | Q(contribution__state=State.PUBLISHED))
    lessons = lessons.exclude(stage__in=[Stage.VERIFIED, Stage.REFUSED])
    return lessons.exclude(contribution__state=State.WITHDRAWN).order_by("observed_on", "pk")


def list_unused_testimonies(place: Territory) -> QuerySet[Testimony]:
    """Return the territory's testimonies from which no lesson has been drawn yet."""
    used = Link.objects.filter(type=LinkType.LEARNT_FROM, source__kind="lesson").values("target")
    inside = territories_queries.select_granting_ids([place.pk], GroupAccess.NAMES)
    testimonies = select_testimonies().filter(contribution__territory__in=inside, contribution__state__in=OPEN_STATES)
    return testimonies.exclude(pk__in=used).order_by("pk")


def list_events(place: Territory) -> list[Situation]:
    """Return the latest situations of the territory, of the territories inside it and of those that contain it."""
    near = Q(territory__in=territories_queries.list_descendant_ids(place)) | Q(territory__inward__inside=place)
    situations = Situation.objects.filter(near).select_related("territory").distinct()
    return list(situations.order_by("-activated_at", "-id")[:MAX_EVENTS])


def list_lessons_from_testimony(testimony: Testimony) -> list[Lesson]:
    joined = Link.objects.filter(type=LinkType.LEARNT_FROM, target=testimony.pk).values("source")
    return list(select_lessons().filter(pk__in=joined).order_by("pk"))


def list_unpublished_rejections(testimony: Testimony) -> list[Move]:
    """Return the latest refusal of each unpublished lesson that was drawn from the testimony and then refused.

    These lessons have no public page, so the reasons are shown to the testimony's author directly.
    """
    lesson_ids = [
        lesson.pk
        for lesson in list_lessons_from_testimony(testimony)
        if lesson.stage == Stage.REFUSED and not lesson.contribution.is_public
    ]
    moves = Move.objects.filter(lesson__in=lesson_ids, target=Stage.REFUSED).order_by("lesson", "-number")
    return list({move.lesson_id: move for move in reversed(moves)}.values())


def list_possible_owners(place: Territory) -> QuerySet[User]:
    scopes = Scope.objects.filter(
        accounts_queries.match_covering(place.pk, None), accounts_queries.match_right(Right.OPERATE)
    )
    return User.objects.filter(pk__in=scopes.order_by().values("user"), is_active=True).order_by("name", "id")
