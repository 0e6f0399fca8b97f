"""Parse the pool and quota files of a draw, store them in a Draw row, and present the result."""

import hashlib
import io
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, BinaryIO

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, csv_writer
from boucle.together.consultations.engine import errors, quota_files, quotas, sortition
from boucle.together.consultations.enums import DrawState
from boucle.together.consultations.models import Consultation, Draw
from boucle.together.consultations.panel import imports

STALL_THRESHOLD = timedelta(minutes=2)
MAX_LISTED_DRAWS = 20


class InvalidDrawFilesError(Exception):
    """The files cannot produce a panel; the message says what to fix."""


@dataclass(frozen=True)
class DrawFiles:
    """A validated pool of candidates and its quotas.

    `people` maps a candidate's id to [name, email, group], and `size` is the number of people to draw.
    """

    pool: quotas.Pool
    quota_list: tuple[quotas.Quota, ...]
    size: int
    people: dict[str, list[str]]
    pool_hash: str
    quotas_hash: str


@dataclass(frozen=True)
class QuotaSeat:
    quota: quotas.Quota
    drawn: int


@dataclass(frozen=True)
class DrawResult:
    """A finished draw. `people` is a CSV of the people drawn (name, email, group), or empty after the purge."""

    draw: Draw
    found: sortition.DrawnPanel
    seats: list[QuotaSeat]
    people: str

    @property
    def percent(self) -> float:
        return round(100 * self.found.maximin, 1)

    @property
    def probabilities(self) -> list[tuple[str, float, bool]]:
        """List (id, selection probability, was drawn) for everyone in the pool, lowest probability first."""
        drawn = set(self.found.panel)
        rows = [(name, probability, name in drawn) for name, probability in self.found.probabilities.items()]
        return sorted(rows, key=lambda row: (row[1], row[0]))


def parse_draw_files(pool_file: BinaryIO, quotas_file: BinaryIO, *, size: int | None) -> DrawFiles:
    """Parse the pool and quota files. Raise InvalidDrawFilesError if one is malformed or `size` breaks the quotas.

    Whether all quotas can be met together is only known when the draw runs.
    """
    pool_bytes = pool_file.read()
    quota_bytes = quotas_file.read()
    try:
        quota_list = quotas.parse_quotas(
            quota_files.read_rows(io.BytesIO(quota_bytes), quota_files.QUOTA_COLUMNS, "quotas.csv")
        )
        categories = sorted({quota.category for quota in quota_list})
        people = list(quota_files.read_rows(io.BytesIO(pool_bytes), ("id", *categories), "pool.csv"))
        pool = quotas.parse_pool(people, quota_list)
        panel_size = quotas.choose_size(quota_list, size, len(pool.people))
    except errors.TranslatableError as error:
        raise InvalidDrawFilesError(_(error.message) % error.values) from error
    return DrawFiles(
        pool=pool,
        quota_list=quota_list,
        size=panel_size,
        people={cells["id"]: extract_contact(cells) for _line, cells in people},
        pool_hash=hashlib.sha256(pool_bytes).hexdigest(),
        quotas_hash=hashlib.sha256(quota_bytes).hexdigest(),
    )


def extract_contact(cells: dict[str, str]) -> list[str]:
    fields = {name: cells[column] for name, column in imports.find_fields(list(cells)).items()}
    name = " ".join(fields[part] for part in ("first_name", "name") if fields.get(part))
    return [name or cells["id"], fields.get("email", ""), fields.get("group", "")]


def to_model_fields(files: DrawFiles) -> dict[str, Any]:
    return {
        "size": files.size,
        "pool_size": len(files.pool.people),
        "pool_print": files.pool_hash,
        "quotas_print": files.quotas_hash,
        "categories": list(files.pool.categories),
        "quotas": [[quota.category, quota.value, quota.least, quota.most] for quota in files.quota_list],
        "pool": {name: list(values) for name, values in files.pool.people.items()},
        "people": files.people,
    }


def hash_files(files: DrawFiles, seed: int) -> str:
    return hashlib.sha256(f"{files.pool_hash}|{files.quotas_hash}|{seed}|{files.size}".encode()).hexdigest()


def run_sortition(draw: Draw) -> sortition.DrawnPanel:
    return sortition.draw(_load_pool(draw), _load_quotas(draw), draw.seed, draw.size)


def _load_pool(draw: Draw) -> quotas.Pool:
    return quotas.Pool(tuple(draw.categories), {name: tuple(draw.pool[name]) for name in sorted(draw.pool)})


def count_seats(draw: Draw, drawn_panel: sortition.DrawnPanel) -> list[int]:
    """Return how many of the people drawn count towards each quota, in the order of `draw.quotas`."""
    counts = quotas.count_by_value(drawn_panel.panel, _load_pool(draw))
    return [counts[quota.category, quota.value] for quota in _load_quotas(draw)]


def _load_quotas(draw: Draw) -> list[quotas.Quota]:
    return [quotas.Quota(*quota) for quota in draw.quotas]


def build_draw_result(draw: Draw) -> DrawResult:
    stored = draw.found
    assert stored is not None
    drawn_panel = sortition.DrawnPanel(
        panel=tuple(stored["panel"]),
        probabilities=stored["probabilities"],
        maximin=stored["maximin"],
        never=tuple(stored["never"]),
        absent=tuple((category, value) for category, value in stored["absent"]),
    )
    seats = [QuotaSeat(quota, count) for quota, count in zip(_load_quotas(draw), stored["seats"], strict=True)]
    return DrawResult(
        draw,
        drawn_panel,
        seats,
        _render_people_csv(draw.people[name] for name in drawn_panel.panel) if draw.people else "",
    )


def _render_people_csv(people: Iterable[Sequence[str]]) -> str:
    return csv_writer.format_rows([("name", "email", "group"), *people])


def format_draw_error(draw: Draw) -> str:
    assert draw.refusal is not None
    message, values = draw.refusal
    return str(_(message) % values)


def list_pending_draws() -> QuerySet[Draw]:
    return Draw.objects.filter(state__in=[DrawState.WAITING, DrawState.RUNNING])


def is_stalled(draw: Draw) -> bool:
    return draw.state == DrawState.WAITING and clock.now() - draw.asked_at > STALL_THRESHOLD


def list_draws(consultation: Consultation) -> list[Draw]:
    heavy = ("pool", "people", "found", "quotas", "categories")
    return list(consultation.draws.select_related("asked_by").defer(*heavy)[:MAX_LISTED_DRAWS])
