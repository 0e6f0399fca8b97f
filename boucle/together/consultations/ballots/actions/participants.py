"""Issue additional access codes, and create or merge their participants.

A panellist is an invited person, and a participant holds their answers. In an anonymous consultation no column links
the two, so a new code normally creates a new participant. There are two exceptions: the person also presents an earlier
code (`merge_codes`), or the consultation has a secret `link_key` (`derive_participant_id`).
"""

import secrets
from collections.abc import Iterable
from uuid import UUID

from django.db import transaction
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.models import Panellist, PanelPass, Participant, ParticipantPass

ANONYMITY_SET_SIZE = 20  # issuing one code creates this many rows: the real one and its decoys


class AlreadyAnsweredError(NotAllowedError):
    """The person has already answered the open round with another access code."""


def issue_codes(panellists: Iterable[Panellist]) -> dict[int, str]:
    """Create a new access code for each panellist, and return the codes by panellist id. Earlier codes stay valid.

    In an anonymous consultation, the other panellists also get a PanelPass row, with a code that nobody knows. These
    decoys hide who received a real code. When a single code is issued, only a sample of the panel gets decoys.
    """
    people = list(panellists)
    new_codes = {panellist.pk: codes.generate_code() for panellist in people}
    hashes = {pk: codes.hash_for_panellist(code) for pk, code in new_codes.items()}
    for consultation in {panellist.consultation for panellist in people if panellist.consultation.is_anonymous}:
        others = list(consultation.panel.exclude(pk__in=new_codes).values_list("pk", flat=True))
        if len(new_codes) == 1:
            others = secrets.SystemRandom().sample(others, min(len(others), ANONYMITY_SET_SIZE - 1))
        hashes |= {pk: codes.hash_for_panellist(codes.generate_code()) for pk in others}
    PanelPass.objects.bulk_create(PanelPass(panellist_id=pk, code_hash=hashes[pk]) for pk in sorted(hashes))
    return new_codes


def get_or_create_for_code(panellist: Panellist, code: str) -> Participant:
    """Return the participant for a panellist's new code. Raise AlreadyAnsweredError if they already answered."""
    if panellist.key is not None:
        participant = Participant.objects.get(pk=panellist.key)
        ParticipantPass.objects.get_or_create(
            code_hash=codes.hash_for_participant(code), defaults={"participant": participant}
        )
        return participant
    if derived_id := derive_participant_id(panellist):
        return _get_or_create_derived(panellist, derived_id, codes.hash_for_participant(code))
    if queries.has_answered_open_round(panellist):
        raise AlreadyAnsweredError(_("Your answer has already been counted."))
    participant, _created = Participant.objects.get_or_create(
        code_hash=codes.hash_for_participant(code),
        defaults={"consultation": panellist.consultation, "group": panellist.group},
    )
    return participant


def derive_participant_id(panellist: Panellist) -> UUID | None:
    """Compute a panellist's participant id from the consultation's secret `link_key`, or return None without a key.

    Every code emailed to the panellist then leads to the same participant. Panellists without an email address get
    None, because the facilitator prints their codes and could use one to read their earlier answers.
    """
    key = panellist.consultation.link_key
    if key is None or panellist.contact is None or not panellist.contact.email:
        return None
    digest = salted_hmac("consultations.participant", str(panellist.pk), key.hex, algorithm="sha256").digest()
    return UUID(bytes=digest[:16], version=4)


def _get_or_create_derived(panellist: Panellist, derived_id: UUID, code_hash: str) -> Participant:
    defaults = {"consultation": panellist.consultation, "group": panellist.group, "code_hash": code_hash}
    participant, _created = Participant.objects.get_or_create(pk=derived_id, defaults=defaults)
    if participant.code_hash != code_hash:
        ParticipantPass.objects.get_or_create(code_hash=code_hash, defaults={"participant": participant})
    return participant


@transaction.atomic
def merge_codes(*, code: str, former: str) -> Participant:
    """Link `code` to the participant of `former`, an earlier code of the same person, and return that participant.

    Raise NotAllowedError if the former code is someone else's or has never been used.
    """
    panellist = queries.find_panellist_by_code(code)
    earlier = queries.find_participant_by_code(former)
    if panellist is None or earlier is None or queries.find_panellist_by_code(former) != panellist:
        raise NotAllowedError(_("This code does not match any of your answers here: check what you entered."))
    participant = queries.find_participant_by_code(code)
    if participant == earlier:
        return earlier
    if participant is not None:
        _merge_participants(participant, earlier)
    ParticipantPass.objects.get_or_create(code_hash=codes.hash_for_participant(code), defaults={"participant": earlier})
    return earlier


def _merge_participants(participant: Participant, earlier: Participant) -> None:
    """Move a participant's answers to `earlier`, then delete that participant.

    If both have a ballot in the same round, a submitted ballot wins over a draft, and two drafts are combined.
    """
    if participant.votes.exists():
        raise NotAllowedError(_("You voted with both codes: each of them keeps its votes."))
    for ballot in participant.sheets.all():
        other = earlier.sheets.filter(round=ballot.round_id).first()
        if other is not None and (other.is_sent or not ballot.answers.exists()):
            continue
        if other is not None:
            if not ballot.is_sent:
                other.answers.exclude(item__in=ballot.answers.values("item")).update(sheet=ballot)
            other.delete()
        ballot.participant = earlier
        ballot.save(update_fields=["participant"])
    participant.remarks.update(participant=earlier)
    participant.objections.update(participant=earlier)
    code_hashes = [participant.code_hash, *participant.passes.values_list("code_hash", flat=True)]
    participant.delete()
    ParticipantPass.objects.bulk_create(
        ParticipantPass(participant=earlier, code_hash=code_hash) for code_hash in code_hashes
    )
