"""Lesson workflow: the order of steps, their requirements, and no closing without evidence."""

from datetime import timedelta

import pytest
from django.db import DatabaseError, IntegrityError, transaction

from boucle.after.lessons.enums import Method, Stage, Target, Verdict
from boucle.after.lessons.models import Decision, Lesson, Move
from boucle.after.lessons.steps.actions import changes, decisions
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.factories import accounts, contributions, lessons

pytestmark = pytest.mark.django_db


@scenes.scene
def row() -> Lesson:
    return lessons.lesson()


def targets(row: Lesson) -> list[str]:
    return list(row.moves.values_list("target", flat=True))


def test_a_lesson_completes_every_stage_and_each_step_adds_one_history_row() -> None:
    row = lessons.lesson(Stage.VERIFIED)
    assert targets(row) == ["observed", "analysed", "decided", "under_way", "done", "verified"]
    assert row.contribution.state == State.PUBLISHED
    today = clock.today()
    days = (row.observed_on, row.analysed_on, row.decided_on, row.acted_on, row.changed_on, row.verified_on)
    assert days == (today,) * 6
    assert row.refused_on is None


def test_submitting_the_same_form_twice_creates_one_lesson() -> None:
    key = "8f2b7c8e-61c0-4b53-9d2e-0c2f5ad01a11"
    place = contributions.commune()
    user = accounts.coordinator(place)
    first = lessons.begun(place, user=user, form_key=key)
    assert lessons.begun(place, user=user, form_key=key) == first
    assert targets(first) == ["observed"]


def test_a_lesson_starts_on_the_day_of_its_first_testimony() -> None:
    seen = clock.today() - timedelta(days=9)
    witness = lessons.testimony(seen_on=seen)
    row = lessons.begun(witness.contribution.territory, testimonies=[witness])
    assert row.observed_on == seen
    link = Link.objects.get(source=row.pk)
    assert (link.target_id, link.type) == (witness.pk, LinkType.LEARNT_FROM)


def test_only_a_coordinator_of_the_territory_can_manage_lessons() -> None:
    row = lessons.lesson(Stage.ANALYSED)
    stranger = accounts.coordinator(contributions.commune("Oullins"))
    for act in (
        lambda: steps_lessons.create_lesson(territory=row.contribution.territory, user=stranger, title="x", raw="x"),
        lambda: decisions.add_recommendation(lesson=row, user=stranger, text="x"),
        lambda: steps_lessons.publish_lesson(lesson=row, user=stranger),
    ):
        with pytest.raises(ForbiddenError):
            act()


def test_a_rejection_requires_a_reason() -> None:
    row = lessons.lesson(Stage.ANALYSED)
    with pytest.raises(NotAllowedError, match="motif"):
        lessons.decide(row, Verdict.REFUSED, reason="  ")
    assert (lessons.fresh(row).stage, Decision.objects.count()) == (Stage.ANALYSED, 0)


def test_a_rejected_lesson_has_a_reason_and_can_be_reopened() -> None:
    row = lessons.lesson(Stage.REFUSED)
    last = row.moves.last()
    assert last is not None
    assert (last.target, last.why) == (Stage.REFUSED, "Deux groupes de plus coûtent 31 000 €.")
    with pytest.raises(NotAllowedError):
        steps_lessons.reopen_lesson(lesson=row, user=lessons.manager(row), why="")
    row = steps_lessons.reopen_lesson(lesson=row, user=lessons.manager(row), why="Un don de la province.")
    assert row.stage == Stage.ANALYSED


def test_an_amended_decision_requires_its_text() -> None:
    row = lessons.lesson(Stage.ANALYSED)
    with pytest.raises(NotAllowedError):
        lessons.decide(row, Verdict.AMENDED)
    made = lessons.decide(row, Verdict.AMENDED, words="Le groupe mobile plutôt qu’un groupe fixe.")
    assert made.words == "Le groupe mobile plutôt qu’un groupe fixe."


def test_a_decision_names_its_decider_and_is_not_in_the_future() -> None:
    row = lessons.lesson(Stage.ANALYSED)
    for fields in ({"body": ""}, {"on": clock.today() + timedelta(days=1)}):
        with pytest.raises(NotAllowedError):
            lessons.decide(row, **fields)


def test_an_action_requires_an_owner_a_date_and_a_decision() -> None:
    row = lessons.lesson(Stage.ANALYSED)
    with pytest.raises(NotAllowedError, match="d’abord"):
        lessons.act(row)
    lessons.decide(row)
    for fields in ({"role": ""}, {"due_at": None}, {"title": ""}):
        with pytest.raises(NotAllowedError):
            lessons.act(row, **fields)
    assert (lessons.fresh(row).stage, Task.objects.count()) == (Stage.DECIDED, 0)
    task = lessons.act(row)
    assert (task.origin_id, lessons.fresh(row).stage) == (row.pk, Stage.UNDER_WAY)


def test_a_lesson_is_not_done_while_an_action_is_open_or_nothing_changed() -> None:
    row = lessons.lesson(Stage.UNDER_WAY)
    user = lessons.manager(row)
    lessons.change(row)
    with pytest.raises(NotAllowedError, match="ouvertes"):
        changes.mark_done(lesson=row, user=user)
    task = Task.objects.get(origin=row.pk)
    tasks_actions.drop_task(task=task, by=user, reason="La commune voisine prête le sien.")
    with pytest.raises(NotAllowedError, match="au moins une action"):
        changes.mark_done(lesson=row, user=user)


def test_a_lesson_is_not_done_before_a_change_is_recorded() -> None:
    row = lessons.lesson(Stage.UNDER_WAY)
    tasks_actions.finish_task(task=Task.objects.get(origin=row.pk), by=lessons.manager(row))
    with pytest.raises(NotAllowedError, match="d’abord le changement"):
        changes.mark_done(lesson=row, user=lessons.manager(row))


def test_a_lesson_does_not_close_without_evidence() -> None:
    row = lessons.lesson(Stage.DONE)
    with pytest.raises(NotAllowedError, match="preuve"):
        lessons.check(row, evidence=" ")
    assert lessons.fresh(row).stage == Stage.DONE


def test_a_lesson_cannot_be_verified_before_it_is_done() -> None:
    with pytest.raises(NotAllowedError):
        lessons.check(lessons.lesson(Stage.UNDER_WAY))


def test_a_failed_verification_returns_the_lesson_to_its_actions() -> None:
    row = lessons.lesson(Stage.DONE)
    lessons.check(row, holds=False, evidence="Le groupe ne démarre pas à -5 °C.")
    row = lessons.fresh(row)
    assert (row.stage, row.verified_on) == (Stage.UNDER_WAY, None)


def test_an_incomplete_measurement_is_rejected() -> None:
    row = lessons.lesson(Stage.DONE)
    for fields in ({"measure": "minutes sans eau", "before": 185.0}, {"before": 185.0, "after": 0.0}):
        with pytest.raises(NotAllowedError):
            lessons.check(row, **fields)
    made = lessons.check(row, measure="minutes sans eau", before=185.0, after=0.0)
    assert (made.before, made.after) == (185.0, 0.0)


def test_a_change_of_a_section_names_two_of_its_revisions() -> None:
    row = lessons.lesson(Stage.UNDER_WAY)
    section = lessons.changed_section(row.contribution.territory, lessons.manager(row)).contribution
    for revisions in ((2, 1), (1, 1), (1, 9), None):
        with pytest.raises(NotAllowedError):
            changes.record_change(
                lesson=row, user=lessons.manager(row), target=Target.SECTION, section=section, revisions=revisions
            )
    fields = {"target": Target.SECTION, "section": section, "revisions": (1, 2)}
    made = changes.record_change(lesson=row, user=lessons.manager(row), **fields)
    assert changes.record_change(lesson=row, user=lessons.manager(row), **fields) == made
    assert Link.objects.filter(source=row.pk, target=section, type=LinkType.CHANGES).count() == 1


def test_any_other_change_requires_a_description_and_evidence() -> None:
    row = lessons.lesson(Stage.UNDER_WAY)
    for fields in ({"evidence": ""}, {"words": ""}):
        with pytest.raises(NotAllowedError):
            lessons.change(row, **fields)


def test_cyclic_links_between_lessons_are_rejected() -> None:
    first, second, third = (lessons.lesson() for _ in range(3))
    steps_lessons.link_source(lesson=second, user=lessons.manager(second), source=first.contribution)
    steps_lessons.link_source(lesson=third, user=lessons.manager(third), source=second.contribution)
    for lesson, source in ((first, third), (first, first)):
        with pytest.raises(NotAllowedError):
            steps_lessons.link_source(lesson=lesson, user=lessons.manager(lesson), source=source.contribution)
    assert Link.objects.filter(type=LinkType.LEARNT_FROM).count() == 2


def test_a_lesson_is_learnt_from_testimonies_and_lessons_only(row: Lesson) -> None:
    other = contributions.contribution()
    with pytest.raises(NotAllowedError):
        steps_lessons.link_source(lesson=row, user=lessons.manager(row), source=other)


def test_nothing_is_published_before_it_is_understood() -> None:
    row = lessons.lesson(Stage.OBSERVED)
    with pytest.raises(NotAllowedError):
        steps_lessons.publish_lesson(lesson=row, user=lessons.manager(row))


def test_edits_to_a_published_lesson_are_displayed_at_once(row: Lesson) -> None:
    row = steps_lessons.revise_lesson(
        lesson=row, user=lessons.manager(row), content={"title": "Le réservoir tenait une heure"}
    )
    assert (row.contribution.title, row.contribution.number) == ("Le réservoir tenait une heure", 3)
    assert targets(row) == ["observed", "analysed"]


def test_an_error_is_published_with_its_description() -> None:
    row = lessons.lesson(is_public=False)
    with pytest.raises(NotAllowedError):
        steps_lessons.publish_error(lesson=row, user=lessons.manager(row), words=" ")
    row = steps_lessons.publish_error(lesson=row, user=lessons.manager(row), words="Nous avions compté l’été.")
    assert (row.is_error, row.error_words, row.contribution.state) == (
        True,
        "Nous avions compté l’été.",
        State.PUBLISHED,
    )


def test_the_lesson_history_is_append_only(row: Lesson) -> None:
    for write in (lambda: Move.objects.filter(lesson=row).update(why="x"), lambda: Move.objects.all().delete()):
        with pytest.raises(DatabaseError), transaction.atomic():
            write()


@pytest.mark.parametrize(
    "fields",
    [
        {"stage": Stage.VERIFIED},
        {"stage": "lost"},
        {"loop": "triple"},
        {"novelty": 4},
        {"is_error": True},
    ],
)
def test_the_database_rejects_an_invalid_lesson(row: Lesson, fields: dict[str, object]) -> None:
    with pytest.raises(IntegrityError), transaction.atomic():
        Lesson.objects.filter(pk=row.pk).update(**fields)


def test_the_database_rejects_a_step_without_its_required_fields(row: Lesson) -> None:
    now, today = clock.now(), clock.today()
    for make in (
        lambda: row.moves.create(number=9, target=Stage.REFUSED, at=now),
        lambda: row.moves.create(number=1, target=Stage.ANALYSED, at=now),
        lambda: row.moves.create(number=9, target="lost", at=now),
        lambda: row.recommendations.create(text="", at=now),
        lambda: row.decisions.create(verdict=Verdict.REFUSED, body="x", reason="", on=today, at=now),
        lambda: row.decisions.create(verdict=Verdict.AMENDED, body="x", reason="x", on=today, at=now),
        lambda: row.decisions.create(verdict="perhaps", body="x", reason="x", on=today, at=now),
        lambda: row.changes.create(target=Target.RULE, words="x", on=today, at=now),
        lambda: row.changes.create(target="mood", words="x", evidence="x", on=today, at=now),
        lambda: row.checks.create(method=Method.RETEST, holds=True, evidence="", on=today, at=now),
        lambda: row.checks.create(method=Method.RETEST, holds=True, evidence="x", before=1, on=today, at=now),
        lambda: row.checks.create(method="guess", holds=True, evidence="x", on=today, at=now),
    ):
        with pytest.raises(IntegrityError), transaction.atomic():
            make()


def test_the_database_rejects_a_duplicate_section_change() -> None:
    row = lessons.lesson(Stage.UNDER_WAY)
    section = lessons.changed_section(row.contribution.territory, lessons.manager(row))
    made = lessons.change(row, section)
    made.pk = None
    with pytest.raises(IntegrityError), transaction.atomic():
        made.save(force_insert=True)


def test_a_new_task_puts_a_done_lesson_back_under_way() -> None:
    row = lessons.lesson(Stage.DONE)
    assert changes.mark_done(lesson=row, user=lessons.manager(row)).stage == Stage.DONE
    lessons.act(row)
    assert lessons.fresh(row).stage == Stage.UNDER_WAY
