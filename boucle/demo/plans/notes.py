"""Seed the comments (notes) that residents and field staff left on plan sections, and the coordinator's answers."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from boucle.before.plans.enums import NoteResolution, NoteType
from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.sections.actions import reload_section
from boucle.demo.plans.context import SeedContext, SeedStep, days_ago, load_data
from boucle.foundation.lifecycle import actions as lifecycle_actions

OPTIONAL_FIELDS = ("speaker", "passage", "proposed")


def list_steps(context: SeedContext) -> Iterator[SeedStep]:
    for content in load_data("notes"):
        state: dict[str, Note] = {}
        yield SeedStep(days_ago(content["ago"]), partial(_submit_note, context, content, state))
        if "published" in content:
            yield SeedStep(days_ago(content["published"]), partial(_publish_note, context, state))
        if "fate" in content:
            yield SeedStep(days_ago(content["answered"]), partial(_answer_note, context, content, state))


def _submit_note(context: SeedContext, content: dict[str, Any], state: dict[str, Note]) -> None:
    submitted = notes_actions.submit_note(
        section=reload_section(context.sections[content["section"]]),
        text=content["text"],
        type_=NoteType(content.get("variety", NoteType.REMARK)),
        **{name: content[name] for name in OPTIONAL_FIELDS if name in content},
    )
    state["note"] = Note.objects.select_related("contribution").get(pk=submitted.contribution.pk)


def _publish_note(context: SeedContext, state: dict[str, Note]) -> None:
    lifecycle_actions.publish(contribution=state["note"].contribution, by=context.by)


def _answer_note(context: SeedContext, content: dict[str, Any], state: dict[str, Note]) -> None:
    if content["fate"] != NoteResolution.TAKEN:
        notes_actions.answer_note(
            note=state["note"],
            user=context.coordinator,
            resolution=NoteResolution(content["fate"]),
            words=content["answer"],
        )
        return
    notes_actions.accept_note(
        note=state["note"],
        user=context.coordinator,
        content={"text": content["proposed"]},
        why=content["why"],
        words=content["answer"],
    )
