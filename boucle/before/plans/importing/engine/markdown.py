"""Write an imported paragraph or table as Markdown."""

import re
from itertools import groupby

from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.files.engine.documents.blocks import Block, Table


def format_block(block: Block) -> str:
    if isinstance(block, Table):
        return _format_table(block)
    groups = groupby(block.runs, lambda run: "**" * run.is_bold + "*" * run.is_italic)
    text = "".join(_emphasize("".join(run.text for run in runs), stars) for stars, runs in groups)
    lines = [" ".join(line.split()) for line in text.splitlines() if line.strip()]
    lines = [re.sub(r"^([-+] \d)", r"\\\1", line) for line in lines]  # it may be a sign, not a bullet
    marker = f"{block.number}. " if block.is_numbered else "- "
    return ("    " * (block.list_depth > 1) + marker if block.list_depth else "") + "\n".join(lines)


def _format_table(table: Table) -> str:
    width = max(map(len, table.rows))
    rows = [[escape_markdown(" ; ".join(cell.splitlines())) for cell in row] for row in table.rows]
    lines = ["| " + " | ".join([*row, *[""] * (width - len(row))]) + " |" for row in rows]
    return "\n".join([lines[0], "|" + " --- |" * width, *lines[1:]])


def _emphasize(text: str, stars: str) -> str:
    escaped = escape_markdown(text)
    bare = escaped.strip()
    return escaped.replace(bare, f"{stars}{bare}{stars}") if stars and bare and "\n" not in bare else escaped
