"""A panel drawn by lot from two files, and the people drawn as a list that can be invited."""

import hashlib
import io
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, BinaryIO

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, csv_writer
from boucle.together.consultations.engine import quota_files, quotas, sentences, sortition
from boucle.together.consultations.enums import DrawState
from boucle.together.consultations.models import Consultation, Draw
from boucle.together.consultations.panel import lists

LONG = timedelta(minutes=2)  # to wait without a worker in sight
SHOWN = 20
Refusal = sentences.Refusal


class Undrawable(Exception):
    """No panel can be drawn from these files; the sentence says what to mend."""


@dataclass(frozen=True)
class DrawFiles:
    """Both files, read and checked. `people`: name, e-mail address and group by id; `size`: of the panel."""

    pool: quotas.Pool
    asked: tuple[quotas.Quota, ...]
    size: int
    people: dict[str, list[str]]
    pool_print: str
    quotas_print: str


@dataclass(frozen=True)
class QuotaSeat:
    """One quota, and how many of the panel have its value."""

    quota: quotas.Quota
    drawn: int


@dataclass(frozen=True)
class DrawResult:
    """`people`: CSV of the drawn, with the columns name, email, group; empty once their names are erased."""

    draw: Draw
    found: sortition.Drawn
    seats: list[QuotaSeat]
    people: str

    @property
    def percent(self) -> float:
        return round(100 * self.found.maximin, 1)

    @property
    def chances(self) -> list[tuple[str, float, bool]]:
        """Everybody's probability, the least first, and whether they were drawn."""
        drawn = set(self.found.panel)
        rows = [(name, chance, name in drawn) for name, chance in self.found.probabilities.items()]
        return sorted(rows, key=lambda row: (row[1], row[0]))


def read_draw_files(pool_file: BinaryIO, quotas_file: BinaryIO, *, size: int | None) -> DrawFiles:
    """Raises Undrawable with a sentence for files that do not read, or a size that no quotas leave room for; whether a
    panel holds them all is found by the draw."""
    pool_bytes, quota_bytes = pool_file.read(), quotas_file.read()
    try:
        wanted = quotas.parse_quotas(
            quota_files.read_rows(io.BytesIO(quota_bytes), quota_files.QUOTA_COLUMNS, "quotas.csv")
        )
        categories = sorted({quota.category for quota in wanted})
        people = list(quota_files.read_rows(io.BytesIO(pool_bytes), ("id", *categories), "pool.csv"))
        pool = quotas.parse_pool(people, wanted)
        chosen = quotas.choose_size(wanted, size, len(pool.people))
    except sentences.Refusal as refusal:
        raise Undrawable(_(refusal.sentence) % refusal.values) from refusal
    return DrawFiles(
        pool=pool,
        asked=wanted,
        size=chosen,
        people={cells["id"]: find_named_columns(cells) for _line, cells in people},
        pool_print=hashlib.sha256(pool_bytes).hexdigest(),
        quotas_print=hashlib.sha256(quota_bytes).hexdigest(),
    )


def find_named_columns(cells: dict[str, str]) -> list[str]:
    """Name, address and group, by the same names of columns as a list of people."""
    fields = {name: cells[column] for name, column in lists.match_columns(list(cells)).items()}
    name = " ".join(fields[part] for part in ("first_name", "name") if fields.get(part))
    return [name or cells["id"], fields.get("email", ""), fields.get("group", "")]


def list_columns(files: DrawFiles) -> dict[str, Any]:
    """What a row keeps of the files."""
    return {
        "size": files.size,
        "pool_size": len(files.pool.people),
        "pool_print": files.pool_print,
        "quotas_print": files.quotas_print,
        "categories": list(files.pool.categories),
        "quotas": [[quota.category, quota.value, quota.least, quota.most] for quota in files.asked],
        "pool": {name: list(values) for name, values in files.pool.people.items()},
        "people": files.people,
    }


def hash_files(files: DrawFiles, seed: int) -> str:
    return hashlib.sha256(f"{files.pool_print}|{files.quotas_print}|{seed}|{files.size}".encode()).hexdigest()


def draw_panel(draw: Draw) -> sortition.Drawn:
    """Raises Refusal where no panel holds the quotas."""
    return sortition.draw(read_pool(draw), read_quotas(draw), draw.seed, draw.size)


def read_pool(draw: Draw) -> quotas.Pool:
    return quotas.Pool(tuple(draw.categories), {name: tuple(draw.pool[name]) for name in sorted(draw.pool)})


def count_seats(draw: Draw, drawn_panel: sortition.Drawn) -> list[int]:
    """How many of the panel have the value of each quota."""
    counts = quotas.tally(drawn_panel.panel, read_pool(draw))
    return [counts[quota.category, quota.value] for quota in read_quotas(draw)]


def read_quotas(draw: Draw) -> list[quotas.Quota]:
    return [quotas.Quota(*quota) for quota in draw.quotas]


def describe_draw(draw: Draw) -> DrawResult:
    """Of a draw that is done."""
    kept = draw.found
    assert kept is not None
    drawn_panel = sortition.Drawn(
        panel=tuple(kept["panel"]),
        probabilities=kept["probabilities"],
        maximin=kept["maximin"],
        never=tuple(kept["never"]),
        absent=tuple((category, value) for category, value in kept["absent"]),
    )
    seats = [QuotaSeat(quota, count) for quota, count in zip(read_quotas(draw), kept["seats"], strict=True)]
    return DrawResult(
        draw,
        drawn_panel,
        seats,
        write_people_list(draw.people[name] for name in drawn_panel.panel) if draw.people else "",
    )


def write_people_list(people: Iterable[Sequence[str]]) -> str:
    return csv_writer.format_rows([("name", "email", "group"), *people])


def explain_refusal(draw: Draw) -> str:
    """Why no panel can be drawn."""
    assert draw.refusal is not None
    sentence, values = draw.refusal
    return str(_(sentence) % values)


def list_waiting_draws() -> QuerySet[Draw]:
    return Draw.objects.filter(state__in=[DrawState.WAITING, DrawState.RUNNING])


def waits_long(draw: Draw) -> bool:
    """Whether no worker seems to be there."""
    return draw.state == DrawState.WAITING and clock.now() - draw.asked_at > LONG


def list_draws(consultation: Consultation) -> list[Draw]:
    """The last ones, without what is heavy in them."""
    heavy = ("pool", "people", "found", "quotas", "categories")
    return list(consultation.draws.select_related("asked_by").defer(*heavy)[:SHOWN])
