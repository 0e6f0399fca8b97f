"""Create, revise or archive the fiches (published listings) that an import's rows describe."""

import hashlib
from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

import orjson
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.opendata.actions import contacts
from boucle.commons.opendata.actions.matching import FicheMatcher
from boucle.commons.opendata.engine import synonyms
from boucle.commons.opendata.engine.drafts import Draft
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports
from boucle.foundation.core import ids
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.models import Territory

Content = dict[str, Any]
FORM_NAMES = {"phone": "public_phone", "email": "public_email", "website": "public_url", "territory": "commune"}


@dataclass(frozen=True)
class RowResult:
    outcome: Outcome
    message: str = ""
    title: str = ""
    contribution: Contribution | None = None
    fields: Content | None = None  # what the preview shows
    ignores_cells: bool = False  # so the notes on how they were read do not apply


class FicheWriter:
    """Saves the fiches of a batch of rows.

    With `is_bulk`, new fiches are saved only when `flush` is called. A dry run saves nothing.
    """

    def __init__(self, run: ImportRun, drafts: Collection[Draft]) -> None:
        self.run = run
        self.is_dry_run = run.stage == Stage.DRY_RUNNING
        self.matcher = FicheMatcher(run, drafts)
        self.by = lifecycle_rules.Principal(user=run.user, is_system=True)
        self.is_bulk = registry.get_kind(run.kind).build is not None
        self.closed_ids = set(run.followed.closed.values_list("pk", flat=True)) if run.followed else set()
        self.is_own_export = synonyms.is_own_export(run.columns)
        self.pending: list[lifecycle_actions.Proposal] = []

    def save(
        self, row: ImportRow, draft: Draft, content: Content, place: Territory, notes: str, *, publishes: bool
    ) -> RowResult:
        digest = hashlib.sha256(orjson.dumps(content)).hexdigest()
        if fiche := self.matcher.find(draft, content):
            result = self._update(row, fiche, content, draft, digest, publishes=publishes)
        else:
            created = None if self.is_dry_run else self._create(draft, content, place, publishes=publishes)
            result = RowResult(Outcome.IMPORTED, "", content["title"], created)
        row.digest = "" if self.is_dry_run or result.outcome == Outcome.SKIPPED else digest
        is_saved = result.outcome in (Outcome.IMPORTED, Outcome.REVISED) and not result.ignores_cells
        return replace(result, message=f"{result.message} {notes}".strip()) if is_saved else result

    def flush(self) -> None:
        lifecycle_actions.propose_many(proposals=self.pending, publisher=self.by)
        self.pending = []

    def withdraw(self, fiche: Contribution | None) -> str:
        """Archive the fiche of a row that the file marks as confidential. Return a sentence for the report, or ""."""
        if fiche is None or fiche.state not in (State.PROPOSED, State.RETURNED, State.PUBLISHED):
            return ""
        if self.is_dry_run:
            return _("Its listing, imported earlier, will be taken offline.")
        lifecycle_actions.archive(contribution=fiche, by=self.by, reason=Reason.PERSONAL)
        return _("Its listing, imported earlier, was taken offline. A referent can restore it.")

    def close(self, fiche: Contribution) -> None:
        """Archive a fiche until its source stops saying that it is closed."""
        if not self.is_dry_run and fiche.state in (State.PROPOSED, State.RETURNED, State.PUBLISHED):
            lifecycle_actions.archive(contribution=fiche, by=self.by)
            if self.run.followed:
                self.run.followed.closed.add(fiche)

    def _reopen(self, fiche: Contribution) -> None:
        if self.is_dry_run or fiche.state != State.ARCHIVED:
            return
        # A followed file remembers what it closed, since it deletes its earlier runs.
        if self.run.followed and fiche.pk in self.closed_ids:
            lifecycle_actions.undo_archive(contribution=fiche, since=fiche.created_at, note="")
            self.run.followed.closed.remove(fiche)
        elif self.run.user and (since := _find_closing_time(fiche)):
            lifecycle_actions.undo_archive(contribution=fiche, since=since, note="")
        fiche.refresh_from_db()

    def _create(self, draft: Draft, content: Content, place: Territory, *, publishes: bool) -> Contribution:
        fields: dict[str, Any] = {
            "kind": self.run.kind,
            "territory": place,
            "situation": self.run.situation,
            "origin": Origin.IMPORT,
            "source": self.matcher.get_source(draft),
            "source_key": self.matcher.choose_key(draft),
            "licence": self.run.licence,
        }
        contact = contacts.build_details(draft.contact)
        if self.is_bulk:
            fiche = Contribution(reference=ids.draw_reference(), **fields)
            self.pending.append(lifecycle_actions.Proposal(fiche, content, contact, publishes))
            return fiche
        with transaction.atomic():
            new = lifecycle_actions.propose(content=content, by=lifecycle_rules.SYSTEM, contact=contact, **fields)
            return (
                lifecycle_actions.publish(contribution=new.contribution, by=self.by) if publishes else new.contribution
            )

    @transaction.atomic
    def _update(
        self, row: ImportRow, fiche: Contribution, content: Content, draft: Draft, digest: str, *, publishes: bool
    ) -> RowResult:
        """Revise an already imported fiche and its private contact if its row has changed."""
        if self._can_take_over(fiche):
            return self._take_over(row, fiche, content, draft, digest, publishes=publishes)
        self._reopen(fiche)
        if fiche.state not in (State.PROPOSED, State.RETURNED, State.PUBLISHED) or fiche.merged_into_id:
            message = _("Already imported; status: %(state)s.") % {"state": fiche.get_state_display().lower()}
            return RowResult(Outcome.KNOWN, message, content["title"], fiche)
        is_changed = False
        note = ""
        if not draft.has_erased_contact:
            is_changed, note = contacts.update_contact(run=self.run, row=row, fiche=fiche, cells=draft.contact)
        number = fiche.number
        was_published = fiche.state == State.PUBLISHED
        result = self._revise(fiche, content, draft, digest, publishes=publishes)
        # Undoing must not publish a version that nobody has reviewed.
        if result.outcome == Outcome.REVISED and not self.is_dry_run and (was_published or not publishes):
            row.replaced_revision = number
        outcome = Outcome.REVISED if is_changed else result.outcome
        return replace(result, outcome=outcome, message=f"{result.message} {note}".strip())

    def _can_take_over(self, fiche: Contribution) -> bool:
        """Only a coordinator's own import brings back what a closing archived, and never into an exercise."""
        situation = self.run.situation
        is_real = situation is None or situation.nature in PUBLIC_NATURES
        is_in_place = fiche.state != State.ARCHIVED and situation is None
        is_live = fiche.state != State.ARCHIVED and fiche.situation_id is not None  # spares most rows a query
        if is_in_place or is_live or self.run.user is None or self.run.followed or not is_real:
            return False
        return lifecycle_queries.select_reusable().filter(pk=fiche.pk).exists()

    def _take_over(
        self, row: ImportRow, fiche: Contribution, content: Content, draft: Draft, digest: str, *, publishes: bool
    ) -> RowResult:
        message = _("Taken over from an earlier crisis, to be checked.")
        taken = RowResult(Outcome.REVISED, message, content["title"], fiche, ignores_cells=self.is_own_export)
        if self.is_dry_run:
            return taken
        if not lifecycle_actions.take_over(contribution=fiche, into=self.run.situation, publishes=publishes):
            return RowResult(Outcome.SKIPPED, lifecycle_rules.get_closed_message(), content["title"], fiche)
        if self.is_own_export:  # the listing is at least as recent as its row in the archive
            return taken
        fiche.refresh_from_db()
        result = self._update(row, fiche, content, draft, digest, publishes=publishes)
        return replace(result, outcome=Outcome.REVISED, message=f"{message} {result.message}".strip())

    def _revise(
        self, fiche: Contribution, content: Content, draft: Draft, digest: str, *, publishes: bool
    ) -> RowResult:
        title = content["title"]
        if _is_unchanged(fiche, content, digest):
            is_released = publishes and self.run.publishes_personal_data and not self.is_dry_run
            if is_released and fiche.state == State.PROPOSED:  # an earlier import left it for moderation
                fiche = lifecycle_actions.publish(contribution=fiche, by=self.by)
            return RowResult(Outcome.KNOWN, "", title, fiche)
        if self.run.user is None:
            message = _("Changed since the last import: only a coordinator corrects it.")
            return RowResult(Outcome.SKIPPED, message, title, fiche)
        message = self._describe_changes(fiche, content)
        if fiche.state == State.PUBLISHED and not publishes:
            message = _("The public listing changes once a referent approves.") + f" {message}"
        if not self.is_dry_run:
            by = lifecycle_rules.Principal(user=self.run.user)
            if self.run.followed and fiche.state == State.PUBLISHED and not publishes:
                _publish_fullness(fiche, content, by)
            fiche = lifecycle_actions.revise(contribution=fiche, content=content, by=by)
            if fiche.source_key not in ("", draft.key) and not draft.has_identifier:  # its title or place changed
                Contribution.objects.filter(pk=fiche.pk).update(source_key=self.matcher.choose_key(draft))
            if publishes:
                fiche = lifecycle_actions.publish(contribution=fiche, by=by)
        return RowResult(Outcome.REVISED, message, title, fiche)

    def _describe_changes(self, fiche: Contribution, content: Content) -> str:
        latest = max(fiche.revisions.all(), key=lambda revision: revision.number).content
        labels = imports.get_column_targets(self.run.kind)
        changed = [name for name, value in content.items() if (latest.get(name) or None) != (value or None)]
        names = [str(labels[each]) for name in changed if (each := FORM_NAMES.get(name, name)) in labels]
        return _("Changed: %(fields)s.") % {"fields": ", ".join(names)} if names else ""


def _publish_fullness(fiche: Contribution, content: Content, by: lifecycle_rules.Principal) -> None:
    """Publish only whether the place is full, which cannot wait for the review of the row's other changes."""
    public = lifecycle_queries.get_content(fiche)
    if public.get("is_full") != content.get("is_full"):
        lifecycle_actions.revise(contribution=fiche, content=public | {"is_full": content["is_full"]}, by=by)
        lifecycle_actions.publish(contribution=fiche, by=by)


def _find_closing_time(fiche: Contribution) -> datetime | None:
    """Return when the fiche was archived, if an import did so as it skipped the fiche's row."""
    archived_at = fiche.transitions.order_by("-number").values_list("at", flat=True)[0]
    rows = ImportRow.objects.filter(contribution=fiche, outcome=Outcome.SKIPPED, run__created_at__lte=archived_at)
    return archived_at if rows.filter(run__finished_at__gte=archived_at).exists() else None


def _is_unchanged(fiche: Contribution, content: Content, digest: str) -> bool:
    """Return whether the row is unchanged since its last import, or already matches the fiche.

    `digest` is the hash of `content`. The caller skips an unchanged row, so that importing it again does not undo edits
    made on the site.
    """
    revisions = sorted(fiche.revisions.all(), key=lambda revision: revision.number)
    matches = [all(each.content.get(name) == value for name, value in content.items()) for each in revisions]
    if matches[-1]:
        return True
    last = ImportRow.objects.filter(contribution=fiche).exclude(digest="").order_by("-pk").values_list("digest").first()
    return last == (digest,) if last else any(matches)
