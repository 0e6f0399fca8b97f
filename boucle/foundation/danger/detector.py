"""Words that may mean that a life is in danger: whoever writes them is first told whom to call."""

import re
from collections.abc import Sequence

from boucle.foundation.core import text

DANGER = re.compile(
    r"\b(incendie|feu|brule|fumee|gaz|monoxyde|respire (?:plus|pas|mal)|etouffe|inconscient\w*|evanoui\w*|saigne"
    r"|hemorragie|suicid\w*|en finir|mourir|meurt|noie|noyade|coince\w*|frapp\w+|bat(?:tu|tue)?|menac\w+|viol\w*"
    r"|infarctus|avc|convulsion\w*|fire|burning|smoke|breath\w*|unconscious|bleeding|suicide|drowning|trapped|beaten)\b"
)


def may_be_in_danger(typed: str) -> bool:
    return bool(DANGER.search(text.fold(typed)))


def detect_danger(texts: Sequence[str]) -> list[bool]:
    return [may_be_in_danger(each) for each in texts]
