"""Select callees. A callee is one person's entry in one campaign of welfare calls."""

from django.db.models import BigIntegerField, Case, F, OuterRef, Q, QuerySet, Subquery, When

from boucle.during.mutual_aid.enums import (
    OUTCOMES_TO_CALL,
    SAFE_OUTCOMES,
    Outcome,
)
from boucle.during.mutual_aid.models import (
    Callee,
)
from boucle.foundation.situations.enums import PUBLIC_NATURES

URGENT_CALLEE = Q(outcome=Outcome.EMERGENCY) | Q(unanswered__gte=F("urgent_after"))
OPEN_CALLEE = Q(campaign__ended_at=None) & ~Q(outcome__in=SAFE_OUTCOMES)
CALLEE_RANK = Case(
    When(outcome=Outcome.EMERGENCY, then=0),
    When(URGENT_CALLEE, then=1),
    When(outcome=Outcome.VISIT, then=2),
    When(outcome__in=OUTCOMES_TO_CALL, then=3),
    default=4,
)
EXERCISE_ID = Case(  # 0 for real calls
    When(Q(campaign__situation=None) | Q(campaign__situation__nature__in=PUBLIC_NATURES), then=0),
    default=F("campaign__situation"),
    output_field=BigIntegerField(),
)


def select_callees() -> QuerySet[Callee]:
    """Select all callees, most urgent first."""
    return Callee.objects.select_related("campaign", "owner").order_by(CALLEE_RANK, "-unanswered", "pk")


def select_callees_to_reach() -> QuerySet[Callee]:
    """Select one open entry for each person who must still be reached.

    If a person is in several campaigns, their most urgent entry is selected.
    """
    first = _select_open_calls_of_outer_person().order_by(CALLEE_RANK, F("attention_at").asc(nulls_last=True), "-pk")
    return select_callees().alias(exercise=EXERCISE_ID).filter(OPEN_CALLEE, pk=Subquery(first.values("pk")[:1]))


def select_other_open_calls(callee: Callee) -> QuerySet[Callee]:
    """Select the same person's open entries in other campaigns.

    If `callee` is in a real campaign, search only real campaigns. If `callee` is in an exercise, search only the
    campaigns of that exercise.
    """
    exercise = Callee.objects.filter(pk=callee.pk).annotate(exercise=EXERCISE_ID).values("exercise")
    calls = select_callees().alias(exercise=EXERCISE_ID).exclude(pk=callee.pk)
    return calls.filter(OPEN_CALLEE, contact=callee.contact_id, exercise=Subquery(exercise))


def _select_open_calls_of_outer_person() -> QuerySet[Callee]:
    calls = Callee.objects.alias(exercise=EXERCISE_ID)
    return calls.filter(OPEN_CALLEE, contact=OuterRef("contact"), exercise=OuterRef("exercise"))
