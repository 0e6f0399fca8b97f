"""Apply the standby laptop's changes to the site's tables, as a three-way merge.

The three versions of a row are the original (before the laptop took over), the laptop's and the site's.
"""

import math
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from django.db import IntegrityError, InternalError, ProgrammingError, models, transaction

from boucle.during.cases.models import Case
from boucle.during.crisis.models import LogEntry, Shelter, SituationReport
from boucle.during.crisis.reports.sections import CITATION
from boucle.during.crisis.shelters.queries import find_duplicate_shelter
from boucle.foundation.accounts.models import User
from boucle.foundation.core import stored_labels
from boucle.foundation.lifecycle import engine as lifecycle_engine
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution, Revision, Transition
from boucle.foundation.situations.models import Situation
from boucle.standby.journals import addresses, changes, masks, policies
from boucle.standby.journals.changes import Change, Key, Row

# Errors raised by a constraint or an append-only trigger. PostgreSQL does not use IntegrityError for triggers.
CONSTRAINT_ERRORS = (IntegrityError, InternalError, ProgrammingError)


class NotAppliedError(Exception):
    """A change cannot be applied now. It may succeed after other changes."""


class Merge:
    """Applies one journal (a list of the laptop's changed rows) and records what happened. Use it in a transaction.

    `mapping` translates the laptop's row ids and sequence numbers to the site's, where they differ. An id maps to None
    if its row was not written. Pass the mapping on to the Merge of the laptop's next journal.
    """

    def __init__(self, mapping: dict[str, Any], *, chosen: Key | None = None, is_on_laptop: bool = False) -> None:
        self.is_on_laptop = is_on_laptop  # the laptop puts its latest changes back on top of the site's rows
        self.mapping = dict(mapping)
        self.chosen = chosen  # a row for which a coordinator chose the laptop's version
        self.applied: list[Change] = []
        self.duplicate_shelters: list[tuple[Shelter, Shelter]] = []  # (site's shelter, laptop's unsaved duplicate)
        self.contested: dict[Key, Row] = {}  # the earlier state of the rows that both sides changed
        self.renumbered: dict[int, list[tuple[int, int]]] = defaultdict(list)  # by room: laptop's and site's numbers
        self.waiting: set[Key] = set()  # new rows that are not written yet
        self.present: set[Key] = set()  # a cache of the rows known to exist on the site
        self.published: set[Key] = set()  # drafts changed on the laptop but already published on the site
        self.renumbered_reports: list[tuple[int, int, int]] = []  # room, laptop's number, site's number

    def apply_all(self, journal: Iterable[Change]) -> list[Change]:
        """Apply the changes and return those that failed.

        Failures are retried, since a later change may unblock them.
        """
        journal = self._protect_publications(list(journal))
        pending = _sort_for_writing(journal)
        self.waiting = {change.key for change in pending if change.old is None}
        pending = self._apply_possible(pending, accepts_duplicates=False)
        pending = self._apply_possible(pending, accepts_duplicates=True)
        pending = self._apply_possible(_unlink_lookalikes(pending), accepts_duplicates=True)
        for change in pending:
            if change.old is None and change.model._meta.auto_field:
                self.mapping[_format_key(change.key)] = None
            elif change.key in self.contested and change.new:
                self._combine_despite_conflict(change)
        return pending

    def _apply_possible(self, pending: list[Change], *, accepts_duplicates: bool) -> list[Change]:
        count = len(pending) + 1
        while len(pending) < count:
            count = len(pending)
            pending = [each for each in pending if not self._try_apply(each, accepts_duplicates)]
        return pending

    def map_former_ids(self, journal: Iterable[Change]) -> dict[str, dict[Any, Any]]:
        """Return, by model and by their id on the site, the id that these written rows had on the laptop."""
        former_ids: dict[str, dict[Any, Any]] = defaultdict(dict)
        for change in journal:
            if change.new and (pk := self.mapping.get(_format_key(change.key), change.pk)) is not None:
                former_ids[change.key[0]][pk] = change.pk
        return former_ids

    def _protect_publications(self, journal: list[Change]) -> list[Change]:
        """Return the journal without the changes that would damage a draft that the site has since published.

        Two kinds are dropped: deleting the draft, and changing its many-to-many links, such as an alert's communes.
        """
        self.published = {change.key for change in journal if changes.is_draft_published_on_site(change)}
        return [
            change
            for change in journal
            if not (change.key in self.published and change.new is None)
            and not (change.model._meta.auto_created and self.published & {key for _, key in change.list_references()})
        ]

    def _try_apply(self, change: Change, accepts_duplicates: bool) -> bool:
        try:
            translated = self.translate(change)
        except NotAppliedError:
            return False
        try:
            with transaction.atomic():
                self._write(translated)
        except (NotAppliedError, *CONSTRAINT_ERRORS):
            if not (accepts_duplicates and change.old is None and self._map_duplicate(translated)):
                return False
        self.waiting.discard(change.key)
        return True

    def translate(self, change: Change) -> Change:
        """Return the change with the site's ids and numbers. Raise NotAppliedError if a row it needs is missing."""
        old, new = (row and self._translate_row(change.model, row) for row in (change.old, change.new))
        if old and self.mapping.get(_format_key(change.key), 0) is None:
            raise NotAppliedError  # the row was never created here, so its id may belong to another row
        for field, key in Change(change.model, None, new).list_references():
            if new and not (old and old[field.attname] == key[1]) and not self._exists(field.related_model, key):
                is_optional = field.remote_field.on_delete is models.SET_NULL or field.related_model is User
                if key in self.waiting or not (field.null and is_optional):
                    raise NotAppliedError
                new[field.attname] = None
        return Change(change.model, old, new)

    def _translate_row(self, model: Any, row: Row) -> Row:
        change = Change(model, None, dict(row))
        for field, key in [(model._meta.pk, change.key), *change.list_references()]:
            change.row[field.attname] = self.mapping.get(_format_key(key)) or key[1]
        if model is Contribution:
            change.row["number"] = self._get_number(Revision, row["id"], row["number"])
        if model is SituationReport:
            change.row["sentences"] = {
                name: {**section, "text": self._renumber_citations(row["room_id"], section.get("text", ""))}
                for name, section in row["sentences"].items()
            }
        if parent := change.policy.numbered_within:
            change.row["number"] = self._get_number(model, row[f"{parent}_id"], row["number"])
        return change.row

    def _get_number(self, model: Any, parent: int, number: int | None) -> Any:
        return self.mapping.get(f"{stored_labels.get_label(model)}:{parent}#{number}", number)

    def _renumber_citations(self, room: int, text: str) -> str:
        return CITATION.sub(
            lambda match: match[0].replace(
                match["number"], str(self._get_number(LogEntry, room, int(match["number"])))
            ),
            text,
        )

    def _exists(self, model: Any, key: Key) -> bool:
        if key in self.waiting or self.mapping.get(_format_key(key), 0) is None:
            return False
        if key not in self.present and model._base_manager.filter(pk=key[1]).exists():
            self.present.add(key)
        return key in self.present

    def _write(self, change: Change) -> None:
        current = changes.load_row(change.model, change.pk, lock=True)
        if current is None and change.old is None:
            self._insert(change)
        elif current is None:
            if change.new and not (change.policy.is_deletion_final or change.policy.is_bookkeeping):
                raise NotAppliedError
        elif change.old is None and change.model._meta.auto_field:
            self._insert(change, is_id_taken=True)
        elif change.new is None:
            self._delete(change, current)
        else:
            self._update(change, current)

    def _get_forced(self, change: Change) -> Row:
        return {} if self.is_on_laptop else dict(change.policy.forced)

    def _insert(self, change: Change, *, is_id_taken: bool = False) -> None:
        instance = change.model(**{**change.row, **self._get_forced(change)})
        if change.model is Situation and changes.find_duplicate(change):
            instance.slug = f"{instance.slug[:40]}-{instance.pk}"  # both sides started a crisis of that name
        if isinstance(instance, Shelter) and self._map_duplicate_shelter(instance):
            return
        last = None
        if change.policy.numbered_within and instance.number is not None:
            instance.number = _get_next_number(last := _lock_last_of_series(change))
        if change.model is Transition:
            instance.previous_hash = last.hash if last else ""
            entry = lifecycle_queries.build_chain_entry(instance, str(instance.contribution.uid))
            instance.hash = lifecycle_engine.compute_hash(entry, instance.previous_hash)
        if is_id_taken:
            instance.pk = None
        change.model._base_manager.bulk_create([instance])
        if is_id_taken:
            self.mapping[_format_key(change.key)] = instance.pk
            change = Change(change.model, None, {**change.row, change.model._meta.pk.attname: instance.pk})
        self.present.add(change.key)
        self._record_applied(change, getattr(instance, "number", None))

    def _map_duplicate_shelter(self, shelter: Shelter) -> bool:
        """If the site also opened this shelter, map the laptop's shelter id to the site's and return True."""
        site_shelter = find_duplicate_shelter(shelter) if shelter.closed_at is None else None
        if site_shelter is None or any(
            change.key == ("watch.Shelter", site_shelter.pk) and not change.old for change in self.applied
        ):
            return False
        self.mapping[_format_key(("watch.Shelter", shelter.pk))] = site_shelter.pk
        self.duplicate_shelters.append((site_shelter, shelter))
        return True

    def _record_applied(self, change: Change, number: int | None) -> None:
        self.applied.append(change)
        if (parent := change.policy.numbered_within) and number != change.row["number"]:
            parent_id = change.row[f"{parent}_id"]
            self.mapping[f"{change.key[0]}:{parent_id}#{change.row['number']}"] = number
            if change.model is SituationReport and number and not (change.old and change.old["number"]):
                self.renumbered_reports.append((parent_id, change.row["number"], number))
        if change.model is LogEntry and number and change.old is None:
            self.renumbered[change.row["room_id"]].append((change.row["number"], number))

    def _update(self, change: Change, current: Row) -> None:
        change, current = _keep_both_masks(change, current)
        policy = change.policy
        old = change.old or {}
        new = change.row
        laptop_columns = _list_changed(old, new, new)
        site_columns = _list_changed(old, current, new)
        site_columns -= {name for name, value in self._get_forced(change).items() if current[name] == value}
        site_columns -= {"room_id", "situation_id"} - laptop_columns  # the row follows a merge of crises
        laptop_columns, site_columns = addresses.settle(change, current, laptop_columns, site_columns)
        if site_columns:
            self.contested[change.key] = old
        if site_columns and policy.is_bookkeeping:
            return
        if change.key in self.published:
            raise NotAppliedError
        values = {name: new[name] for name in laptop_columns if current[name] != new[name]}
        site_edits = {name for name in site_columns if current[name] != new[name]}
        if change.key == self.chosen or (
            site_edits and policy.is_more_serious and policy.is_more_serious(current, new)
        ):
            values |= {name: new[name] for name in site_edits} | _combine(change, current)
        elif site_edits - set(policy.combined) and set(values) - set(policy.combined):
            raise NotAppliedError
        else:
            values |= {name: policy.combined[name](current[name], new[name]) for name in site_edits & set(values)}
        if policy.numbered_within and "number" in values:  # a draft that the laptop has signed
            values["number"] = _get_next_number(_lock_last_of_series(change))
        if values:
            change.model._base_manager.filter(pk=change.pk).update(**{**values, **self._get_forced(change)})
        self._record_applied(change, values.get("number", current.get("number")))

    def _combine_despite_conflict(self, change: Change) -> None:
        """Save the columns of a conflicting row that can be merged automatically, without waiting for staff.

        For example, an urgency that was raised on the laptop takes effect at once.
        """
        current = changes.load_row(change.model, change.pk)
        with suppress(*CONSTRAINT_ERRORS), transaction.atomic():
            if current and (values := _combine(change, current)):
                change.model._base_manager.filter(pk=change.pk).update(**values)
                self.applied.append(change)

    def _delete(self, change: Change, current: Row) -> None:
        is_edited = _list_changed(change.row, current, change.row) - set(change.policy.combined)
        is_edited -= addresses.list_recomputed(change, current)
        is_final = change.policy.is_deletion_final or change.policy.is_bookkeeping or change.key == self.chosen
        if is_edited and not is_final:
            raise NotAppliedError
        change.model._base_manager.filter(pk=change.pk).delete()
        self.present.clear()  # the deletion may cascade
        self.applied.append(change)

    def _map_duplicate(self, change: Change) -> bool:
        """Map the laptop's new row to its duplicate on the site, if the table's policy allows it. Return True if so."""
        is_same = change.policy.is_duplicate_same or change.policy.is_bookkeeping
        duplicate = changes.find_duplicate(change) if is_same else None
        if duplicate is not None:
            self.mapping[_format_key(change.key)] = duplicate.pk
        return duplicate is not None


def _sort_for_writing(journal: list[Change]) -> list[Change]:
    """Deletions come last, and reports follow the log, whose new numbers they cite. A series keeps its order."""
    ranks = {model: rank for rank, model in enumerate(dict.fromkeys(change.model for change in journal))}

    def get_position(change: Change) -> tuple[bool, bool, int, float]:
        number = (change.row["number"] or math.inf) if change.policy.numbered_within else 0
        return change.new is None, change.model is SituationReport, ranks[change.model], number

    return sorted(journal, key=get_position)


def _keep_both_masks(change: Change, current: Row) -> tuple[Change, Row]:
    """Mask on the site what either side masked, and return the change and the row as if they had always agreed."""
    old = change.old or {}
    texts = masks.combine(old, current, change.row)
    if unsaved := {name: text for name, text in texts.items() if text != current[name]}:
        change.model._base_manager.filter(pk=change.pk).update(**unsaved)
    return Change(change.model, old | texts, change.row | texts), current | texts


def _format_key(key: Key) -> str:
    return f"{key[0]}:{key[1]}"


def _list_changed(old: Row, new: Row, names: Iterable[str]) -> set[str]:
    return {name for name in names if name not in old or old[name] != new[name]}


def _combine(change: Change, current: Row) -> Row:
    """Return merged values for the columns that the laptop changed and that have a merge function (`Policy.combined`).

    `current` is the site's row. Columns whose function is `keep_site` are left out.
    """
    return {
        name: combine(current[name], change.row[name])
        for name, combine in change.policy.combined.items()
        if combine is not policies.keep_site and _list_changed(change.old or {}, change.row, [name])
    }


def _lock_last_of_series(change: Change) -> Any:
    """Return the highest-numbered row of the change's numbered series, such as the last line of its room's log.

    The series' parent row is locked first, so that nobody else takes the next number.
    """
    parent = change.policy.numbered_within
    parent_id = change.row[f"{parent}_id"]
    changes.load_row(change.model._meta.get_field(parent).related_model, parent_id, lock=True)
    return change.model._base_manager.filter(**{parent: parent_id}, number__isnull=False).order_by("-number").first()


def _get_next_number(last: Any) -> int:
    return last.number + 1 if last else 1


def _unlink_lookalikes(pending: list[Change]) -> list[Change]:
    """Let new cases that wait for each other be written: each keeps a link only to one that was made before it.

    A suggestion that two households are the same must not keep both in a conflict, out of the room's sight.
    """
    new_ids = {each.pk for each in pending if each.model is Case and each.old is None}

    def waits_for_later(change: Change) -> bool:
        other_id = change.row["similar_to_id"] if change.model is Case and change.old is None else None
        return other_id in new_ids and other_id > change.pk

    return [
        Change(Case, None, each.row | {"similar_to_id": None}) if waits_for_later(each) else each for each in pending
    ]
