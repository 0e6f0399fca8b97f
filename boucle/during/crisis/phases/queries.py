"""Read a crisis's phase from its log."""

from datetime import datetime

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans.interview import model_text
from boucle.during.crisis.enums import CoordinationPhase
from boucle.during.crisis.models import LogEntry, Room
from boucle.foundation.core import formatting


def has_phases(room: Room) -> bool:
    return "phase_authorities" in model_text.load_country(room.situation.territory)


def select_changes(room: Room) -> QuerySet[LogEntry]:
    """Select the changes of phase that were not struck out, latest first."""
    return room.entries.exclude(phase=None).filter(strike=None).order_by("-number")


def list_next(room: Room) -> list[CoordinationPhase]:
    last = select_changes(room).first()
    current = last.phase if last else CoordinationPhase.LIFTED
    return [each for each in CoordinationPhase if each != current]


def find_authority(room: Room, phase: str) -> str:
    """Return who declares a phase. It is lifted by whoever declared it."""
    if phase == CoordinationPhase.LIFTED:
        phase = select_changes(room).values_list("phase", flat=True).first() or ""
    return str(model_text.load_country(room.situation.territory)["phase_authorities"].get(phase, ""))


def describe_phase(room: Room, at: datetime | None = None) -> str:
    """Return "" in a country without phases. `at` gives what was known then, so a signed report never changes."""
    if not has_phases(room):
        return ""
    changes = select_changes(room)
    if at is not None:
        changes = room.entries.exclude(phase=None).filter(written_at__lte=at).exclude(strike__at__lte=at)
    if (last := changes.order_by("-number").first()) is None:
        return _("No phase recorded")
    values = {"phase": last.get_phase_display(), "when": formatting.format_compact_datetime(last.happened_at)}
    return _("%(phase)s since %(when)s") % values
