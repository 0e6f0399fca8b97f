"""Guess a file's columns. When several may give the place, the rows' points decide."""

from collections.abc import Iterable, Mapping
from functools import cache

from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from boucle.commons.opendata.actions import doubts
from boucle.commons.opendata.engine import checks, column_content, drafts, mapping, privacy, synonyms
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries.communes import CommuneResolver
from boucle.foundation import files
from boucle.foundation.territories import queries as territories_queries

HEADING_COLUMN = gettext_noop("Heading above the row")
COMMUNE_TARGETS = ("commune", synonyms.POSTAL_CODE)
MAX_CHECKED_ROWS = 12  # each cell costs a place search


class ColumnGuesser:
    def __init__(self, run: ImportRun, sample: list[dict[str, str]], targets: frozenset[str]) -> None:
        self.run = run
        self.sample = sample
        self.targets = targets
        self.columns: list[str] = list(run.columns)  # without those found to describe another place
        self.resolver = CommuneResolver(run.territory, {})
        self.list_communes = cache(self.resolver.list_exact)

    def guess(self) -> dict[str, str]:
        if set(self.columns) >= synonyms.EXPORT_SIGNATURE:
            return mapping.guess_columns(self.columns, self.targets)
        guessed = self._guess_from_words()
        if elsewhere := self._list_columns_of_other_place(guessed):
            self.columns = [each for each in self.columns if each not in elsewhere]
            guessed = self._guess_from_words()
        guessed = privacy.protect_columns(guessed | self._find_commune_names(guessed), self.run.columns)
        heading = _(HEADING_COLUMN)
        headings = {cells[heading] for cells in self.sample if heading in cells}
        resolved = [self.resolver.resolve("", each) for each in headings]
        target = "commune" if all(each.code and not each.note for each in resolved) else "theme"
        return {**guessed, heading: target} if headings and target not in guessed.values() else guessed

    def find_rivals(self, guessed: Mapping[str, str]) -> dict[str, str]:
        """Return {column left out: column chosen} where both may give the commune, or both the street."""
        chosen = {target: column for column, target in guessed.items()}
        free = self._list_free(guessed)
        rivals = {}
        if commune := chosen.get("commune") or chosen.get(synonyms.POSTAL_CODE):
            rivals = dict.fromkeys(_filter_commune_headers(free), commune)
        for column in free if "address" in chosen else ():
            is_named = checks.ADDRESS_HEADERS.classify(column)
            if is_named and checks.is_mostly(checks.is_street, [row[column] for row in self.sample if row.get(column)]):
                rivals[column] = chosen["address"]
        return rivals

    def _guess_from_words(self) -> dict[str, str]:
        guessed = column_content.guess_mapping(self.columns, self.sample, self.targets)
        if self.run.territory.country == "FR" and "commune" not in guessed.values():
            return guessed
        # Five digits under an unknown header may be an identifier. In Belgium, or beside a commune, they are left out.
        named = [*_filter_commune_headers(guessed), *mapping.guess_columns(self.columns, self.targets)]
        return {each: target for each, target in guessed.items() if target != synonyms.POSTAL_CODE or each in named}

    def _list_free(self, guessed: Mapping[str, str]) -> list[str]:
        return [
            column
            for column in self.columns
            if column not in guessed
            and not files.is_private_header(column)
            and synonyms.PERSON_WORDS.isdisjoint(files.normalize_header(column).split())
        ]

    def _list_columns_of_other_place(self, guessed: Mapping[str, str]) -> set[str]:
        """Find the columns, such as those of a head office, that fit the points much worse than others do."""
        rivals = _filter_commune_headers(self._list_free(guessed))
        points = ((row, doubts.read_point(drafts.build_draft(row, guessed))) for row in self.sample if rivals)
        located = [(row, point) for row, point in points if point][:MAX_CHECKED_ROWS]
        scores = {
            column: sum(self._contains(row.get(column, ""), point) for row, point in located)
            for column in (*rivals, *(each for each in guessed if guessed[each] in COMMUNE_TARGETS))
        }
        losers = {column for column in scores if scores[column] < checks.MIN_SHARE * max(scores.values())}
        families = [set(checks.list_family(column, self.columns)) for column in losers]
        return {
            column
            for family in families
            if len(family) > 1 and family & scores.keys() <= losers
            for column in family
            if guessed.get(column) in (None, "address", *COMMUNE_TARGETS)
        }

    def _contains(self, cell: str, point: tuple[float, float]) -> bool:
        return any(territories_queries.contains_point(each, *point) for each in self.list_communes(cell))

    def _find_commune_names(self, guessed: Mapping[str, str]) -> dict[str, str]:
        """Find the column that names the communes of the postal codes, whatever its header."""
        postal = next((column for column, target in guessed.items() if target == synonyms.POSTAL_CODE), "")
        if not postal or "commune" in guessed.values() or "commune" not in self.targets:
            return {}
        rows = [row for row in self.sample[:MAX_CHECKED_ROWS] if self.list_communes(row.get(postal, ""))]
        names = [{files.normalize_header(each.name) for each in self.list_communes(row[postal])} for row in rows]
        for column in self._list_free(guessed) if rows else ():
            cells = [files.normalize_header(row.get(column, "")) for row in rows]
            if sum(cell in known for cell, known in zip(cells, names, strict=True)) >= checks.MIN_SHARE * len(rows):
                return {column: "commune"}
        return {}


def _filter_commune_headers(columns: Iterable[str]) -> list[str]:
    return list(filter(checks.COMMUNE_HEADERS.classify, columns))
