"""Submit statements, turn published ones into items, record votes and name groups."""

import uuid

from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import queries, rules
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.engine import group_matching
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, GroupName, Item, Participant, RoundItem, Statement, Vote
from boucle.together.consultations.models.group_names import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH
from boucle.together.consultations.setup.actions import create_item, lock_consultation

MAX_STATEMENT_LENGTH = 120
LENGTH_ERROR = gettext_lazy("Express one idea in one sentence of up to 120 characters.")
ITEM_TYPE_BY_METHOD = {
    Method.OPINIONS: ItemType.STATEMENT,
    Method.BUDGET: ItemType.OPTION,
    Method.VOTE: ItemType.OPTION,
}


@transaction.atomic
def submit_statement(
    *, consultation: Consultation, text: str, form_key: uuid.UUID | None = None
) -> lifecycle_actions.ProposalResult:
    """Submit a statement for moderation. A form sent twice has the same `form_key`, and creates one statement.

    Raise NotAllowedError if the consultation does not accept statements, or the text is empty or too long.
    """
    rules.check_not_closed(consultation)
    if not consultation.is_open_to_statements:
        raise NotAllowedError(_("This consultation is not accepting new statements."))
    line = core_text.clean_line(text)
    if not line or len(line) > MAX_STATEMENT_LENGTH:
        raise NotAllowedError(str(LENGTH_ERROR))
    content = {"title": line, "text": "", "consultation": consultation.contribution.reference}
    return lifecycle_actions.propose(
        kind="statement",
        territory=consultation.contribution.territory,
        content=content,
        by=lifecycle_rules.ANONYMOUS,
        situation=consultation.contribution.situation,
        form_key=form_key,
    )


@transaction.atomic
def sync_statement_item(transition_id: int) -> None:
    """Create or restore a submitted statement's item if the statement is published, and otherwise withdraw it.

    This background job runs after each change of the statement's moderation state.
    """
    transition = Transition.objects.select_related("contribution").get(pk=transition_id)
    statements = Statement.objects.select_related("consultation__contribution", "contribution")
    row = statements.filter(contribution=transition.contribution_id).first()
    if row is None:
        return
    is_published = row.contribution.state == State.PUBLISHED
    has_item = Item.objects.filter(source=row.contribution).update(is_withdrawn=not is_published)
    if is_published and not has_item:
        _create_statement_item(row)


def _create_statement_item(statement: Statement) -> None:
    consultation = lock_consultation(statement.consultation)
    kind = ITEM_TYPE_BY_METHOD.get(Method(consultation.method), ItemType.OPEN)
    item = create_item(consultation, kind, statement.contribution.title, source=statement.contribution)
    round_ = queries.find_open_round(consultation)
    if round_ is not None:
        RoundItem.objects.get_or_create(round=round_, item=item, defaults={"position": item.number})


def cast_vote(*, participant: Participant, item: Item, value: object) -> Vote:
    """Append a vote, unless it repeats the participant's latest one on this statement.

    Raise NotAllowedError after the close, or if the statement is withdrawn or belongs to another consultation.
    """
    if item.consultation_id != participant.consultation_id or item.is_withdrawn:
        raise NotAllowedError(_("This statement is no longer asked."))
    rules.check_accepts_votes(participant.consultation)
    checked = validators.clean_value(item, value)
    vote_value = 0 if checked is None else checked
    last = Vote.objects.filter(participant=participant, item=item).order_by("-id").first()
    if last is not None and last.value == vote_value:
        return last
    return Vote.objects.create(
        consultation_id=participant.consultation_id, participant=participant, item=item, value=vote_value
    )


@transaction.atomic
def name_group(
    *, consultation: Consultation, user: User, name: str, sentence: str = "", leans: group_matching.Profile
) -> GroupName:
    """Name the opinion group whose voting profile is `leans`, replacing any previous name.

    Raise NotAllowedError if the name is empty or taken, or once the consultation is decided.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_can_name_groups(locked)
    name = core_text.clean_line(name)
    sentence = core_text.clean_line(sentence)
    _check_group_name(name, sentence)
    similar = [
        group_name.pk
        for group_name in locked.group_names.all()
        if group_matching.compute_similarity(group_name.leans, leans) >= group_matching.MIN_SIMILARITY
    ]
    locked.group_names.filter(pk__in=similar).delete()
    if locked.group_names.filter(name__iexact=name).exists():
        raise NotAllowedError(_("Another group has this name already."))
    created = GroupName.objects.create(
        consultation=locked, name=name, sentence=sentence, leans=dict(leans), named_at=clock.now(), named_by=user
    )
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
    return created


def _check_group_name(name: str, sentence: str) -> None:
    if not name:
        raise NotAllowedError(_("Enter the group name."))
    if len(name) > MAX_NAME_LENGTH:
        raise NotAllowedError(_("Shorten the name: %(most)s characters at most.") % {"most": MAX_NAME_LENGTH})
    if len(sentence) > MAX_SENTENCE_LENGTH:
        raise NotAllowedError(_("Shorten the sentence: %(most)s characters at most.") % {"most": MAX_SENTENCE_LENGTH})


@transaction.atomic
def delete_group_name(*, consultation: Consultation, user: User, number: int) -> None:
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_can_name_groups(locked)
    locked.group_names.filter(pk=number).delete()
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
