"""Match import rows to the fiches (published listings) that earlier imports created.

An uncertain row is treated as new, because a wrong match would overwrite another fiche. A row's *key* is its identifier
in the file, or else a hash of its title and place. `run.namesakes` lists the titles that several rows share.
"""

import re
import uuid
from collections import defaultdict
from collections.abc import Collection
from functools import cache, lru_cache, partial
from itertools import islice
from typing import Any

from django.db.models import Q, QuerySet
from rapidfuzz import fuzz

from boucle.commons.opendata.engine import cells
from boucle.commons.opendata.engine.drafts import Draft
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import queries as territories_queries

# Similarity of two titles, in percent. The higher threshold applies when no other detail matches.
MIN_SIMILARITY, MIN_SIMILARITY_ALONE = 60, 88
MAX_RENAME_CANDIDATES = 2000

Content = dict[str, Any]


class FicheMatcher:
    """Finds the existing fiches for a batch of rows. It tries the key, then the exact title, then a similar title."""

    def __init__(self, run: ImportRun, drafts: Collection[Draft]) -> None:
        self.run = run
        self.matched_ids: set[int] = set()
        self.is_inside = cache(partial(territories_queries.is_within, outside_id=run.territory_id))
        self.uids = {draft.key: uid for draft in drafts if draft.has_identifier and (uid := _parse_uid(draft.key))}
        # These exclusions let the database use the partial indexes. Without them, each batch scans every fiche.
        self.same_source = Contribution.objects.filter(source__in=set(map(self.get_source, drafts))).exclude(source="")
        keys = {key for draft in drafts for key in (draft.key, draft.spare_key)}
        keyed = _select_with_relations(self.same_source.filter(source_key__in=keys).exclude(source_key=""))
        self.by_key = {(fiche.source, fiche.source_key): fiche for fiche in keyed}
        own = Contribution.objects.filter(uid__in=self.uids.values(), kind=run.kind) if self.uids else ()
        self.by_uid = {fiche.uid: fiche for fiche in (_select_with_relations(own) if own else ())}
        self.earlier = self.same_source.filter(created_at__lte=run.created_at)
        self.by_title: dict[tuple[str, str], list[Contribution]] = defaultdict(list)
        for fiche in _select_with_relations(self.earlier.filter(self._build_title_filter(drafts))):
            self.by_title[fiche.source, fiche.title].append(fiche)

    def _build_title_filter(self, drafts: Collection[Draft]) -> Q:
        """Return a filter for the fiches that have one of the batch's titles.

        If several rows share a title, the address must match too. Otherwise a common title would load too many fiches.
        """
        titles = {draft.data["title"] for draft in drafts} - {""}
        shared = set(self.run.namesakes)
        addresses = {draft.data.get("address", "") for draft in drafts}
        return Q(title__in=titles) & (Q(title__in=titles - shared) | Q(address__in=addresses))

    def get_source(self, draft: Draft) -> str:
        return fit(Contribution, "source", draft.source) or self.run.source

    def choose_key(self, draft: Draft) -> str:
        """Return the `source_key` for a new fiche: `draft.key`, or `draft.spare_key` if another fiche has that key."""
        return draft.spare_key if (self.get_source(draft), draft.key) in self.by_key else draft.key

    def find(self, draft: Draft, content: Content) -> Contribution | None:
        """Return the row's existing fiche, or None. The fiche is remembered as matched for the rest of the batch."""
        keyed = (self.by_key.get((self.get_source(draft), key)) for key in (draft.spare_key, draft.key))
        fiche = next((each for each in keyed if each and self._is_same(each, draft, content)), None)
        if fiche is None and draft.key in self.uids:
            fiche = self.by_uid.get(self.uids[draft.key])
        if fiche is None and not draft.has_stable_identifier:
            fiche = self._find_by_title(draft, content) or self._find_renamed(draft, content)
        if fiche is None or not self.is_inside(fiche.territory_id):
            return None
        self.matched_ids.add(fiche.pk)
        return fiche

    def _is_same(self, fiche: Contribution, draft: Draft, content: Content) -> bool:
        """Return whether the fiche that has this row's key really describes the same thing as the row.

        A short identifier, such as a row number, may belong to something else in a later version of the file.
        """
        if draft.has_stable_identifier or not draft.has_identifier:
            return fiche.pk not in self.matched_ids
        if not self._is_unmatched(fiche) or not (
            _is_in_same_commune(fiche, content) or _has_same_point_or_text(fiche, content)
        ):
            return False
        if text.fold(fiche.title) == text.fold(content["title"]):
            return content["title"] not in self.run.namesakes or _has_same_place_and_day(fiche, content)
        is_close = _has_same_point_or_text(fiche, content) or _compare_titles(fiche, content) >= MIN_SIMILARITY
        return is_close and not self._has_title_in_file(fiche)

    def _find_by_title(self, draft: Draft, content: Content) -> Contribution | None:
        named = self.by_title.get((self.get_source(draft), content["title"]), [])
        candidates = [each for each in named if _has_same_place_and_day(each, content)]
        if not candidates and len(named) == 1 and content["title"] not in self.run.namesakes:
            candidates = [
                each for each in named if _is_in_same_commune(each, content) or _has_same_point_or_text(each, content)
            ]
        return next(filter(self._is_unmatched, candidates), None)

    def _find_renamed(self, draft: Draft, content: Content) -> Contribution | None:
        """Find the fiche that this row describes under a new title. Return None unless exactly one fiche qualifies.

        The fiche's title must be similar to the row's title, and must no longer appear in the file.
        """
        missing = _list_missing_titles(self.run.uid, self.get_source(draft), _get_title_columns(self.run))
        similar = [pk for pk, title in missing if fuzz.ratio(title, text.fold(content["title"])) >= MIN_SIMILARITY]
        candidates = [
            each
            for each in (_select_with_relations(Contribution.objects.filter(pk__in=similar)) if similar else ())
            if _has_same_place_and_day(each, content)
            # “Salle A” and “Salle B” are different places.
            and re.findall(r"\d+|\b\w$", each.title) == re.findall(r"\d+|\b\w$", content["title"])
            and (_has_same_point_or_text(each, content) or _compare_titles(each, content) >= MIN_SIMILARITY_ALONE)
            and self._is_unmatched(each)
        ]
        return candidates[0] if len(candidates) == 1 else None

    def _is_unmatched(self, fiche: Contribution) -> bool:
        return (
            fiche.pk not in self.matched_ids and not ImportRow.objects.filter(contribution=fiche, run=self.run).exists()
        )

    def _has_title_in_file(self, fiche: Contribution) -> bool:
        return hash(text.fold(fiche.title)) in _hash_titles(self.run.uid, _get_title_columns(self.run))


def _is_in_same_commune(fiche: Contribution, content: Content) -> bool:
    return bool(fiche.territory.code == content.get("territory", fiche.territory.code))


def _has_same_point_or_text(fiche: Contribution, content: Content) -> bool:
    """Return whether the fiche and the row have the same coordinates, or the same description and address.

    A description that the import generated (a list of cells, or a copy of the title) does not count.
    """
    has_description = not content["text"].startswith("- ") and content["text"] != content["title"]
    has_same_text = has_description and fiche.text == content["text"] and fiche.address == content.get("address", "")
    return has_same_text or (
        fiche.lat is not None and (fiche.lat, fiche.lon) == (content.get("lat"), content.get("lon"))
    )


def _has_same_place_and_day(fiche: Contribution, content: Content) -> bool:
    stored = max(fiche.revisions.all(), key=lambda revision: revision.number).content
    is_same_place = _is_in_same_commune(fiche, content) and text.fold(fiche.address) == text.fold(
        content.get("address", "")
    )
    is_same_point = bool(fiche.address) or (fiche.lat, fiche.lon) == (content.get("lat"), content.get("lon"))
    return is_same_place and is_same_point and stored.get("starts_on") == content.get("starts_on")


def _compare_titles(fiche: Contribution, content: Content) -> float:
    return fuzz.ratio(text.fold(fiche.title), text.fold(content["title"]))


def _get_title_columns(run: ImportRun) -> tuple[str, ...]:
    return tuple(column for column in run.columns if run.mapping.get(column) == "title")


@lru_cache(maxsize=1)
def _hash_titles(run_uid: uuid.UUID, columns: tuple[str, ...]) -> frozenset[int]:
    """Return the hashes of every title in the file. They are cached, because each batch needs them."""
    rows = ImportRow.objects.filter(run__uid=run_uid).values_list("cells", flat=True).iterator(chunk_size=2000)
    titles = (" ".join(row[column] for column in columns if row.get(column)) for row in rows)
    return frozenset(hash(text.fold(cells.truncate_title(title)[0])) for title in titles)


@lru_cache(maxsize=4)
def _list_missing_titles(run_uid: uuid.UUID, source: str, columns: tuple[str, ...]) -> list[tuple[int, str]]:
    """Return (id, folded title) for each fiche of this source whose title is no longer in the file."""
    fiches = Contribution.objects.filter(source=source, origin=Origin.IMPORT).exclude(source="")
    titles = ((pk, text.fold(title)) for pk, title in fiches.values_list("pk", "title").iterator(chunk_size=2000))
    return list(
        islice((each for each in titles if hash(each[1]) not in _hash_titles(run_uid, columns)), MAX_RENAME_CANDIDATES)
    )


def _parse_uid(key: str) -> uuid.UUID | None:
    try:
        return uuid.UUID(key) if len(key) == 36 else None
    except ValueError:
        return None


def _select_with_relations(contributions: QuerySet[Contribution]) -> QuerySet[Contribution]:
    return contributions.select_related("territory", "theme").prefetch_related("revisions", "contacts")
