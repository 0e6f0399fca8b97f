"""Generate docs/reference/export-columns.md from the column definitions."""

from collections.abc import Sequence

from boucle.commons.opendata.exports import columns
from boucle.foundation.core.languages import use_language
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.registry import Column

HEAD = """# Columns of the exports

Generated from the code; checked by tests/docs/test_opendata.py (`BOUCLE_WRITE_DOCS=1` regenerates it). The same names
in JSON, CSV and GeoJSON (whose `id` and coordinates stand outside the properties). Dates are ISO 8601, times in UTC;
in CSV a list is separated by `|`.

"""


def render_markdown() -> str:
    with use_language("en"):
        tables = [_render_columns_table("Every kind", columns.SHARED_COLUMNS)]
        kinds = sorted(registry.KINDS.values(), key=lambda kind: kind.number)
        tables += [_render_columns_table(f"Kind `{kind.code}`", kind.columns) for kind in kinds if kind.url_name]
        return HEAD + "\n".join(tables)


def _render_columns_table(title: str, listed: Sequence[Column]) -> str:
    rows = [f"| `{column.name}` | {column.meaning} | {columns.HXL_TAGS.get(column.name, '')} |" for column in listed]
    return "\n".join([f"## {title}", "", "| column | meaning | HXL |", "|---|---|---|", *rows, ""])
