"""Add projects with their place and picture, and count paper ballots from a spreadsheet."""

import hashlib
import secrets
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.imports import actions as imports_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import rules
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import paper
from boucle.together.consultations.ballots.receipts import compute_receipt
from boucle.together.consultations.budget import spreadsheets
from boucle.together.consultations.budget.ballot_files import PaperBallot
from boucle.together.consultations.budget.spreadsheets import Project
from boucle.together.consultations.engine import paper_totals
from boucle.together.consultations.enums import Access, BallotType, ItemType
from boucle.together.consultations.models import (
    Answer,
    Ballot,
    Consultation,
    Item,
    ItemImage,
    PaperImport,
    Participant,
    Round,
)
from boucle.together.consultations.setup import actions as setup_actions


def build_location_settings(territory: Territory, address: str, position: str = "") -> dict[str, Any]:
    """Return a project's address and coordinates, for `Item.settings`. `position` takes precedence over `address`."""
    point = reader.find_point(position or address, inside=territory) if position or address else None
    return {name: value for name, value in (("address", address), ("point", point and list(point))) if value}


def save_image(*, item: Item, content: bytes) -> None:
    ItemImage.objects.update_or_create(item=item, defaults={"content": content})


@dataclass(frozen=True)
class ImportedProject:
    project: Project
    item: Item | None  # None if the row is rejected and matches no project
    before: Mapping[str, Any] | None = None  # the values of the project that the row updated


@transaction.atomic
def import_projects(
    *,
    consultation: Consultation,
    user: User,
    projects: Sequence[Project],
    images: Mapping[str, bytes],
    is_dry_run: bool = False,
) -> list[ImportedProject]:
    """Add the projects, and update those with the same title. With `is_dry_run`, save nothing.

    `images` is keyed by `Project.image_name`. An empty cell keeps the stored value. Raise NotAllowedError if a title is
    listed twice, or belongs to a project that is already being voted on.
    """
    locked = setup_actions.lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_not_closed(locked)
    existing = {text.fold(item.text): item for item in locked.items.all()}
    rows = []
    counts = Counter(text.fold(project.title) for project in projects if not project.rejection)
    for project in projects:
        key = text.fold(project.title)
        if project.rejection:
            rows.append(ImportedProject(project, None if counts[key] else existing.get(key)))
        elif counts[key] > 1:
            raise NotAllowedError(
                _("Two projects are called “%(title)s”: rename one.") % {"title": text.truncate(project.title)}
            )
        else:
            rows.append(_save_project(locked, user, project, existing.get(key), images.get(project.image_name)))
    imports_actions.confirm(Item, [row.item.pk for row in rows if row.item and row.before is not None])
    transaction.set_rollback(is_dry_run)
    return rows


@transaction.atomic
def delete_projects(*, consultation: Consultation, user: User, ids: Sequence[int]) -> None:
    """Delete all these projects, or none if one has been put to the vote."""
    for item in setup_actions.lock_consultation(consultation).items.filter(pk__in=ids):
        setup_actions.delete_item(item=item, user=user)


def _save_project(
    consultation: Consultation, user: User, project: Project, item: Item | None, image: bytes | None
) -> ImportedProject:
    place = build_location_settings(consultation.contribution.territory, project.address, project.position)
    fields: dict[str, Any] = {"detail": project.detail, "cost": project.cost, "settings": place}
    before = {name: getattr(item, name) for name in fields} if item else None
    if item:
        filled = {name: value for name, value in fields.items() if value or value == 0}
        item = setup_actions.update_item(item=item, user=user, **filled)
    else:
        item = setup_actions.create_item(consultation, ItemType.OPTION, project.title, **fields)
    if image is not None:
        save_image(item=item, content=image)
    return ImportedProject(project, item, before)


def split_totals(consultation: Consultation, totals: Mapping[Item, int], count: int) -> list[PaperBallot]:
    """Generate `count` valid ballots whose votes add up to `totals`, for a paper vote known only by its totals.

    Raise NotAllowedError if that is impossible, or if the rule needs the real ballots (equal shares, rankings).
    """
    rule = consultation.rule
    if rule.get("allocation") == "equal-shares" or rule.get("ballot") == BallotType.RANKING:
        raise NotAllowedError(_("This rule depends on each ballot, so totals are not enough: import a row per ballot."))
    items = {item.number: item for item in totals}
    weights = {
        number: item.cost or 0 if rule.get("ballot") == BallotType.KNAPSACK else 1 for number, item in items.items()
    }
    split = paper_totals.split_totals({item.number: votes for item, votes in totals.items()}, count, weights)
    ballots = [PaperBallot(0, "", {items[number]: votes for number, votes in each.items()}) for each in split]
    if any(_find_error(consultation, ballot) for ballot in ballots):
        message = _("These totals do not fit %(count)d valid ballots. Check them, or import a row per ballot.")
        raise NotAllowedError(message % {"count": count})
    return ballots


def _find_error(consultation: Consultation, ballot: PaperBallot) -> str:
    if not ballot.votes:
        return _("This row has no vote. Remove it if the ballot is blank.")
    message = _("This ballot breaks the voting rule (%(votes)s). Correct the row, or remove it if the ballot is void.")
    error = message % {"votes": ", ".join(f"{item.text[:40]} : {votes}" for item, votes in ballot.votes.items())}
    if consultation.rule.get("ballot") in (BallotType.APPROVAL, BallotType.KNAPSACK) and max(ballot.votes.values()) > 1:
        return error
    try:
        validators.check_option_totals(consultation, [Answer(item=item, value=n) for item, n in ballot.votes.items()])
    except NotAllowedError:  # its message is addressed to a voter
        return error
    return ""


def _compute_digest(ballots: Sequence[PaperBallot]) -> str:
    content = sorted((each.code, sorted((item.number, n) for item, n in each.votes.items())) for each in ballots)
    return hashlib.sha256(repr(content).encode()).hexdigest()


@transaction.atomic
def import_ballots(
    *,
    round_: Round,
    user: User,
    ballots: Sequence[PaperBallot],
    name: str = "",
    replaces: int | None = None,
    is_totals: bool = False,
    is_repeat: bool = False,
    is_dry_run: bool = False,
) -> PaperImport | None:
    """Save all the ballots or none. A repeat of an earlier import is refused, unless `is_repeat` is true.

    `replaces` is the id of an earlier import, which is withdrawn in the same transaction.
    """
    rules.check_facilitate(consultation := setup_actions.lock_consultation(round_.consultation), user)
    validators.require_open_round(Round.objects.get(pk=round_.pk))
    if consultation.access == Access.PANEL and not all(ballot.code for ballot in ballots):
        raise NotAllowedError(_("Only invited people vote here: import a row per ballot, with a column “Code”."))
    if replaces is not None:
        withdraw_import(round_=round_, user=user, import_id=replaces)
    digest = _compute_digest(ballots)
    if not is_repeat and round_.paper_imports.filter(digest=digest).exists():
        raise NotAllowedError(_("These ballots are already counted."))
    errors = {
        ballot.line: _find_error(consultation, ballot) or _record_if_has_code(round_, user, ballot)
        for ballot in ballots
    }
    spreadsheets.raise_errors([spreadsheets.format_error(line, error) for line, error in errors.items() if error])
    if is_dry_run:
        transaction.set_rollback(True)
        return None
    ids = _create_walk_in_ballots(round_, user, [ballot for ballot in ballots if not ballot.code])
    record = PaperImport(round=round_, digest=digest, ballots=len(ballots), is_totals=is_totals, name=name)
    record.imported_at, record.ballot_numbers = clock.now(), sorted({ballot.number for ballot in ballots} - {""})
    # A code belongs to a person, so tying its ballot to a named and dated file could reveal their vote.
    record.participant_ids = ids if len(ids) == len(ballots) else []
    record.save()
    territories_actions.bump_revision(territory_id=consultation.contribution.territory_id)
    return record


@transaction.atomic
def withdraw_import(*, round_: Round, user: User, import_id: int) -> None:
    """Delete an import and its ballots. Raise NotAllowedError if the round is closed or the ballots are not known."""
    consultation = setup_actions.lock_consultation(round_.consultation)
    rules.check_facilitate(consultation, user)
    validators.require_open_round(Round.objects.select_for_update(no_key=True).get(pk=round_.pk))
    record = round_.paper_imports.filter(pk=import_id).first()
    if record is None or not record.participant_ids:
        raise NotAllowedError(_("This import cannot be withdrawn."))
    Participant.objects.filter(consultation=consultation, pk__in=record.participant_ids).delete()
    record.delete()
    territories_actions.bump_revision(territory_id=consultation.contribution.territory_id)


def _record_if_has_code(round_: Round, user: User, ballot: PaperBallot) -> str:
    """Record the ballot if it has an access code. Return the error message, or "" if there is none."""
    try:
        if ballot.code:
            paper.record_paper_ballot(round=round_, user=user, answers=ballot.votes, code=ballot.code)
    except NotAllowedError as error:
        return str(error)
    return ""


def _create_walk_in_ballots(round_: Round, user: User, ballots: Sequence[PaperBallot]) -> list[str]:
    participants = []
    rows = []
    answers = []
    for ballot in ballots:
        code_hash = codes.hash_for_participant(codes.generate_code())
        salt = secrets.token_hex(16)
        participant = Participant(consultation=round_.consultation, code_hash=code_hash, is_paper=True, entered_by=user)
        receipt = compute_receipt(salt, {item.number: votes for item, votes in ballot.votes.items()})
        row = Ballot(participant=participant, round=round_, is_sent=True, salt=salt, receipt=receipt)
        participants.append(participant)
        rows.append(row)
        answers += [Answer(sheet=row, item=item, value=votes) for item, votes in ballot.votes.items()]
    Participant.objects.bulk_create(participants)
    Ballot.objects.bulk_create(rows)
    Answer.objects.bulk_create(answers, batch_size=2000)
    return sorted(str(participant.pk) for participant in participants)
