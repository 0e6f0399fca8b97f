"""Apply codes (thematic labels) to passages of open answers, and create, merge and group codes."""

from collections.abc import Collection, Sequence

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text as core_text
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.coding import queries
from boucle.together.consultations.coding.actions import codebook
from boucle.together.consultations.engine import passages
from boucle.together.consultations.models import Answer, Code, Coding, Consultation
from boucle.together.consultations.setup.actions import lock_consultation


@transaction.atomic
def tag_answer(
    *,
    consultation: Consultation,
    user: User,
    answer: Answer,
    label: str,
    passage: str = "",
    position: int | None = None,
) -> Coding:
    """Apply a code to an answer, or to a passage of it. The code is created if it is new.

    Raise NotAllowedError without a label, or if the answer does not contain the passage.
    """
    locked = lock_consultation(consultation)
    rules.check_code_answers(locked, user)
    span = passages.find_span(answer.text, passage, position)
    if passage.strip() and span is None:
        raise NotAllowedError(
            _("“%(passage)s” is not in this answer: copy it exactly.") % {"passage": truncate(passage)}
        )
    code = _find_code(queries.list_codes(locked), label) or codebook.add_code(
        consultation=locked, user=user, label=label
    )
    mine = Coding.objects.filter(answer=answer, coder=user)
    mine.filter(code__label=queries.EMPTY_CODE_LABEL).delete()
    coding, _created = Coding.objects.get_or_create(code=code, answer=answer, coder=user)
    coding.passages = passages.merge_spans([*coding.passages, span] if span else coding.passages)
    coding.save(update_fields=["passages"])
    return coding


def _find_code(codes: Collection[Code], label: str) -> Code | None:
    folded = core_text.fold(core_text.clean_line(label))
    return next((code for code in codes if core_text.fold(code.label) == folded), None)


@transaction.atomic
def remove_passage(*, consultation: Consultation, user: User, coding_id: int, start: int) -> None:
    """Remove one of the user's passages. The code stays on the answer."""
    for coding in Coding.objects.filter(pk=coding_id, coder=user, code__consultation=consultation):
        coding.passages = [span for span in coding.passages if span[0] != start]
        coding.save(update_fields=["passages"])


@transaction.atomic
def merge_codes(*, consultation: Consultation, user: User, codes: Sequence[Code], label: str = "") -> Code:
    """Merge codes into one, keeping every coder's passages and quotes. `label` defaults to the most used label."""
    locked = lock_consultation(consultation)
    rules.check_code_answers(locked, user)
    if len(codes) < 2:
        raise NotAllowedError(_("Tick at least two codes to merge."))
    target = _find_code(codes, label) or max(codes, key=lambda code: code.codings.count())
    others = [code for code in codes if code != target]
    for coding in Coding.objects.filter(code__in=others):
        merged, _created = Coding.objects.get_or_create(
            code=target, answer_id=coding.answer_id, coder_id=coding.coder_id
        )
        merged.passages = passages.merge_spans([*merged.passages, *coding.passages])
        merged.save(update_fields=["passages"])
        coding.quotes.update(coding=merged)
    target.items.add(*locked.items.filter(origins__in=others))
    Code.objects.filter(pk__in=[code.pk for code in others]).delete()
    definition = "\n".join(filter(None, (code.definition for code in (target, *others))))
    return codebook.update_code(
        code=target,
        user=user,
        label=label.strip() or target.label,
        definition=definition[: codebook.MAX_DEFINITION_LENGTH],
        facet=next((code.facet for code in (target, *others) if code.facet), ""),
    )


@transaction.atomic
def group_codes(*, user: User, codes: Sequence[Code], facet: str) -> None:
    """Put the codes under one heading (`facet`) of the codebook. An empty `facet` ungroups them."""
    if not codes:
        raise NotAllowedError(_("Tick the codes to group."))
    for code in codes:
        codebook.update_code(code=code, user=user, label=code.label, definition=code.definition, facet=facet)
