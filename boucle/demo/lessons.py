"""Seed the demo's testimonies, review meetings and lessons."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from boucle.after.lessons.enums import Channel, Method, ReviewFormat, Speaker, Target, Verdict
from boucle.after.lessons.models import Lesson, Testimony
from boucle.after.lessons.reviews import actions as reviews_actions
from boucle.after.lessons.steps.actions import changes, decisions, lessons
from boucle.after.lessons.testimonies import actions as testimonies_actions
from boucle.before.plans.models import Plan, Scenario
from boucle.before.plans.notes.tasks.actions import propose_task
from boucle.before.plans.notes.tasks.queries import PlannedTask
from boucle.before.plans.sections import actions as sections_actions
from boucle.demo.plans.context import days_ago
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories import queries as territories_queries

ANALYSIS_FIELDS = ("text", "expected", "happened", "why", "next", "novelty", "severity", "loop")
TimedStep = tuple[datetime, Callable[[], object]]


@dataclass
class SeedContext:
    plan: Plan | None
    user: User
    task_owner: User
    event: Situation
    testimonies: dict[str, Testimony] = field(default_factory=dict)
    lessons: dict[str, Lesson] = field(default_factory=dict)

    def lesson(self, key: str) -> Lesson:
        return Lesson.objects.select_related("contribution__territory").get(pk=self.lessons[key].pk)


def seed_lessons(
    content: dict[str, Any], *, event: Situation, users: tuple[User, User], plan: Plan | None = None
) -> None:
    """Seed what was learnt from `event`. `users` is (coordinator, task owner); `plan` has the sections that change."""
    context = SeedContext(plan, *users, event=event)
    steps = [
        *_iter_review_steps(context, content["reviews"]),
        *_iter_testimony_steps(context, content["testimonies"]),
        *_iter_lesson_steps(context, content["lessons"]),
    ]
    for at, act in sorted(steps, key=lambda step: step[0]):
        with clock.freeze(at):
            act()


def _iter_review_steps(context: SeedContext, content: list[dict[str, Any]]) -> Iterator[TimedStep]:
    for review in content:
        yield days_ago(review["ago"]), partial(_seed_review, context, review)


def _seed_review(context: SeedContext, content: dict[str, Any]) -> None:
    """Seed a review. An intra-action review is not linked to the exercise, because the exercise is already closed."""
    is_intra_action = content["format"] == ReviewFormat.INTRA
    created = reviews_actions.create_review(
        territory=context.event.territory,
        user=context.user,
        review_format=ReviewFormat(content["format"]),
        held_on=clock.today(),
        event=None if is_intra_action else context.event,
        **{name: content[name] for name in ("people", "kept", "changed", "answers")},
    )
    for key in content.get("raised", ()):
        lessons.set_review(lesson=context.lesson(key), user=context.user, review=created)


def _iter_testimony_steps(context: SeedContext, content: list[dict[str, Any]]) -> Iterator[TimedStep]:
    for testimony in content:
        yield days_ago(testimony["ago"]), partial(_seed_testimony, context, testimony)
        if "published" in testimony:
            yield days_ago(testimony["published"]), partial(_publish_testimony, context, testimony["key"])


def _seed_testimony(context: SeedContext, content: dict[str, Any]) -> None:
    channel = Channel(content.get("channel", Channel.FORM))
    created = testimonies_actions.submit_testimony(
        territory=context.event.territory,
        words=content["words"],
        speaker=Speaker(content["speaker"]),
        may_quote=content["quote"],
        event=context.event,
        channel=channel,
        pseudonym=content["pseudonym"],
        by=rules.ANONYMOUS if channel == Channel.FORM else rules.Principal(user=context.user),
    )
    testimonies = Testimony.objects.select_related("contribution__territory")
    context.testimonies[content["key"]] = testimonies.get(pk=created.contribution.pk)


def _publish_testimony(context: SeedContext, key: str) -> None:
    lifecycle_actions.publish(contribution=context.testimonies[key].contribution, by=rules.Principal(user=context.user))


def _iter_lesson_steps(context: SeedContext, content: list[dict[str, Any]]) -> Iterator[TimedStep]:
    for lesson in content:
        key = lesson["key"]
        yield days_ago(lesson["begun"]), partial(_seed_lesson, context, lesson)
        yield days_ago(lesson["analysed"]), partial(_seed_analysis, context, lesson)
        yield days_ago(lesson["analysed"] - 0.1), partial(_seed_recommendation, context, key, lesson["recommend"])
        if "decision" in lesson:
            yield days_ago(lesson["decision"]["ago"]), partial(_seed_decision, context, key, lesson["decision"])
        yield from _iter_action_steps(context, key, lesson)
        if "error" in lesson:
            yield (
                days_ago(lesson["error"]["ago"]),
                partial(_seed_error_admission, context, key, lesson["error"]["words"]),
            )


def _iter_action_steps(context: SeedContext, key: str, content: dict[str, Any]) -> Iterator[TimedStep]:
    for action in content.get("actions", ()):
        yield days_ago(action["ago"]), partial(_seed_action, context, key, action)
        if "done" in action:
            yield days_ago(action["done"]), partial(_finish_task, context, action)
    for change in content.get("changes", ()):
        yield days_ago(change["ago"]), partial(_seed_change, context, key, change)
    if "finished" in content:
        yield days_ago(content["finished"]), partial(_mark_lesson_done, context, key)
    if "check" in content:
        yield days_ago(content["check"]["ago"]), partial(_seed_check, context, key, content["check"])


def _seed_lesson(context: SeedContext, content: dict[str, Any]) -> None:
    place = territories_queries.find_by_code(content["place"])
    assert place is not None, content["place"]
    context.lessons[content["key"]] = lessons.create_lesson(
        territory=place,
        user=context.user,
        title=content["title"],
        raw=content["raw"],
        event=context.event if content["event"] else None,
        testimonies=[context.testimonies[key] for key in content["testimonies"]],
        is_positive=content.get("positive", False),
    )


def _seed_analysis(context: SeedContext, content: dict[str, Any]) -> None:
    lesson = context.lesson(content["key"])
    lesson = lessons.revise_lesson(
        lesson=lesson, user=context.user, content={name: content[name] for name in ANALYSIS_FIELDS}
    )
    lessons.publish_lesson(lesson=lesson, user=context.user)
    for key in content.get("learnt_from", ()):
        lessons.link_source(lesson=lesson, user=context.user, source=context.lesson(key).contribution)


def _seed_recommendation(context: SeedContext, key: str, text: str) -> None:
    decisions.add_recommendation(lesson=context.lesson(key), user=context.user, text=text)


def _seed_decision(context: SeedContext, key: str, content: dict[str, Any]) -> None:
    fields = {name: content[name] for name in ("reason", "body", "words") if name in content}
    decisions.decide_lesson(
        lesson=context.lesson(key), user=context.user, verdict=Verdict(content["verdict"]), **fields
    )


def _seed_action(context: SeedContext, key: str, content: dict[str, Any]) -> None:
    decisions.add_task(
        lesson=context.lesson(key),
        user=context.user,
        title=content["title"],
        role=content["role"],
        owner=context.task_owner if content.get("owner") else None,
        due_at=clock.now() + timedelta(days=content["due"]),
        means=content.get("means", ""),
    )


def _finish_task(context: SeedContext, content: dict[str, Any]) -> None:
    task = Task.objects.get(title=content["title"], origin__kind="lesson")
    tasks_actions.finish_task(
        task=task, by=context.task_owner if content.get("owner") else context.user, evidence=content["evidence"]
    )


def _seed_change(context: SeedContext, key: str, content: dict[str, Any]) -> None:
    lesson = context.lesson(key)
    if "task" in content:
        _seed_plan_task(context, lesson, content["task"])
        return
    if "section" not in content:
        fields = {"words": content["words"], "evidence": content["evidence"]}
        changes.record_change(lesson=lesson, user=context.user, target=Target(content["target"]), **fields)
        return
    section = Contribution.objects.get(section__plan=context.plan, title=content["section"])
    text = section.text.replace(*content.get("replaced", ("", "")))
    if "added" in content:
        text += f"\n\n{content['added']}"
    if text != section.text:
        section = sections_actions.revise_section(
            section=section.section, user=context.user, content={"text": text}
        ).contribution
    versions = (section.number - 1, section.number)
    changes.record_change(lesson=lesson, user=context.user, target=Target.SECTION, section=section, revisions=versions)


def _seed_plan_task(context: SeedContext, lesson: Lesson, content: dict[str, Any]) -> None:
    scenario = Scenario.objects.get(activations__situation=context.event)
    task = PlannedTask(**content, scenarios=[scenario.pk])
    propose_task(plan=scenario.plan, user=context.user, source=lesson.contribution, task=task, accept=True)


def _mark_lesson_done(context: SeedContext, key: str) -> None:
    changes.mark_done(lesson=context.lesson(key), user=context.user)


def _seed_check(context: SeedContext, key: str, content: dict[str, Any]) -> None:
    fields = {name: content[name] for name in ("evidence", "measure", "before", "after")}
    changes.record_check(
        lesson=context.lesson(key), user=context.user, method=Method(content["method"]), holds=True, **fields
    )


def _seed_error_admission(context: SeedContext, key: str, words: str) -> None:
    lessons.publish_error(lesson=context.lesson(key), user=context.user, words=words)
