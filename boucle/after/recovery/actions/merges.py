"""Count two files as one household, and undo it.

The merged file keeps its own answers, case and link. Its `undo` holds `changes`, the (former, new) value of each column
that it changed in the other file; `parts`, the files that it brought with it; and `is_linked`, if both have one case.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import erasure, files
from boucle.after.recovery.actions.files import LODGING
from boucle.after.recovery.enums import get_worst
from boucle.after.recovery.models import VictimFile
from boucle.after.recovery.queries import files as queries
from boucle.during.cases.actions import links
from boucle.during.cases.models import Case
from boucle.foundation.accounts.models import User
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.languages import site_gettext

ANSWERS = ("size", "tenure", "insurer", "owner_id")
STEP = ("next_step", "next_on")
COMBINED = (
    *LODGING,
    *ANSWERS,
    *STEP,
    "damage",
    "description",
    "needs",
    "recognition_id",
    "is_checked",
    "has_news",
    "closed_at",
)


@transaction.atomic
def merge_files(*, file: VictimFile, other: VictimFile, user: User | None = None) -> VictimFile:
    """Return the file that stands for both, with the newer answers and the worse damage."""
    if user:
        rules.check_operate(file.recovery, user)
    older, newer = sorted((files.reload(file), files.reload(other)), key=lambda each: each.pk)
    kept, part = sorted((older, newer), key=_rank)
    parts = list(part.merged.values_list("pk", flat=True))
    addressee, unaddressed = (kept, part) if kept.step_label or not part.step_label else (part, kept)
    unaddressed.sees_step = False
    unaddressed.merged.update(sees_step=False)
    part.merged.update(merged_into=kept)
    part.merged_into = kept
    part.undo = {"changes": {}, "parts": parts, "is_linked": part.household == kept.household}
    lend(kept, part, _combine(older, newer) | {name: getattr(addressee, name) for name in STEP})
    files.add_note(kept, site_gettext("File no. %(number)d is merged into this one.") % {"number": part.pk}, user)
    kept.notices.filter(is_settled=False, email=None, sms=None).delete()  # there may now be a way to reach them
    erasure.settle_doubts([kept])
    return files.reload(kept)


def list_separable(file: VictimFile) -> list[VictimFile]:
    """Return one file for each merge. Those that came with it leave with it."""
    parts = [each for each in file.members[1:] if each.undo is not None]
    carried = {pk for each in parts for pk in (each.undo or {})["parts"]}
    return [each for each in parts if each.pk not in carried]


def lend(kept: VictimFile, part: VictimFile, values: Mapping[str, Any]) -> None:
    """Change a file on the word of one that is merged into it, and remember how to undo that."""
    before = _serialize(kept)
    files.save_values(kept, values)
    if part.undo is None:
        return
    changes = part.undo["changes"]
    for name, value in _serialize(kept).items():
        if value != before[name]:
            changes[name] = [changes.get(name, [before[name]])[0], value]
    part.save(update_fields=["merged_into", "undo", "sees_step"])


@transaction.atomic
def separate_files(*, part: VictimFile, user: User) -> None:
    """Undo a merge, and the link between their cases that caused it."""
    rules.check_operate(part.recovery, user)
    kept = _undo(part, user)
    assert kept.case is not None
    assert part.case is not None
    if kept.case.root_id == part.case.root_id:
        links.separate(case=kept.household, other=part.case if part.case.merged_into_id else kept.case)
    for each in (kept, part):
        files.record_home(files.reload(each), user)


def follow_link(*, case: Case, **kwargs: Any) -> None:
    """Entries that are one household have one file."""
    kept: dict[int, VictimFile] = {}
    for file in queries.select_by_cases([case.pk]):
        first = kept.get(file.recovery_id)
        kept[file.recovery_id] = merge_files(file=first, other=file) if first else file


def follow_separation(*, case_ids: Sequence[int], **kwargs: Any) -> None:
    for part in VictimFile.objects.filter(merged_into__in=queries.select_by_cases(case_ids), undo__is_linked=True):
        if part.merged_into and part.household != part.merged_into.household:
            _undo(part, None)


def _undo(part: VictimFile, user: User | None) -> VictimFile:
    """What staff have entered since the merge stays."""
    files.lock(part.recovery)
    part.refresh_from_db()
    if part.merged_into is None or part.undo is None:
        raise NotAllowedError(_("These files are not merged."))
    kept = files.reload(part.merged_into)
    current = _serialize(kept)
    former = {name: old for name, (old, new) in part.undo["changes"].items() if current[name] == new}
    if "owner_id" in former and not User.objects.filter(pk=former["owner_id"] or 0).exists():
        former["owner_id"] = None
    if not kept.recovery.recognitions.filter(pk=former.get("recognition_id") or 0).exists():
        former.pop("recognition_id", None)
    VictimFile.objects.filter(pk=kept.pk).update(
        **former, sees_step=kept.sees_step or not former.keys().isdisjoint(STEP), version=kept.version + 1
    )
    kept.merged.filter(pk__in=part.undo["parts"]).update(merged_into=part)
    VictimFile.objects.filter(pk=part.pk).update(merged_into=None, undo=None, sees_step=True, may_be_duplicate=False)
    files.add_note(kept, site_gettext("File no. %(number)d is another household’s.") % {"number": part.pk}, user)
    return kept


def _rank(file: VictimFile) -> tuple[int, ...]:
    """A survivor comes first. Then a declaration names a household better than the night's unchecked notes."""
    is_identified = bool(file.household.name and file.household.address)
    return file.is_deceased, not is_identified, not file.is_checked, not file.is_declared, file.pk


def _combine(older: VictimFile, newer: VictimFile) -> dict[str, Any]:
    """The crisis only estimates what a declaration says."""
    first, second = (older, newer) if older.is_declared and not newer.is_declared else (newer, older)
    values = {name: getattr(first, name) or getattr(second, name) for name in ANSWERS}
    values |= {name: getattr(newer if newer.lodging or not older.lodging else older, name) for name in LODGING}
    causes = {each.recognition_id for each in (older, newer) if each.is_declared or each.recognition_id}
    damage = get_worst(older.damage, newer.damage)
    has_unchecked_words = any(each.is_declared and not each.is_checked for each in (older, newer))
    return values | {
        "damage": damage,
        "description": "\n".join(dict.fromkeys([older.description, newer.description])).strip(),
        "needs": list(dict.fromkeys([*older.needs, *newer.needs])),
        "recognition_id": causes.pop() if len(causes) == 1 else None,
        "is_checked": any(each.is_checked and each.damage == damage for each in (older, newer))
        and not has_unchecked_words,
        "has_news": older.has_news or newer.has_news,
        "closed_at": None,
    }


def _serialize(file: VictimFile) -> dict[str, Any]:
    values = {name: getattr(file, name) for name in COMBINED}
    return {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}
