"""Write a survey's grid, record and code its interviews, and publish its synthesis."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID, uuid4

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.privacy import detector
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.engine import passages
from boucle.together.consultations.models import Interview, InterviewAnswer, Passage, Survey, SurveyQuestion, SurveySite
from boucle.together.consultations.models.consultation import MIN_CELL_SIZE
from boucle.together.consultations.surveys import queries

RETENTION = contact.RETENTION_WITHOUT_SITUATION
MAX_LINES = 60  # sites, or questions


@transaction.atomic
def create_survey(*, territory: Territory, user: User, form_key: UUID | None = None, **grid: Any) -> Survey:
    """`grid` holds the arguments of `update_grid`."""
    accounts_rules.check_coordinate(user, territory.pk)
    survey, _is_new = Survey.objects.get_or_create(territory=territory, form_key=form_key or uuid4())
    return update_grid(survey=survey, user=user, **grid)


@transaction.atomic
def update_grid(
    *,
    survey: Survey,
    user: User,
    title: str,
    purpose: str,
    sites: Sequence[str],
    questions: Sequence[str],
    reworded: Mapping[SurveySite | SurveyQuestion, str] | None = None,
) -> Survey:
    """Add `sites` and `questions`. A row that is `reworded` to nothing is deleted."""
    locked = _lock_draft(survey, user)
    locked.title = title
    locked.purpose = purpose
    locked.save()
    for row, text in (reworded or {}).items():
        _reword(row, text)
    for rows, lines in ((locked.sites, sites), (locked.questions, questions)):
        for line in lines[: MAX_LINES + 1]:
            if not rows.filter(text__iexact=line).exists():
                rows.create(text=line)
        _check_size(max(len(lines), rows.count()))
    if not locked.sites.exists():
        raise NotAllowedError(_("Name at least one site."))
    return locked


@transaction.atomic
def add_questions(*, survey: Survey, user: User, texts: Sequence[str]) -> list[int]:
    locked = _lock_draft(survey, user)
    _check_size(locked.questions.count() + len(texts))
    return [locked.questions.create(text=text).pk for text in texts]


@transaction.atomic
def delete_questions(*, survey: Survey, user: User, ids: Sequence[int]) -> None:
    for question in _lock_draft(survey, user).questions.filter(pk__in=ids):
        _reword(question, "")


@transaction.atomic
def save_interview(
    *,
    survey: Survey,
    user: User,
    answers: Mapping[SurveyQuestion, str],
    has_consent: bool,
    form_key: UUID | None = None,
    version: int = 0,
    **fields: Any,
) -> Interview:
    """Create or update the interview that has this `form_key`. `version` is the one that the user saw."""
    _lock_draft(survey, user)
    key = form_key or uuid4()
    interview = queries.select_interviews(survey).filter(form_key=key).first() or Interview(
        form_key=key, created_at=clock.now()
    )
    if interview.version != version:
        raise NotAllowedError(
            _("This interview was saved in the meantime. Open it in another tab, and copy your changes there.")
        )
    if interview.consent_at and not has_consent:
        withdraw_consent(interview=interview, user=user)
    if interview.may_quote and not fields.get("may_quote", True):
        columns.overwrite(interview, may_quote=False)
    for name, value in fields.items():
        setattr(interview, name, value)
    interview.consent_at = (interview.consent_at or clock.acted_at()) if has_consent else None
    if interview.has_nothing_to_code:
        read = set(interview.answers.values_list("text", flat=True))
        interview.has_nothing_to_code = read.issuperset(filter(None, answers.values()))
    interview.version += 1
    interview.save()
    for question, text in answers.items():
        _save_answer(interview, question, text)
    return interview


@transaction.atomic
def withdraw_consent(*, interview: Interview, user: User) -> None:
    """This and deletion are the only changes that reach a published synthesis."""
    accounts_rules.check_coordinate(user, interview.site.survey.territory_id)
    row = Interview.objects.filter(pk=interview.pk)
    columns.overwrite(row, consent_at=None, consent_proof="", may_quote=False)
    row.update(version=F("version") + 1)


@transaction.atomic
def delete_interview(*, interview: Interview, user: User) -> None:
    accounts_rules.check_coordinate(user, interview.site.survey.territory_id)
    columns.delete(interview)


@transaction.atomic
def code_passages(
    *,
    survey: Survey,
    user: User,
    codings: Sequence[tuple[InterviewAnswer, str, str]],
    positions: Mapping[InterviewAnswer, int | None] | None = None,
) -> None:
    """Save each (answer, code, passage). An empty passage codes the whole answer.

    `positions` says where in its answer a passage was selected.
    """
    _lock_draft(survey, user)
    for answer, code, passage in codings:
        span = passages.find_span(answer.text, passage, (positions or {}).get(answer))
        if passage and span is None:
            raise NotAllowedError(
                _("“%(passage)s” is not in this answer: copy it exactly.") % {"passage": truncate(passage)}
            )
        label = _match_code(queries.list_codes(survey), code)
        if span not in map(queries.locate_passage, answer.passages.filter(code=label)):
            words = passages.extract(answer.text, [span]) if span else ""
            answer.passages.create(code=label, text=words, start=span[0] if span else None)
        Interview.objects.filter(pk=answer.interview_id).update(has_nothing_to_code=False)


@transaction.atomic
def mark_nothing_to_code(*, interview: Interview, user: User) -> None:
    _lock_draft(interview.site.survey, user)
    if Passage.objects.filter(answer__interview=interview).exists():
        raise NotAllowedError(_("This interview has codes: remove them first."))
    Interview.objects.filter(pk=interview.pk).update(has_nothing_to_code=True)


@transaction.atomic
def update_passage(*, passage: Passage, user: User, code: str, quote: str = "", renames_all: bool = False) -> None:
    """Renaming all of a code's passages to an existing code merges the two."""
    survey = _lock_draft(passage.answer.question.survey, user)
    if quote:
        _check_quote(passage.answer.interview, quote)
    codes = [each for each in queries.list_codes(survey) if not renames_all or each != passage.code]
    code = _match_code(codes, code)
    if renames_all:
        queries.select_passages(survey).filter(code=passage.code).update(code=code)
    Passage.objects.filter(pk=passage.pk).update(code=code, quote=quote)


@transaction.atomic
def delete_passage(*, passage: Passage, user: User) -> None:
    _lock_draft(passage.answer.question.survey, user)
    passage.delete()


@transaction.atomic
def save_synthesis(*, survey: Survey, user: User, synthesis: str, is_public: bool) -> None:
    locked = _lock_draft(survey, user)
    if is_public and (not synthesis or not queries.compare_sites(locked, is_public=True).themes):
        message = _("Publishing takes a synthesis, a code, and at least %(count)d interviews with consent.")
        raise NotAllowedError(message % {"count": MIN_CELL_SIZE})
    locked.synthesis = synthesis
    locked.published_at = clock.now() if is_public else None
    locked.save()
    territories_actions.bump_revision(territory_id=survey.territory_id)


@transaction.atomic
def unpublish(*, survey: Survey, user: User) -> None:
    accounts_rules.check_coordinate(user, survey.territory_id)
    Survey.objects.filter(pk=survey.pk).update(published_at=None, counts_uncoded=True)
    territories_actions.bump_revision(territory_id=survey.territory_id)


@transaction.atomic
def purge_notes() -> int:
    """Erase old interviews, keeping only what a synthesis shows: codes and anonymous quotes."""
    old = Interview.objects.filter(created_at__lt=clock.now() - RETENTION)
    count = old.filter(consent_at=None).delete()[0]
    count += Passage.objects.filter(answer__interview__in=old).exclude(text="").update(text="")
    count += InterviewAnswer.objects.filter(interview__in=old).exclude(text="").update(text="")
    blank = {"name": "", "role": "", "consent_proof": ""}
    return count + old.exclude(**blank).update(**blank)


def _lock_draft(survey: Survey, user: User) -> Survey:
    accounts_rules.check_coordinate(user, survey.territory_id)
    locked = Survey.objects.select_for_update().get(pk=survey.pk)
    if locked.published_at:
        raise NotAllowedError(_("The synthesis is published. Unpublish it to change the survey."))
    return locked


def _check_size(count: int) -> None:
    if count > MAX_LINES:
        raise NotAllowedError(_("A survey has at most %(most)d sites and %(most)d questions.") % {"most": MAX_LINES})


def _reword(row: SurveySite | SurveyQuestion, text: str) -> None:
    if text == row.text:
        return
    error = NotAllowedError(_("Interviews already use “%(text)s”: keep it as it is.") % {"text": row.text})
    if isinstance(row, SurveyQuestion) and row.answers.exists():
        raise error
    if text:
        row.text = text
        row.save()
    elif isinstance(row, SurveySite) and row.interviews.exists():
        raise error
    else:
        row.delete()


def _save_answer(interview: Interview, question: SurveyQuestion, text: str) -> None:
    answer = interview.answers.filter(question=question).first()
    if answer is None:
        if text:
            interview.answers.create(question=question, text=text)
        return
    if answer.text == text:
        return
    for passage in answer.passages.all():
        _move_passage(passage, text)
    answer.text = text
    if text:
        answer.save()
    else:
        answer.delete()


def _move_passage(passage: Passage, notes: str) -> None:
    if notes and not passage.text:
        return  # the whole answer is coded
    former = queries.locate_passage(passage)
    span = passages.follow_span(passage.answer.text, notes, former) if former else None
    if span is None:
        message = _("“%(passage)s” is coded: keep these words, or remove their code first.")
        raise NotAllowedError(message % {"passage": truncate(passage.excerpt)})
    Passage.objects.filter(pk=passage.pk).update(start=span[0], text=passages.extract(notes, [span]))


def _match_code(codes: Sequence[str], label: str) -> str:
    if not label:
        raise NotAllowedError(_("Enter a name for the code."))
    return next((code for code in codes if core_text.fold(code) == core_text.fold(label)), label)


def _check_quote(interview: Interview, quote: str) -> None:
    if not interview.may_quote:
        raise NotAllowedError(_("The author of this text has not allowed it to be published."))
    name = {word for word in core_text.tokenize(interview.name) if len(word) > 2}
    named = [word for word in quote.split() if not word.islower() and name.intersection(core_text.tokenize(word))]
    if found := detector.list_texts(quote) or named:
        message = _("Remove “%(text)s” from the quote: it could identify somebody.")
        raise NotAllowedError(message % {"text": found[0]})
