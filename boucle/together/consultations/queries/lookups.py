"""Look up consultations, rounds, and the holders of access codes."""

from django.db.models import QuerySet

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.enums import Access, ConsentStep, Method, Stage
from boucle.together.consultations.models import (
    Ballot,
    Consultation,
    Item,
    Panellist,
    PanelPass,
    Participant,
    ParticipantPass,
    Round,
    RoundItem,
)

MIN_PANEL_SIZE = 2  # the answers of a panel of one could not stay anonymous
# The steps of a consent process at which each person is counted only once.
COUNTED_STEPS = (ConsentStep.OBJECT, ConsentStep.DECIDE)


def select_consultations() -> QuerySet[Consultation]:
    return Consultation.objects.select_related(
        "contribution__territory", "contribution__situation", "contribution__theme"
    )


def find_consultation(reference: str) -> Consultation | None:
    return select_consultations().filter(contribution__reference=reference).first()


def list_public(territory: Territory) -> QuerySet[Consultation]:
    return (
        select_consultations()
        .filter(contribution__state=State.PUBLISHED, contribution__territory__outward__outside=territory)
        .exclude(stage=Stage.DRAFT)
        .order_by("closed_at", "-opened_at", "-pk")
    )


def list_drafts(territory: Territory) -> QuerySet[Consultation]:
    return select_consultations().filter(stage=Stage.DRAFT, contribution__territory=territory).order_by("-pk")


def find_open_round(consultation: Consultation) -> Round | None:
    return consultation.rounds.filter(opened_at__isnull=False, closed_at__isnull=True).first()


def find_last_round(consultation: Consultation) -> Round | None:
    return consultation.rounds.filter(opened_at__isnull=False).order_by("-number").first()


def find_round_for_results(consultation: Consultation) -> Round | None:
    """Return the round whose results are shown.

    This is the last round with a submitted ballot or, if there is none, the last round opened.
    """
    opened = consultation.rounds.filter(opened_at__isnull=False).order_by("-number")
    return opened.filter(sheets__is_sent=True).first() or opened.first()


def list_round_items(round_: Round) -> list[Item]:
    asked_items = RoundItem.objects.filter(round=round_, item__is_withdrawn=False).select_related("item")
    return [asked_item.item for asked_item in asked_items.order_by("position", "id")]


def find_panellist_by_code(code: str) -> Panellist | None:
    if not codes.normalize_code(code):
        return None
    panellists = Panellist.objects.select_related("consultation__contribution__territory", "group")
    code_hash = codes.hash_for_panellist(code)
    first = Panellist.objects.filter(code_hash=code_hash).order_by().values("pk")
    later = PanelPass.objects.filter(code_hash=code_hash).order_by().values("panellist")
    return panellists.filter(pk__in=first.union(later)).first()


def find_participant_by_code(code: str) -> Participant | None:
    if not codes.normalize_code(code):
        return None
    participants = Participant.objects.select_related("consultation__contribution__territory", "group")
    code_hash = codes.hash_for_participant(code)
    first = Participant.objects.filter(code_hash=code_hash).order_by().values("pk")
    later = ParticipantPass.objects.filter(code_hash=code_hash).order_by().values("participant")
    return participants.filter(pk__in=first.union(later)).first()


def find_ballot(participant: Participant, round_: Round) -> Ballot | None:

    return Ballot.objects.filter(participant=participant, round=round_).prefetch_related("answers").first()


def has_answered_open_round(panellist: Panellist) -> bool:
    """Return whether a panellist has answered the open round with any of their access codes.

    On an opinion map, opening the link counts as answering. In a consent process, the result is always False outside
    the objections step and the final vote.
    """
    consultation = panellist.consultation
    if consultation.method == Method.OPINIONS:
        return panellist.has_said
    if consultation.method == Method.CONSENT and consultation.step not in COUNTED_STEPS:
        return False
    return panellist.attendances.filter(round__closed_at=None).exists()


def select_nonrespondents(round_: Round) -> QuerySet[Panellist]:
    panel = Panellist.objects.filter(consultation=round_.consultation_id, invited_on__isnull=False, left_on=None)
    panellists = panel.exclude(attendances__round=round_).order_by("id")
    return panellists.select_related("contact", "consultation__contribution__territory")


def needs_panellists(consultation: Consultation) -> bool:
    """Return whether an invitation-only consultation has too few active panellists to open a round."""
    return consultation.access == Access.PANEL and consultation.panel.filter(left_on=None).count() < MIN_PANEL_SIZE
