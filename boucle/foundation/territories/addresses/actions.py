"""Import address files: read everything, then replace the old rows in one transaction."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import chain, islice
from pathlib import Path

from django.db import connection, transaction
from django.db.models import Count, Max, Model
from django.utils.translation import gettext as _

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import progress, text, tiles
from boucle.foundation.core.columns import fit
from boucle.foundation.territories import actions
from boucle.foundation.territories.addresses import files, house_numbers, refresh, tokens
from boucle.foundation.territories.engine import codes, names
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.events import addresses_loaded
from boucle.foundation.territories.models import PostalName, Street, StreetWord, StreetWordUse, Territory

BATCH_SIZE = 5000
MAX_IN_VALUES = 500  # per IN clause
MAX_WORD_LENGTH = 60
MAX_LISTED_STREETS = 10
MIN_GUARDED_STREETS = 10  # in a smaller commune, one renaming may halve the list
SAME_HOUSE_METRES = 50  # a file may give both the gate and the building
STREET_COLUMNS = (
    "id", "territory_id", "postal_code", "locality", "names", "words", "lat", "lon", "numbers", "is_hamlet",
)  # fmt: skip
PROGRESS_INTERVAL = 100_000  # rows
ProgressCallback = Callable[[int], object]  # receives the rows read so far
HousesByHamlet = dict[str, list[house_numbers.House]]
CommuneKey = tuple[str, str]  # country and official code
StreetKey = tuple[CommuneKey, str, str, tuple[str, ...]]  # commune, postal code, locality, names
NormalizedKey = tuple[int, str, str, str, bool]  # territory, postal code, locality, tokens, is_hamlet


class NoKnownCommuneError(ValueError):
    """No address belongs to a loaded commune. `names` is a sample of the communes in the file."""

    def __init__(self, communes: Sequence[str]) -> None:
        super().__init__(communes)
        self.names = communes


class LostStreetsError(ValueError):
    """The files would leave a commune with less than half of its streets. Its text is for the user."""

    def __init__(self, commune: str, before: int, after: int) -> None:
        message = _(
            "Nothing was loaded: %(commune)s would go from %(before)d streets to %(after)d. Download the file again. "
            "If it is complete, load it with: boucle addresses load --force"
        )
        super().__init__(message % {"commune": commune, "before": before, "after": after})


@dataclass
class ImportReport:
    addresses: int = 0
    streets: int = 0
    communes: int = 0
    merged: dict[str, str] = field(default_factory=dict)  # name in the file → current name
    unknown: Counter[str] = field(default_factory=Counter)  # commune name → addresses skipped
    without_point: int = 0
    lost: Counter[str] = field(default_factory=Counter)  # street → stored addresses that no longer match

    def describe_lost(self) -> str:
        """It names streets and no house, because it may reach a log."""
        if not self.lost:
            return ""
        streets = ", ".join(f"{name} ({count})" for name, count in self.lost.most_common(MAX_LISTED_STREETS))
        message = _("Stored addresses that no longer match: %(count)d. Their streets: %(streets)s.")
        return message % {"count": self.lost.total(), "streets": streets}


@dataclass
class ParsedAddresses:
    """The content of the address files. Each street's houses are stored as bytes to save memory."""

    streets: dict[StreetKey, bytearray] = field(default_factory=dict)
    communes: dict[CommuneKey, tuple[str, str]] = field(default_factory=dict)  # name, postal code
    hamlets: set[StreetKey] = field(default_factory=set)


def load_addresses(
    *,
    paths: Sequence[Path],
    on_progress: ProgressCallback = lambda rows: None,
    only_ids: Collection[int] | None = None,
    on_refresh: progress.Callback = progress.ignore,
    may_lose_streets: bool = False,
) -> ImportReport:
    """Replace the addresses of the communes that appear in the files. If an error is raised, nothing changes."""
    content = ParsedAddresses()
    for path in paths:
        _read_file(path, content, on_progress)
    report = ImportReport()
    territories = _match_communes(content, report)
    if only_ids is not None:
        territories = {commune: pk for commune, pk in territories.items() if pk in only_ids}
    if not territories:
        raise NoKnownCommuneError([name for name, _count in report.unknown.most_common(3)])
    with transaction.atomic():
        before = {} if may_lose_streets else _count_streets()
        _replace_streets(content, territories, report)
        _refuse_large_loss(before)
        actions.bump_revisions(territory_ids=set(territories.values()))
    report.lost = refresh.read_again(set(territories.values()), on_refresh)
    addresses_loaded.send(ImportReport)
    return report


def _count_streets() -> dict[int, int]:
    return dict(Street.objects.order_by().values_list("territory").annotate(Count("pk")))


def _refuse_large_loss(before: dict[int, int]) -> None:
    """A file that was cut between two rows looks complete."""
    after = _count_streets() if before else {}
    for pk, count in before.items():
        if count >= MIN_GUARDED_STREETS and after.get(pk, 0) * 2 < count:
            raise LostStreetsError(Territory.objects.get(pk=pk).name, count, after.get(pk, 0))


def _read_file(path: Path, content: ParsedAddresses, on_progress: ProgressCallback) -> None:
    file_format, rows = files.read_addresses(path)
    streets = content.streets
    has_numbers = bool(file_format.number)
    for count, row in enumerate(rows, 1):
        code, commune_name, postal_code, locality, street_names, number, lat, lon, hamlet = row
        if count % PROGRESS_INTERVAL == 0:
            on_progress(count)
        if not street_names or not code:
            continue
        commune = (file_format.country, code)
        if commune not in content.communes:
            content.communes[commune] = commune_name, postal_code
        key = (commune, postal_code, "" if locality == commune_name else locality, street_names)
        street = streets.get(key)
        if street is None:
            street = streets[key] = bytearray()
            if not has_numbers:
                content.hamlets.add(key)
        street += f"{number}\t{lat}\t{lon}\t{hamlet and text.clean_line(hamlet)}\n".encode()


def _match_communes(content: ParsedAddresses, report: ImportReport) -> dict[CommuneKey, int]:
    """Map the files' communes to territory ids. If a commune has since merged, it is matched by name."""
    communes = Territory.objects.filter(level=Level.COMMUNE)
    known = {(territory.country, territory.code): territory for territory in communes.only("code", "country", "name")}
    found: dict[CommuneKey, int] = {}
    for commune, (name, postal_code) in content.communes.items():
        country, code = commune
        code = _clean_code(code, 5)
        code = codes.DISTRICT_COMMUNES.get(code, code)  # Paris, Lyon and Marseille are listed by district
        territory = known.get((country, f"BE-{code}" if country == "BE" else code))
        if territory is None:
            territory = _find_merged_commune(name, postal_code, country)
            if territory is not None:
                report.merged[name] = territory.name
        if territory is not None:
            found[commune] = territory.pk
    for key, houses in content.streets.items():
        if key[0] not in found:
            report.unknown[content.communes[key[0]][0]] += houses.count(b"\n")
    return found


def _clean_code(code: str, length: int) -> str:
    """Restore a code that a spreadsheet took for a number: `1053`, `79 049`, `79049.0`."""
    return code and "".join(filter(str.isalnum, code.removesuffix(".0"))).zfill(length)


def _find_merged_commune(name: str, postal_code: str, country: str) -> Territory | None:
    called = PostalName.objects.filter(folded=names.fold(name), territory__country=country)
    territories = {row.territory for row in called.select_related("territory") if row.territory.level == Level.COMMUNE}
    if len(territories) > 1 and postal_code:
        coded = set(PostalName.objects.filter(postal_code=postal_code).values_list("territory", flat=True))
        territories = {territory for territory in territories if territory.pk in coded}
    return territories.pop() if len(territories) == 1 else None


def _replace_streets(content: ParsedAddresses, territories: dict[CommuneKey, int], report: ImportReport) -> None:
    if connection.vendor == "postgresql":  # lock the table, or concurrent imports would pick the same ids
        with connection.cursor() as cursor:
            cursor.execute(f"LOCK TABLE {_quote_table(Street)} IN SHARE ROW EXCLUSIVE MODE")
    _delete_streets(sorted(set(territories.values())), {key in content.hamlets for key in content.streets})
    last = Street.objects.aggregate(last=Max("pk"))["last"] or 0
    rows = _iter_street_rows(content, territories, last, report)
    vocabulary = dict(StreetWord.objects.values_list("word", "pk"))
    uses: list[tuple[int, int, int]] = []
    while batch := list(islice(rows, BATCH_SIZE)):
        core_actions.insert_rows(Street, STREET_COLUMNS, batch)
        entries = {(word, row[1], row[0]) for row in batch for word in _extract_index_words(row[5])}
        insert_words({word for word, *_use in entries} - vocabulary.keys(), vocabulary)
        uses += [(vocabulary[word], territory, street) for word, territory, street in entries]
    uses.sort()  # in index order, so that inserts append
    core_actions.insert_rows(StreetWordUse, ("word_id", "territory_id", "street_id"), uses)
    StreetWord.objects.filter(uses=None).delete()
    report.communes = len(set(territories.values()))
    with connection.cursor() as cursor:  # without statistics, lookups scan the tables
        for model in (Street, StreetWord, StreetWordUse):
            cursor.execute(f"ANALYZE {_quote_table(model)}")


def _delete_streets(territories: Sequence[int], kinds: Iterable[bool]) -> None:
    # Raw SQL, because Django would load each row before deleting it.
    streets = _quote_table(Street)
    uses = _quote_table(StreetWordUse)
    with connection.cursor() as cursor:
        for start in range(0, len(territories), MAX_IN_VALUES):
            chunk = territories[start : start + MAX_IN_VALUES]
            placeholders = ", ".join(["%s"] * len(chunk))
            for is_hamlet in kinds:
                from_clause = f"FROM {streets} WHERE territory_id IN ({placeholders}) AND is_hamlet = %s"
                cursor.execute(f"DELETE FROM {uses} WHERE street_id IN (SELECT id {from_clause})", [*chunk, is_hamlet])
                cursor.execute(f"DELETE {from_clause}", [*chunk, is_hamlet])


def _merge_spellings(
    content: ParsedAddresses, territories: dict[CommuneKey, int], report: ImportReport
) -> Iterator[tuple[NormalizedKey, StreetKey]]:
    """Merge the spellings of each street (`Av du Mal Joffre`, `Avenue du Maréchal Joffre`) under the longest one."""
    keys: dict[NormalizedKey, StreetKey] = {}
    for key in content.streets:
        commune, postal_code, locality, street_names = key
        if commune not in territories:
            continue
        postal_code = fit(Street, "postal_code", _clean_code(postal_code, 5 if commune[0] == "FR" else 4))
        old_name = content.communes[commune][0]
        place = locality or (old_name if old_name in report.merged else "")
        street_tokens = "\n".join(" ".join(tokens.tokenize_street(name)) for name in street_names)
        street = (
            territories[commune],
            postal_code,
            fit(Street, "locality", place),
            street_tokens,
            key in content.hamlets,
        )
        before = keys.setdefault(street, key)
        if before != key:
            longest = max(before, key, key=lambda one: len(one[-1][0]))
            other = before if longest == key else key
            content.streets[longest] += content.streets[other]
            keys[street] = longest
    yield from _distinguish_postal_codes(keys, content)


def _distinguish_postal_codes(
    keys: dict[NormalizedKey, StreetKey], content: ParsedAddresses
) -> Iterator[tuple[NormalizedKey, StreetKey]]:
    """In a merged Belgian commune, only the postal code may distinguish two streets. It is then their locality."""
    namesakes: dict[tuple[int, str, str, bool], dict[str, StreetKey]] = {}
    for (territory, postal_code, place, street_tokens, is_hamlet), key in keys.items():
        namesakes.setdefault((territory, place, street_tokens, is_hamlet), {})[postal_code] = key
    for (territory, place, street_tokens, is_hamlet), by_code in namesakes.items():
        are_distinct = len(by_code) > 1 and _repeats_a_number(
            {code: list(chain(*_parse_houses(content.streets[key]).values())) for code, key in by_code.items()}
        )
        for postal_code, key in by_code.items():
            locality = f"{place} {postal_code}".strip() if are_distinct else place
            yield (territory, postal_code, locality, street_tokens, is_hamlet), key


def _iter_street_rows(
    content: ParsedAddresses, territories: dict[CommuneKey, int], last: int, report: ImportReport
) -> Iterator[tuple[int, int, str, str, str, str, float, float, str, bool]]:
    for (territory, postal_code, place, street_tokens, is_hamlet), key in _merge_spellings(
        content, territories, report
    ):
        written = content.streets[key]
        by_hamlet = _parse_houses(written)
        report.without_point += written.count(b"\n") - sum(map(len, by_hamlet.values()))
        for hamlet, houses in _join_hamlets(by_hamlet).items():
            lat, lon, packed = house_numbers.pack_houses(houses)
            street_names = "\n".join(map(text.clean_line, key[-1]))
            last += 1
            report.streets += 1
            report.addresses += packed.count(" ") + 1 if packed else 0
            locality = fit(Street, "locality", hamlet or place)
            yield last, territory, postal_code, locality, street_names, street_tokens, lat, lon, packed, is_hamlet


def _parse_houses(written: bytearray) -> HousesByHamlet:
    """Return a street's houses. Skip any without a valid position, such as those at 0,0 in Belgian BeSt files."""
    houses: HousesByHamlet = {}
    for line in written.decode().replace(",", ".").replace("−", "-").splitlines():  # as a spreadsheet saves them
        number, lat, lon, hamlet = line.split("\t")
        try:
            point = float(lat), float(lon)
        except ValueError:
            continue
        if point != (0.0, 0.0) and abs(point[0]) <= 90 and abs(point[1]) <= 180:
            house = house_numbers.parse_house_number(number) if number else None
            houses.setdefault(hamlet, []).append((*(house or (0, "")), *point))
    return houses


def _join_hamlets(by_hamlet: HousesByHamlet) -> HousesByHamlet:
    """A road through several hamlets is one street, unless they give one number to different houses."""
    if len(by_hamlet) > 1 and _repeats_a_number(by_hamlet):
        return by_hamlet
    return {"": list(chain.from_iterable(by_hamlet.values()))} if by_hamlet else {}


def _repeats_a_number(by_hamlet: HousesByHamlet) -> bool:
    seen: dict[tuple[int, str], tuple[float, float]] = {}
    for houses in by_hamlet.values():
        own = {(number, suffix): (lat, lon) for number, suffix, lat, lon in houses if number}
        if any(tiles.distance_metres(*own[each], *seen[each]) > SAME_HOUSE_METRES for each in own.keys() & seen):
            return True
        seen |= own
    return False


def _extract_index_words(street_tokens: str) -> set[str]:
    return {
        word[:MAX_WORD_LENGTH] for line in street_tokens.split("\n") for word in tokens.select_keywords(line.split(" "))
    }


def insert_words(new: Iterable[str], vocabulary: dict[str, int]) -> None:
    ordered = sorted(new)
    core_actions.insert_rows(StreetWord, ("word", "backwards"), [(word, word[::-1]) for word in ordered])
    for start in range(0, len(ordered), MAX_IN_VALUES):
        written = StreetWord.objects.filter(word__in=ordered[start : start + MAX_IN_VALUES])
        vocabulary.update(written.values_list("word", "pk"))


def _quote_table(model: type[Model]) -> str:
    return connection.ops.quote_name(model._meta.db_table)
