"""Render a lesson's public content as Markdown, for notebooks, PDFs and e-books."""

from collections.abc import Iterable, Iterator

from django.contrib.auth.models import AnonymousUser
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Check, Decision, Lesson
from boucle.after.lessons.register import timeline
from boucle.commons.moderation import engine as moderation_engine
from boucle.foundation.core import formatting
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


def render_lesson(contribution: Contribution) -> str:
    """Render the analysis, decisions, tasks, changes and checks, without names or staff-only content."""
    lesson = Lesson.objects.select_related("contribution", "event").filter(pk=contribution.pk).first()
    if lesson is None:
        return contribution.text
    lesson_timeline = timeline.build_timeline(lesson, AnonymousUser())
    blocks = [
        contribution.text,
        *_render_analysis(lesson),
        *(
            f"**{_('Recommended:')}** {escape_markdown(recommendation.text)}"
            for recommendation in lesson_timeline.recommendations
        ),
        *(_render_decision(decision) for decision in lesson_timeline.decisions),
        *_render_list(_("Actions"), (_render_task(task) for task in lesson_timeline.tasks)),
        *(_render_change(change) for change in lesson_timeline.changes),
        *(_render_check(check) for check in lesson_timeline.checks),
        f"**{capfirst(lesson.get_stage_display())}**" if lesson.stage != Stage.OBSERVED else "",
    ]
    return "\n\n".join(block for block in blocks if block.strip())


def _render_analysis(lesson: Lesson) -> Iterator[str]:
    named = (
        (_("Expected"), lesson.expected),
        (_("Happened"), lesson.happened),
        (_("Cause"), lesson.why),
        (_("From now on"), lesson.next),
    )
    yield from (f"**{name}.** {escape_markdown(text)}" for name, text in named if text)


def _render_decision(decision: Decision) -> str:
    body = escape_markdown(decision.body)
    text = f"**{capfirst(decision.get_verdict_display())}**, {body}, {formatting.format_date(decision.on)}."
    reason = f"**{_('Reason:')}** {escape_markdown(decision.reason)}"
    return _render_section(_("Decision"), [text, escape_markdown(decision.words), reason])


def _render_task(task: Task) -> str:
    status = pgettext("task", "done") if task.status == TaskStatus.DONE else str(task.get_status_display())
    facts = filter(None, (escape_markdown(task.role), status, *map(escape_markdown, (task.evidence, task.reason))))
    return f"{escape_markdown(task.title)} ({', '.join(facts)})"


def _render_change(change: timeline.ChangeDisplay) -> str:
    row = change.change
    if change.is_new:
        name = _("New in the plan")
    elif change.title:
        name = _("Plan changed")
    else:
        name = pgettext("lesson", "Change made")
    about = (
        escape_markdown(change.title)
        if change.title
        else f"{capfirst(row.get_target_display())} : {escape_markdown(row.words)}"
    )
    proof = f"{capfirst(_('evidence:'))} {escape_markdown(row.evidence)}" if row.evidence else ""
    legend = f" ({_('additions in bold, deletions struck through')})" if change.pieces else ""
    return _render_section(
        name,
        [f"{about}, {formatting.format_date(row.on)}{legend}", moderation_engine.render_markdown(change.pieces), proof],
    )


def _render_check(check: Check) -> str:
    name = pgettext("lesson", "Verified") if check.holds else _("Checked: not effective")
    figure = f"{escape_markdown(check.measure)} : {check.before:g} → {check.after:g}" if check.measure else ""
    return _render_section(
        name,
        [
            f"{capfirst(check.get_method_display())}, {formatting.format_date(check.on)}",
            escape_markdown(check.evidence),
            figure,
        ],
    )


def _render_list(name: str, lines: Iterable[str]) -> Iterator[str]:
    items = [f"- {line}" for line in lines]
    if items:
        yield _render_section(name, ["\n".join(items)])


def _render_section(name: str, blocks: Iterable[str]) -> str:
    return "\n\n".join([f"#### {name}", *(block for block in blocks if block.strip())])
