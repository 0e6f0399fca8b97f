"""Parse one line of an action card into a task's title, detail and deadline."""

import re
from typing import Any

MAX_TITLE_LENGTH = 160
DELAY_PATTERN = re.compile(r"\s*\((?:(\d{1,3})\s*h\s*(\d{1,2})?|(\d{1,4})\s*min)\)\.?$")


def parse_step(step: str) -> dict[str, Any]:
    """Return a step's title, detail and deadline. The deadline comes last, as in “(30 min)” or “(1 h 30)”."""
    delay = DELAY_PATTERN.search(step)
    title = (step[: delay.start()] if delay else step) or step
    is_long = len(title) > MAX_TITLE_LENGTH
    return {
        "title": f"{title[: MAX_TITLE_LENGTH - 1]}…" if is_long else title,
        "detail": title if is_long else "",
        "minutes": int(delay[1] or 0) * 60 + int(delay[2] or delay[3] or 0) if delay else None,
    }
