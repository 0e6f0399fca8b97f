"""`boucle recompute sortition`: draw a panel from a pool and quotas (docs/reference/recompute-sortition.md)."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.together.consultations.engine import errors, quota_files, quotas, sortition
from boucle.together.consultations.management.recompute import inputs

HELP = "Draw a panel by lot under quotas, with selection probabilities, from two CSV files and a public seed."


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("pool", metavar="POOL.csv", help="columns: id, then one for each category")
    parser.add_argument("quotas", metavar="QUOTAS.csv", help="columns: category, value, min, max")
    parser.add_argument("--seed", type=int, required=True, help="a public number: the same one draws the same panel")
    parser.add_argument(
        "--size", type=inputs.parse_non_negative_int, help="panel size; default: the midpoint of the quotas"
    )


def run(options: dict[str, Any]) -> dict[str, Any]:
    try:
        quota_list = quotas.parse_quotas(_read_rows(options["quotas"], quota_files.QUOTA_COLUMNS))
        categories = sorted({quota.category for quota in quota_list})
        pool = quotas.parse_pool(_read_rows(options["pool"], ("id", *categories)), quota_list)
        drawn_panel = sortition.draw(pool, quota_list, options["seed"], options["size"])
    except errors.TranslatableError as error:
        raise CommandError(_(error.message) % error.values) from None
    return _serialize_result(drawn_panel, pool, quota_list, options["seed"])


def _read_rows(path: str, required: tuple[str, ...]) -> quota_files.Rows:
    try:
        with Path(path).open("rb") as file:
            yield from quota_files.read_rows(file, required, path)
    except OSError as error:
        message = _("“%(path)s” cannot be read: %(reason)s.")
        raise CommandError(message % {"path": path, "reason": error.strerror}) from None


def _serialize_result(
    drawn_panel: sortition.DrawnPanel, pool: quotas.Pool, quota_list: tuple[quotas.Quota, ...], seed: int
) -> dict[str, Any]:
    counts = quotas.count_by_value(drawn_panel.panel, pool)
    return {
        "panel": list(drawn_panel.panel),
        "probabilities": drawn_panel.probabilities,
        "maximin": drawn_panel.maximin,
        "never": list(drawn_panel.never),
        "absent": [{"category": category, "value": value} for category, value in drawn_panel.absent],
        "quotas": [
            {
                "category": quota.category,
                "value": quota.value,
                "min": quota.least,
                "max": quota.most,
                "drawn": counts[quota.category, quota.value],
            }
            for quota in quota_list
        ],
        "size": len(drawn_panel.panel),
        "seed": seed,
    }
