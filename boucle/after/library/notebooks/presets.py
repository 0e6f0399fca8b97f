"""What the kit starts with: its introduction and its sheets."""

import re
from pathlib import Path

from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import ArticleType
from boucle.foundation.core.languages import get_language_code

KIT_DIR = Path(__file__).parents[1] / "data" / "kit"
SHEET = re.compile(r"^# (?P<phase>\w+) \| (?P<title>[^\n]+)\n(?P<text>.+?)\s*(?=^# |\Z)", re.MULTILINE | re.DOTALL)
INTRODUCTION = _("Practical sheets to prepare for a crisis, get through it and learn from it.")


def list_kit_sheets() -> list[dict[str, str]]:
    """Return the supplied sheets in the active language, as the content of library articles."""
    language = "en" if get_language_code() == "en" else "fr"
    sheets = SHEET.finditer((KIT_DIR / f"{language}.md").read_text(encoding="utf-8"))
    return [{**sheet.groupdict(), "variety": ArticleType.KIT.value, "language": language} for sheet in sheets]
