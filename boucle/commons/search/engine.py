"""Pure search functions: tokenising, BM25 scoring, index keys, map geometry and plain-text summaries.

A *lane* is an index partition: one kind of contribution, for the public site or for one situation. A *tile* is a small
map square, identified by its Morton code (the interleaved bits of its column and row).
"""

import math
import re
from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from rapidfuzz.distance import OSA

from boucle.foundation.core import text, tiles

WORD = re.compile(r"[^\W_]+")
MAX_WORD_LENGTH = 40
MAX_WORDS = 12  # per query
MIN_TYPO_LENGTH = 4  # in a shorter word, changing one letter gives another real word
MIN_PLURAL_LENGTH = 4
UNSTEMMED_PLURALS = ("as", "is", "os", "us", "eux", "oux")
APPROXIMATE_OFFSET = 1 << 50  # added to the tile of a contribution located only by its commune
NO_TILE = -1
NO_LANE = -1  # a lane that holds no rows
MAX_DISTANCE_DM = 1 << 40  # sorts unlocated rows last
COLUMN_MASK = 0x555555555555  # selects the column bits of a tile's Morton code
ROW_MASK = COLUMN_MASK << 1
MAX_KINDS = 100  # kind numbers stay below this

# Okapi BM25 (Robertson and Zaragoza, 2009) over weighted fields. The average length is constant and IDF is an integer,
# so that new publications do not reorder rows between two pages.
BM25_K1, BM25_B, AVERAGE_LENGTH = 1.2, 0.6, 60
TITLE_WEIGHT, BODY_WEIGHT = 4, 1
RRF_K = 60  # the value used by Cormack et al.; it limits the advantage of the top ranks


class WeightedStem(NamedTuple):
    """One variant of a query word, with its weight in thousandths."""

    stem: str
    weight: int


StemGroup = tuple[WeightedStem, ...]  # the variants of one query word


def compute_lane(kind_number: int, situation_id: int = 0) -> int:
    """Return the number of the index partition for a kind and a situation. Situation 0 means the public site."""
    return situation_id * MAX_KINDS + kind_number


def is_public_lane(lane: int) -> bool:
    return lane < MAX_KINDS


def compute_index_tile(tile: int | None, commune: tuple[float, float] | None) -> int:
    """Return the tile under which a contribution is indexed.

    A contribution without its own tile gets the tile of its commune's centre, plus APPROXIMATE_OFFSET. If that centre
    is unknown too, it gets NO_TILE.
    """
    if tile is not None:
        return tile
    return APPROXIMATE_OFFSET + tiles.encode(*commune) if commune else NO_TILE


def format_scope_token(lane: int, territory_id: int) -> str:
    """Return the pseudo-word that marks a document as belonging to a lane and a territory.

    It starts with an underscore, so no user query matches it.
    """
    return f"_l{lane}t{territory_id}"


def format_theme_token(theme_id: int) -> str:
    return f"_h{theme_id}"


def format_regional_suffix(lane: int, territory_id: int) -> str:
    """Return the suffix that restricts a stem to one region or department. A suffixed stem matches fewer documents."""
    return f"_{lane}r{territory_id}"


def tokenize_query(query: str) -> list[str]:
    found = WORD.findall(text.clean_line(query[:1000]).lower().replace("œ", "oe").replace("æ", "ae"))
    significant = [word for word in dict.fromkeys(found) if text.fold(word) not in text.STOP_WORDS]
    return [word for word in significant if len(word) <= MAX_WORD_LENGTH][:MAX_WORDS]


@lru_cache(maxsize=65536)
def stem_variants(word: str) -> tuple[str, ...]:
    """Return the stems of a word with and without its accents and plural ending, or () for a stop word.

    The plural is removed here because the stemmer keeps it in some words (vélos, taxis).
    """
    if text.fold(word) in text.STOP_WORDS:
        return ()
    found = [text.stem(word), text.stem(text.fold(word))]
    found += [stem[:-1] for stem in found if len(stem) >= MIN_PLURAL_LENGTH and stem.endswith(UNSTEMMED_PLURALS)]
    return tuple(dict.fromkeys(stem[:MAX_WORD_LENGTH] for stem in found if stem))


def stem_text(value: str) -> str:
    lowered = text.clean(value).lower().replace("œ", "oe").replace("æ", "ae")
    all_stems: list[str] = []
    for word in WORD.findall(lowered):
        if len(word) <= MAX_WORD_LENGTH:
            all_stems.extend(stem_variants(word))
    return " ".join(all_stems)


def list_deletions(word: str) -> set[str]:
    """Return every string made by deleting one letter of the word. These are the keys for typo lookup."""
    if len(word) < MIN_TYPO_LENGTH or not word.isalpha():
        return set()
    return {word[:i] + word[i + 1 :] for i in range(len(word))}


def is_one_typo_away(item: str, other: str) -> bool:
    """Return whether two words differ by one insertion, deletion, substitution or transposition."""
    return OSA.distance(item, other, score_cutoff=1) <= 1


def compute_idf(documents: int, all_documents: int) -> int:
    """Return a coarse inverse document frequency (IDF).

    It is an integer that changes only when a count passes a power of two, so that scores stay stable between pages.
    """
    return max(1, 2 * max(1, all_documents).bit_length() - 2 * max(1, documents).bit_length() + 2)


def estimate_document_frequency(word: WeightedStem) -> float:
    """Estimate the share of documents that contain a stem, by inverting `compute_idf` on the stem's weight.

    The estimate lies between half of the true share and the true share.
    """
    return float(2 ** ((2 - word.weight / 1000) / 2)) / 2


def compute_bm25(groups: Sequence[StemGroup], title: str, body: str, names: str) -> int:
    """Return a document's relevance to a query, as an integer.

    `title`, `body` and `names` (of its theme and territories) are strings of space-separated stems.
    """
    heading = _pad_stems(title)
    rest = _pad_stems(f"{body} {names}")
    length = title.count(" ") + body.count(" ") + 2
    length_norm = BM25_K1 * (1 - BM25_B + BM25_B * length / AVERAGE_LENGTH)
    total = 0.0
    for group in groups:
        best = 0.0
        for stem, weight in group:
            word = f" {stem} "
            frequency = TITLE_WEIGHT * heading.count(word) + BODY_WEIGHT * rest.count(word)
            best = max(best, weight * frequency * (BM25_K1 + 1) / (frequency + length_norm))
        total += best
    return round(total)


def matches_all(words: Iterable[Iterable[str]], stems: Collection[str]) -> bool:
    """Return whether each query word, given as a list of its variants, has a variant in `stems`."""
    return all(any(variant in stems for variant in variants) for variants in words)


def _pad_stems(stems: str) -> str:
    """Put spaces around each stem, so that `str.count` can count whole stems, even adjacent ones."""
    return f" {stems.replace(' ', '  ')} "


def dice_coefficient(item: Iterable[str], other: Iterable[str]) -> float:
    """Similarity of two sets of stems, 0 to 1 (Dice, 1945)."""
    first = set(item)
    second = set(other)
    return 2 * len(first & second) / (len(first) + len(second)) if first and second else 0.0


def fuse_rankings(*orders: Sequence[int]) -> list[int]:
    """Merge several rankings by reciprocal rank fusion (Cormack, Clarke and Büttcher, 2009)."""
    scores: dict[int, float] = {}
    for order in orders:
        for rank, item in enumerate(order, 1):
            scores[item] = scores.get(item, 0.0) + 1 / (RRF_K + rank)
    return sorted(scores, key=lambda one: (-scores[one], one))


def tile_to_point(tile: int) -> tuple[float, float] | None:
    return None if tile < 0 else tiles.tile_centre(tile % APPROXIMATE_OFFSET, tiles.ZOOM)


def tile_distance_dm(point: tuple[float, float], tile: int) -> int:
    """Return the distance from a point to an index tile, in whole decimetres."""
    place = tile_to_point(tile)
    return MAX_DISTANCE_DM if place is None else round(10 * tiles.distance_metres(*point, *place))


class Circle:
    """Tests whether tiles lie in a circle.

    It uses fast planar distances, and exact spherical distances only near the circle's edge.
    """

    PLANAR_TOLERANCE = 0.03  # relative error of the planar distance within 50 km

    def __init__(self, point: tuple[float, float], metres: float) -> None:
        self.point = point
        self.metres = metres
        self.column, self.row = tiles.to_column_row(*point)
        around = 2 * math.pi * tiles.EARTH_RADIUS_M * math.cos(math.radians(point[0]))
        reach = metres / (around / (1 << tiles.ZOOM))
        self.inner_square, self.outer_square = (
            (reach * (1 - self.PLANAR_TOLERANCE)) ** 2,
            (reach * (1 + self.PLANAR_TOLERANCE)) ** 2,
        )

    def contains(self, tile: int) -> bool:
        column, row = tiles.deinterleave(tile & (APPROXIMATE_OFFSET - 1))
        square = (column - self.column) ** 2 + (row - self.row) ** 2
        if square <= self.inner_square or square >= self.outer_square:
            return square <= self.inner_square
        return tile_distance_dm(self.point, tile) <= self.metres * 10


def compute_box_masks(box: tiles.Box) -> tuple[int, int, int, int]:
    """Return a box's left, right, top and bottom edges, in a form that can be compared with masked Morton codes.

    Left and right are tile columns, spread over the even bits. Top and bottom are tile rows, spread over the odd bits.
    """
    left, top = tiles.to_column_row(box.north, box.west)
    right, bottom = tiles.to_column_row(box.south, box.east)
    return (
        tiles.spread_bits(left),
        tiles.spread_bits(right),
        tiles.spread_bits(top) << 1,
        tiles.spread_bits(bottom) << 1,
    )


def compute_cell_bits(box: tiles.Box, cells: int) -> int:
    """Return how many low tile bits to drop so that a box spans at most `cells` grid cells."""
    left, top = tiles.to_column_row(box.north, box.west)
    right, bottom = tiles.to_column_row(box.south, box.east)
    shift = 0
    while ((right >> shift) - (left >> shift) + 1) * ((bottom >> shift) - (top >> shift) + 1) > cells:
        shift += 1
    return 2 * shift


MARKDOWN = re.compile(r"\[\^[^\]]*\]:?|!?\[([^\]]*)\]\([^)]*\)|<[^>]*>|[*_`#>|~]+|^\s*(?:[-+]|\d+\.)\s+", re.MULTILINE)


def summarize(markdown: str, length: int = 160) -> str:
    """Strip Markdown and truncate at a word boundary."""
    return text.shorten(strip_markdown(markdown[: 4 * length]), length)


def strip_markdown(markdown: str) -> str:
    return " ".join(MARKDOWN.sub(lambda match: match.group(1) or "", markdown).split())


def parse_number(value: str) -> float | None:
    try:
        number = float(value.strip().replace(",", "."))
    except ValueError:
        return None
    return number if math.isfinite(number) else None
