"""Match import rows to existing fiches: by identifier, then by title and place, then by title alone."""

import uuid
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable

from django.db.models import QuerySet

from boucle.commons.opendata.engine.drafts import Draft
from boucle.commons.opendata.models import ImportRun
from boucle.foundation.core import text
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution

SAMPLE_ROWS = 500  # rows compared to recognise a file
MAX_EARLIER_RUNS = 50  # previous imports of the territory to compare with


class FicheMatcher:
    """Finds the existing fiches for a batch of rows.

    A title that several rows share (`run.namesakes`) is not enough to match a fiche.
    """

    def __init__(self, run: ImportRun, drafts: Collection[Draft]) -> None:
        self.run = run
        self.uids = {draft.key: uid for draft in drafts if draft.has_identifier and (uid := _parse_uid(draft.key))}
        sources = {self.get_source(draft) for draft in drafts}
        # These exclusions let the database use the partial indexes. Without them, each batch scans every fiche.
        of_sources = Contribution.objects.filter(source__in=sources).exclude(source="")
        of_rows = of_sources.filter(source_key__in={draft.key for draft in drafts}).exclude(source_key="")
        keyed = _select_with_relations(of_rows)
        self.by_key = {(fiche.source, fiche.source_key): fiche for fiche in keyed}
        own = Contribution.objects.filter(uid__in=self.uids.values(), kind=run.kind) if self.uids else ()
        self.by_uid = {fiche.uid: fiche for fiche in (_select_with_relations(own) if own else ())}
        titles = {draft.data["title"] for draft in drafts if not draft.has_identifier and not self.has_key(draft)}
        self.by_title: dict[tuple[str, str], list[Contribution]] = defaultdict(list)
        for fiche in (
            _select_with_relations(of_sources.filter(title__in=titles - {""} - set(run.namesakes))) if titles else ()
        ):
            self.by_title[fiche.source, fiche.title].append(fiche)

    def get_source(self, draft: Draft) -> str:
        return draft.source[:200] or self.run.source

    def has_key(self, draft: Draft) -> bool:
        return (self.get_source(draft), draft.key) in self.by_key

    def find(self, draft: Draft) -> Contribution | None:
        fiche = self.by_key.get((self.get_source(draft), draft.key))
        if fiche is None and draft.key in self.uids:
            fiche = self.by_uid.get(self.uids[draft.key])
        if fiche is None and not draft.has_identifier:
            of_title = self.by_title.get((self.get_source(draft), draft.data["title"]), [])
            fiche = of_title[0] if len(of_title) == 1 else None
        return fiche


def _parse_uid(key: str) -> uuid.UUID | None:
    try:
        return uuid.UUID(key) if len(key) == 36 else None
    except ValueError:
        return None


def _select_with_relations(contributions: QuerySet[Contribution]) -> QuerySet[Contribution]:
    return contributions.select_related("territory", "theme").prefetch_related("revisions")


def find_earlier_source(run: ImportRun, drafts: Iterable[Draft]) -> str:
    """Return the name of an earlier import's source that already has at least half of these rows, or ""."""
    titles = {draft.key: text.fold(draft.data["title"]) for draft in drafts if not draft.source}
    earlier = ImportRun.objects.filter(territory=run.territory, kind=run.kind).exclude(pk=run.pk)
    sources = set(earlier.order_by("-pk").values_list("source", flat=True)[:MAX_EARLIER_RUNS])
    rows = Contribution.objects.filter(source__in=sources, source_key__in=titles, origin=Origin.IMPORT)
    rows = rows.exclude(source_key="")  # lets the database use the partial index
    same = Counter(
        source
        for source, key, title in rows.values_list("source", "source_key", "title")
        if titles[key] == text.fold(title)
    )
    if not same or run.source in same:
        return ""
    source, count = same.most_common(1)[0]
    return source if 2 * count >= len(titles) else ""
